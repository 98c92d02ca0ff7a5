package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Who holds the connections of a VPN core.
 *
 * @param capacity how many connections the core takes
 * @param largest at most ten, the largest first
 */
public record CoreLoad(long capacity, List<Holding> largest) {

    /** The connections of one user or network, which {@code client} describes in words. */
    public record Holding(String client, int connections) {}

    /** Asks the core in a directory, without the agent. Empty if none runs or it is too old. Blocks. */
    public static Optional<CoreLoad> read(Path directory) {
        if (!Files.isDirectory(directory)) {
            return Optional.empty();
        }
        CoreHome home = CoreHome.in(directory);
        try {
            return Optional.of(new CoreConnections(home).load());
        } catch (DriverException e) {
            return Optional.empty();
        } finally {
            home.sockets().close();
        }
    }
}
