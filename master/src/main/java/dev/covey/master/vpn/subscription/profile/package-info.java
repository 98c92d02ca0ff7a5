/** The format-independent content of a subscription: user, account state, and servers or a notice. */
@NullMarked
package dev.covey.master.vpn.subscription.profile;

import org.jspecify.annotations.NullMarked;
