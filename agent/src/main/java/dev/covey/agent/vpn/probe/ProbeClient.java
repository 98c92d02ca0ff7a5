package dev.covey.agent.vpn.probe;

import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.ProbeTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The sandboxed Xray client that probes go through. For one thread at a time. */
final class ProbeClient {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration START_POLL = Duration.ofMillis(20);

    private final Path binary;
    private final Path directory;
    private final ManagedDaemon daemon;
    private List<ProbeTarget> configured = List.of();
    private @Nullable Process process;

    ProbeClient(Path binary, Path directory) {
        this.binary = binary;
        this.directory = directory.toAbsolutePath();
        this.daemon = new ManagedDaemon("probe", directory);
    }

    /** Starts the client unless it runs with these targets; the caller closes the result. */
    SocketDirectory ensure(List<ProbeTarget> targets) throws IOException {
        if (process == null || !process.isAlive() || !targets.equals(configured)) {
            stop();
            SecretFile.ensurePrivateDirectory(directory);
            Path config = directory.resolve("config.json");
            SecretFile.write(config, ProbeClientConfig.json(targets));
            process = daemon.start(binary, List.of("run", "-config", config.toString()), Map.of());
            awaitSockets(targets.size());
            configured = targets;
        }
        return new SocketDirectory(daemon.runDirectory());
    }

    private void awaitSockets(int count) throws IOException {
        for (long left = START_TIMEOUT.dividedBy(START_POLL); left > 0 && isRunning(); left--) {
            if (IntStream.range(0, count)
                    .mapToObj(i -> daemon.runDirectory().resolve(ProbeClientConfig.socket(i)))
                    .allMatch(Files::exists)) {
                return;
            }
            TaskRunner.pause(START_POLL);
        }
        throw new IOException("see " + daemon.log());
    }

    /** Returns the process that {@link #ensure} has started. */
    Process process() {
        return Objects.requireNonNull(process);
    }

    boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Stops the client, also one left by an earlier agent, and deletes its files. */
    void stop() throws IOException {
        if (process != null) {
            process.destroyForcibly();
            process = null;
        }
        configured = List.of();
        daemon.remove();
    }
}
