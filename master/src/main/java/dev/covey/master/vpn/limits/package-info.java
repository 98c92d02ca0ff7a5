/** Traffic counters, and the enforcement of users' data limits and expiry dates. */
@NullMarked
package dev.covey.master.vpn.limits;

import org.jspecify.annotations.NullMarked;
