package dev.covey.agent.vpn.xray;

import java.nio.file.Path;
import java.util.Set;

/**
 * The machine-specific settings of the Xray driver.
 *
 * @param binary the {@code xray} program
 * @param home the driver's private directory; created if missing
 * @param ownPorts the node's own TCP ports, to which no masquerade site may lead
 */
public record XraySettings(Path binary, Path home, Set<Integer> ownPorts) {

    /** Returns the settings for a core that runs without a node. */
    public XraySettings(Path binary, Path home) {
        this(binary, home, Set.of());
    }
}
