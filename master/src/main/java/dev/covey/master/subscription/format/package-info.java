/** Negotiates and renders subscription formats for VPN apps. */
@NullMarked
package dev.covey.master.subscription.format;

import org.jspecify.annotations.NullMarked;
