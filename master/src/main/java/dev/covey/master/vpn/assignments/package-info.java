/**
 * VPN users on workers: which worker receives which user, and the traffic that workers report, which is committed
 * exactly once. All of it runs on the dispatcher's thread. The limits package acts on the counters.
 */
@NullMarked
package dev.covey.master.vpn.assignments;

import org.jspecify.annotations.NullMarked;
