package dev.covey.agent.vpn.xray;

import java.nio.file.Path;

/**
 * The paths that the Xray driver uses.
 *
 * @param binary the {@code xray} program
 * @param home the driver's private directory; created if missing
 */
public record XraySettings(Path binary, Path home) {}
