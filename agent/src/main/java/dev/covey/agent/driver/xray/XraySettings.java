package dev.covey.agent.driver.xray;

import java.nio.file.Path;

/**
 * Where the core is.
 *
 * @param binary the {@code xray} program
 * @param home a directory of this driver's own; created if it is missing
 */
public record XraySettings(Path binary, Path home) {}
