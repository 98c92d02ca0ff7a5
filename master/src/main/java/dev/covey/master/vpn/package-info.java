/**
 * The VPN. Start with {@link dev.covey.master.vpn.VpnProduct}, which plugs the packages below into the core. The other
 * classes here answer the questions that the core asks every product.
 */
@NullMarked
package dev.covey.master.vpn;

import org.jspecify.annotations.NullMarked;
