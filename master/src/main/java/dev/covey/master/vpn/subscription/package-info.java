/**
 * Serves each user's secret subscription URL: the allowed servers for VPN apps, and a page for browsers. Read-only;
 * every master serves it from its local store, even without quorum.
 */
@NullMarked
package dev.covey.master.vpn.subscription;

import org.jspecify.annotations.NullMarked;
