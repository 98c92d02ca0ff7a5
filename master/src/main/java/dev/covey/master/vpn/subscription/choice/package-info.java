/** Balances users across the inbounds of each route. A user keeps an inbound while it is healthy and not overloaded. */
@NullMarked
package dev.covey.master.vpn.subscription.choice;

import org.jspecify.annotations.NullMarked;
