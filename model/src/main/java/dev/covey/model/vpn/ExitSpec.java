package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;
import java.util.Optional;

/**
 * A way for VPN traffic to reach the internet other than from the worker's own address.
 *
 * @param settings without their write-only fields
 * @param secret the proxy's password or the configuration of WireGuard
 * @param wireguardPeer the endpoint in that configuration; empty for the other types of exit
 */
@Copyable
public record ExitSpec(ExitSettings settings, Optional<SealedSecret> secret, String wireguardPeer)
        implements ResourceSpec, ExitSpecBuilder.With {}
