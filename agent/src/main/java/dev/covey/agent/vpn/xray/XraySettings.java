package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.MemoryBudget;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * The machine-specific settings of the Xray driver.
 *
 * @param binary the {@code xray} program
 * @param home the driver's private directory; created if missing
 * @param ownPorts the node's own TCP ports, to which no masquerade site may lead
 * @param memoryBytes what the core may use, which changes with the node's role
 * @param isAssigned whether an account may connect by the newest assignments, which the core may not have yet
 */
public record XraySettings(
        Path binary, Path home, Set<Integer> ownPorts, LongSupplier memoryBytes, LongPredicate isAssigned) {

    /** Returns the settings for a core that runs without a node. */
    public XraySettings(Path binary, Path home) {
        this(binary, home, Set.of(), () -> MemoryBudget.ofMachine().usableBytes(false), _ -> true);
    }
}
