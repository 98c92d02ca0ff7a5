package dev.covey.node.preflight;

import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.runtime.blob.DiskReserve;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks this machine's ports, disk and addresses before a node starts. Each check returns all problems as messages
 * with a remedy.
 */
public final class PreflightChecks {

    private static final long MIN_FREE_BYTES = 300L << 20;
    private static final long MIN_TO_RUN_BYTES = 16L << 20;

    private PreflightChecks() {}

    /** Checks the ports that a node with these roles will listen on. */
    public static List<String> ports(String listen, NodePorts ports, Set<NodeRole> roles) {
        Map<String, Integer> wanted = new LinkedHashMap<>();
        if (roles.contains(NodeRole.MASTER)) {
            wanted.put("console and API", ports.https());
            wanted.put("agents", ports.agents());
        }
        if (roles.stream().anyMatch(NodeRole::mayVote)) {
            wanted.put("masters", ports.raft());
        }
        List<String> faults = new ArrayList<>();
        wanted.forEach((what, port) -> fault(listen, port)
                .ifPresent(why -> faults.add("Cannot open port %d (%s): %s.".formatted(port, what, why)
                        + " Stop what uses it or choose"
                        + " other ports with"
                        + " --port-base.")));
        return faults;
    }

    /** Returns true if this process can bind the port. */
    public static boolean free(String listen, int port) {
        return fault(listen, port).isEmpty();
    }

    /** Returns true if this process can bind the UDP port. */
    public static boolean freeForUdp(String listen, int port) {
        try (var _ = new DatagramSocket(new InetSocketAddress(listen, port))) {
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    private static Optional<String> fault(String listen, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(listen, port));
            return Optional.empty();
        } catch (IOException e) {
            String why = String.valueOf(e.getMessage());
            return Optional.of(
                    why.contains("in use")
                            ? "it is in use"
                            : why.contains("ermission") ? "this user may not open it" : why);
        }
    }

    /** Checks that the data directory's location is writable and has enough free space. */
    public static List<String> disk(Path directory) {
        Path existing = directory.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = java.util.Objects.requireNonNull(existing.getParent());
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            return List.of("This user may not write to %s. Run as root or choose another".formatted(existing)
                    + " --data-dir.");
        }
        return freeSpace(existing, MIN_FREE_BYTES);
    }

    /** Checks that an existing node's disk has space for the database to grow. */
    public static List<String> freeSpace(Path directory) {
        return DiskReserve.canWrite(directory, MIN_TO_RUN_BYTES) ? List.of() : freeSpace(directory, MIN_TO_RUN_BYTES);
    }

    private static List<String> freeSpace(Path existing, long least) {
        // Uses statvfs(3): FileStore reads the mount table, which lacks a chroot's root.
        long free = existing.toFile().getUsableSpace();
        return free >= least
                ? List.of()
                : List.of("Not enough disk space: Covey needs %d MiB at %s, and %d MiB are free. Free some or"
                                .formatted(least >> 20, existing, free >> 20)
                        + " choose another --data-dir.");
    }

    /** Checks that the addresses belong to this machine. */
    public static List<String> addresses(List<String> addresses) {
        List<String> faults = new ArrayList<>();
        for (String address : addresses) {
            if (!AddressDetector.isOwn(address)) {
                faults.add("No interface of this machine has the link address %s.".formatted(address)
                        + " Give one of this machine's addresses.");
            }
        }
        return faults;
    }

    /** Refuses a clock that was never set: a CA created by it would expire as soon as it is. */
    public static List<String> clock(Instant now) {
        return now.isBefore(Instant.parse("2026-01-01T00:00:00Z"))
                ? List.of("This machine's clock says %s. Set it first, for example with 'timedatectl set-ntp true'."
                        .formatted(now.truncatedTo(ChronoUnit.SECONDS)))
                : List.of();
    }
}
