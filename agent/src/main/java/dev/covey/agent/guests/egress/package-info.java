/**
 * Prevents containers and virtual machines from connecting to the worker, its neighbours and the cluster's nodes. It
 * uses the same rules that apply to VPN users. The package {@code network} and the firewall decide who may connect to a
 * guest.
 */
@NullMarked
package dev.covey.agent.guests.egress;

import org.jspecify.annotations.NullMarked;
