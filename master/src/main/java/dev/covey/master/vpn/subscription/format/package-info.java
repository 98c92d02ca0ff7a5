/** Negotiates and renders subscription formats for VPN apps. */
@NullMarked
package dev.covey.master.vpn.subscription.format;

import org.jspecify.annotations.NullMarked;
