package dev.covey.agent.guests.network;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.model.guests.NetworkNames;
import dev.covey.wire.v1.NeighbourItem;
import dev.covey.wire.v1.SegmentItem;
import dev.covey.wire.v1.ServiceItem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Maintains the hosts(5) files through which instances resolve each other's names. All containers of a network on this
 * worker share one file, so they also see instances that are added later. Those with entries of their own share a
 * variant, which begins with these. Thread-safe.
 */
public final class HostsFiles {

    private static final String LOCALHOST_ENTRIES = """
            127.0.0.1 localhost
            ::1 localhost ip6-localhost ip6-loopback
            """;

    /** Ends the entries that a variant has before those of its network. */
    private static final String END_OF_OWN = "# The network's names follow.\n";

    private final String node;
    private final Path directory;
    private Map<String, String> known = Map.of();

    /**
     * Keeps the files in a directory.
     *
     * @param node the node's id
     * @param directory must not be shared with another agent
     */
    public HostsFiles(String node, Path directory) {
        this.node = node;
        this.directory = directory;
    }

    /** Returns the hosts file of a bridge, creating it if necessary. */
    public Path file(String bridge) throws IOException {
        return file(bridge, "");
    }

    /** The same for a container with lines of its own. */
    public synchronized Path file(String bridge, String own) throws IOException {
        Path file = directory.resolve(own.isEmpty() ? bridge : bridge + "." + BridgeNames.digest(own));
        if (!Files.exists(file)) {
            Files.createDirectories(directory);
            write(file, (own.isEmpty() ? "" : own + END_OF_OWN) + known.getOrDefault(bridge, LOCALHOST_ENTRIES));
        }
        return file;
    }

    /** Deletes the hosts files of a bridge that no container uses. */
    public synchronized void forget(String bridge) throws IOException {
        for (Path file : filesOf(bridge)) {
            Files.deleteIfExists(file);
        }
    }

    private List<Path> filesOf(String bridge) {
        return Stream.ofNullable(directory.toFile().list((_, name) -> (name + ".").startsWith(bridge + ".")))
                .flatMap(Stream::of)
                .map(directory::resolve)
                .toList();
    }

    synchronized void update(List<SegmentItem> segments) throws IOException {
        Map<String, String> now = new HashMap<>();
        segments.forEach(s -> now.put(BridgeNames.name(node, s.getNetwork()), text(s)));
        for (Map.Entry<String, String> each : now.entrySet()) {
            if (!each.getValue().equals(known.get(each.getKey()))) {
                for (Path file : filesOf(each.getKey())) {
                    String old = Files.readString(file);
                    int end = old.indexOf(END_OF_OWN);
                    write(file, (end < 0 ? "" : old.substring(0, end) + END_OF_OWN) + each.getValue());
                }
            }
        }
        known = now;
    }

    /** Returns the content of a network's hosts file; only localhost for an unknown network. */
    public synchronized String entries(String network) {
        return known.getOrDefault(BridgeNames.name(node, network), LOCALHOST_ENTRIES);
    }

    /** Returns the content of a hosts file with the names of a network. */
    static String text(SegmentItem segment) {
        StringBuilder text = new StringBuilder(LOCALHOST_ENTRIES);
        // These lines come first, so that they do not move while instances come and go.
        for (ServiceItem each : segment.getServicesList()) {
            each.getNamesList().forEach(name -> text.append(each.getAddress() + " " + name + "\n"));
        }
        for (NeighbourItem each : segment.getNeighboursList()) {
            text.append(each.getAddress())
                    .append(' ')
                    .append(NetworkNames.host(each.getName()))
                    .append('\n');
        }
        return text.toString();
    }

    /** Writes in place, because a bind mount follows the inode and not the path. */
    private static void write(Path file, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            long length = bytes.remaining();
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.truncate(length);
        }
        // Programs in containers often do not run as root.
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }
}
