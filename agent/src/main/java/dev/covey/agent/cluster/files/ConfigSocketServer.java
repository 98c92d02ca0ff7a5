package dev.covey.agent.cluster.files;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigPaths;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.model.json.Json;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the replica to mounts on a Unix socket that only the node's user can reach. The client is
 * {@code go/fs/client.go}.
 *
 * <p>A frame is a 32-bit length and that many bytes. A request is one JSON frame. A reply is one JSON frame and one
 * frame of file content. Until the reply is ready, the server sends an empty frame every second, so that the client can
 * tell a slow write from a frozen agent.
 */
public final class ConfigSocketServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigSocketServer.class);
    private static final int MAX_REQUEST_BYTES = 2 << 20;

    /** {@code OPEN} prepares a write: it needs quorum and permission, and updates the replica. */
    enum Operation {
        STAT,
        LIST,
        READ,
        OPEN,
        WRITE,
        USAGE
    }

    record Request(Operation operation, String path, Optional<ConfigProtocol.Write> write) {}

    @SuppressWarnings("ArrayRecordComponent") // sent once, never compared
    private record Reply(Map<String, ?> fields, byte[] content) {
        Reply(Map<String, ?> fields) {
            this(fields, new byte[0]);
        }
    }

    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Path socket;
    private final ConfigReplica replica;
    private final ConfigSynchronizer synchronizer;
    private final TaskRunner tasks;

    /** Starts to serve. Open connections end when {@code tasks} is closed. */
    public ConfigSocketServer(Path socket, ConfigReplica replica, ConfigSynchronizer synchronizer, TaskRunner tasks)
            throws IOException {
        this.socket = socket;
        this.replica = replica;
        this.synchronizer = synchronizer;
        this.tasks = tasks;
        Files.deleteIfExists(socket);
        try (SocketDirectory directory = new SocketDirectory(Objects.requireNonNull(socket.getParent()))) {
            server.bind(directory.address(String.valueOf(socket.getFileName())));
        }
        tasks.execute(this::accept);
    }

    private void accept() {
        while (server.isOpen()) {
            try {
                SocketChannel client = server.accept();
                tasks.executeHeavy(() -> serve(client));
            } catch (IOException e) {
                TaskRunner.pause(Duration.ofMillis(50));
            }
        }
    }

    private void serve(SocketChannel client) {
        try (client) {
            var in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(client)));
            var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(client)));
            for (int length = in.readInt(); length > 0 && length <= MAX_REQUEST_BYTES; length = in.readInt()) {
                Reply reply = answer(in.readNBytes(length), out);
                send(out, Json.bytes(reply.fields()), reply.content());
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("A mount has disconnected", e);
        }
    }

    private Reply answer(byte[] json, DataOutputStream out) throws IOException, InterruptedException {
        try {
            Request request = Json.read(json, Request.class);
            String path = request.path();
            return switch (request.operation()) {
                case STAT -> new Reply(Map.of("entry", entry(path)));
                case LIST -> new Reply(Map.of("entries", children(path)));
                case READ -> read(entry(path));
                case USAGE ->
                    new Reply(Map.of(
                            "capacityBytes",
                            replica.capacityBytes(),
                            "usedBytes",
                            replica.snapshot().entries().values().stream()
                                    .mapToLong(ConfigEntry::sizeBytes)
                                    .sum()));
                case OPEN -> await(path, () -> replica.sync(Optional.of(path)), out);
                case WRITE -> await(path, () -> replica.write(request.write().orElseThrow()), out);
            };
        } catch (ProblemException e) {
            return new Reply(Map.of("error", e.problem().code()));
        }
    }

    private NavigableMap<String, ConfigEntry> entries() throws InterruptedException {
        synchronizer.refresh();
        return replica.snapshot().entries();
    }

    private ConfigEntry entry(String path) throws InterruptedException {
        ConfigEntry entry = entries().get(path);
        if (entry == null) {
            throw new ProblemException(new Problem.Conflict("no_such_path", "There is no such file."));
        }
        return entry;
    }

    private List<ConfigEntry> children(String path) throws InterruptedException {
        return entries().tailMap(path).values().stream()
                .takeWhile(entry -> entry.path().startsWith(path))
                .filter(entry -> ConfigPaths.parent(entry.path()).equals(path))
                .toList();
    }

    private Reply read(ConfigEntry entry) {
        return entry.hasContent()
                ? new Reply(Map.of("entry", entry), replica.read(entry))
                : new Reply(Map.of("error", "is_directory"));
    }

    /** Runs work that needs the master. It logs failures, because an errno cannot carry a reason. */
    private Reply await(String path, Runnable work, DataOutputStream out) throws IOException, InterruptedException {
        FutureTask<Reply> task = new FutureTask<>(work, new Reply(Map.of()));
        tasks.deliver(task);
        while (true) {
            try {
                return task.get(1, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                send(out, new byte[0]);
            } catch (ExecutionException e) {
                Problem problem = e.getCause() instanceof ProblemException refusal
                        ? refusal.problem()
                        : new Problem.Failed("internal", e.toString());
                if (problem.code().equals(ConfigProtocol.HAS_RULE)) {
                    throw new ProblemException(problem); // the mount saves the file when it is closed
                }
                // A validator's output may quote the file.
                LOG.warn(
                        "Cannot change configuration file {}: {}",
                        Json.text(path),
                        problem.code().equals("check_failed")
                                ? "it failed its check; 'covey config put' shows why"
                                : problem.message());
                throw new ProblemException(problem);
            }
        }
    }

    private static void send(DataOutputStream out, byte[]... frames) throws IOException {
        for (byte[] frame : frames) {
            out.writeInt(frame.length);
            out.write(frame);
        }
        out.flush();
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(socket);
    }
}
