/** The records of the VPN. {@link dev.covey.model.vpn.VpnKinds} declares its kinds. */
@NullMarked
package dev.covey.model.vpn;

import org.jspecify.annotations.NullMarked;
