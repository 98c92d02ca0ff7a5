package dev.covey.node.doctor;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.health.NodeHealth;
import dev.covey.node.preflight.AddressDetector;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state of the node on the machine where a status command runs.
 *
 * @param running whether a process holds the data directory
 * @param hung whether that process has a health socket and does not answer on it
 * @param address the address of this machine's default route; loopback if it has no other
 * @param lacks tests whether a host is an IP address that this machine does not have
 */
record LocalNodeState(
        NodeFile file,
        boolean running,
        boolean hung,
        Optional<NodeHealth> health,
        DiskSpace disk,
        String address,
        Predicate<String> lacks) {

    static LocalNodeState read(DataDirectory directory, NodeFile file, Duration timeout) {

        Optional<NodeHealth> health = NodeHealth.ask(directory.healthSocket(), timeout);
        boolean running = health.isPresent() || directory.isHeld();
        boolean hung = running && health.isEmpty() && Files.exists(directory.healthSocket());
        return new LocalNodeState(
                file,
                running,
                hung,
                health,
                DiskSpace.of(directory.root()),
                AddressDetector.link().map(NodeLink::address).orElse("127.0.0.1"),
                LocalAddresses::lacks);
    }

    String id() {
        return file.nodeId();
    }

    /** The master that confirms this node's heartbeats, which it does only with quorum. */
    Optional<String> session() {
        return health.map(NodeHealth::master).filter(id -> !id.isEmpty());
    }

    Optional<String> duplicate() {
        return health.map(NodeHealth::duplicate).filter(why -> !why.isEmpty());
    }
}
