/**
 * Knows at which address each user's app last fetched the subscription, and which changes would end such an address
 * (decision 127).
 */
@NullMarked
package dev.covey.master.vpn.addresses;

import org.jspecify.annotations.NullMarked;
