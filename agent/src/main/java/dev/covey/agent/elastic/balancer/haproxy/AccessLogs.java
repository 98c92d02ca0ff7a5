package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.platform.process.ReportSocket;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.agent.platform.requests.TaskOutput;
import dev.covey.model.DisplayNames;
import dev.covey.model.json.Json;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.ReadLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the last 1,000 requests of each load balancer that has an access log, in memory. Thread-safe. */
public final class AccessLogs implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AccessLogs.class);
    private static final int MAX_LINES = 1_000;
    private static final int MAX_LINE_LENGTH = 400;
    private static final Duration FOLLOW_INTERVAL = Duration.ofMillis(100);

    /** Clients choose the host and the path, and the lines end up in terminals. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private final Map<String, Tail> tails = new ConcurrentHashMap<>();
    private final Map<Path, ReportSocket> sockets = new HashMap<>();
    private @Nullable TaskRunner tasks;

    /** The lines before the position {@code end}, where a position counts all lines that there ever were. */
    private record Batch(List<String> lines, long end) {}

    private static final class Tail {
        private final Deque<String> lines = new ArrayDeque<>();
        private long end;

        synchronized void add(String line) {
            if (lines.size() == MAX_LINES) {
                lines.removeFirst();
            }
            lines.addLast(line);
            end++;
        }

        synchronized Batch last(long count) {
            return new Batch(lines.reversed().stream().limit(count).toList().reversed(), end);
        }

        synchronized Batch after(long position) {
            return last(end - position);
        }
    }

    AccessLogs() {}

    /** Keeps the logs of exactly these load balancers, and listens to the HAProxy processes in these directories. */
    synchronized void keepFor(Set<String> balancers, Set<Path> processes) {
        tails.keySet().retainAll(balancers);
        balancers.forEach(id -> tails.computeIfAbsent(id, _ -> new Tail()));
        Map.copyOf(sockets).forEach((directory, socket) -> {
            if (!processes.contains(directory) || !Files.exists(directory.resolve(AccessLogRules.SOCKET))) {
                sockets.remove(directory);
                socket.close();
            }
        });
        processes.stream().filter(directory -> !sockets.containsKey(directory)).forEach(this::listen);
        if (sockets.isEmpty() && tasks != null) {
            tasks.close();
            tasks = null;
        }
    }

    private void listen(Path directory) {
        tasks = tasks == null ? new TaskRunner("access-log") : tasks;
        try (SocketDirectory opened = new SocketDirectory(directory)) {
            sockets.put(
                    directory,
                    new ReportSocket(opened.address(AccessLogRules.SOCKET).getPath(), tasks, this::add));
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot receive the access log in {}: {}", directory, e.getMessage());
        }
    }

    private void add(String reported) {
        String[] parts = reported.split(" ", 2);
        Tail tail = tails.get(parts[0]);
        if (tail != null && parts.length == 2) {
            tail.add(UNPRINTABLE
                    .matcher(DisplayNames.prefix(parts[1], MAX_LINE_LENGTH))
                    .replaceAll("?"));
        }
    }

    /**
     * Writes the last lines of a log. To follow it, this blocks until the caller disconnects or the log is turned off.
     *
     * @throws TaskException if the load balancer keeps no log
     */
    public void read(String balancer, ReadLog request, TaskOutput output) throws TaskException, IOException {
        Tail tail = tails.get(balancer);
        if (tail == null) {
            throw new TaskException(
                    "This load balancer keeps no access log. Turn it on with 'covey service update NAME --access-log'.");
        }
        output.begun();
        Batch batch = tail.last(Math.max(0, request.getLines()));
        write(batch.lines(), output);
        while (request.getFollow()
                && tails.containsValue(tail)
                && !output.isDisconnected()
                && !Thread.currentThread().isInterrupted()) {
            TaskRunner.pause(FOLLOW_INTERVAL);
            long position = batch.end();
            batch = tail.after(position);
            long missed = batch.end() - position - batch.lines().size();
            if (missed > 0) {
                output.errors(
                        Json.utf8(missed + " lines were skipped, because they came faster than they were read.\n"));
            }
            write(batch.lines(), output);
        }
    }

    private static void write(List<String> lines, TaskOutput output) throws IOException {
        for (List<String> some :
                lines.stream().gather(Gatherers.windowFixed(50)).toList()) {
            output.output(Json.utf8(String.join("\n", some) + "\n"));
        }
    }

    @Override
    public void close() {
        keepFor(Set.of(), Set.of());
    }
}
