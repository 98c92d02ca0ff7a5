package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where Podman or Docker listens. Debian's Podman has no service that runs by itself: where there is only the program,
 * its service is started outside the agent's session and control group, which the containers' monitors (conmon) and
 * name server inherit. The next agent adopts it.
 */
final class EngineSocket {

    /** The environment variable for a non-standard socket, such as {@code unix:///run/x.sock}. */
    static final String VARIABLE = "COVEY_CONTAINERS";

    private static final List<Path> USUAL = List.of(Path.of("/run/podman/podman.sock"), Path.of("/run/docker.sock"));

    private static final Duration STARTED_WITHIN = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** The service exits after an idle minute, so a killed agent does not leave it behind. */
    private static final String IDLE_TIMEOUT_FLAG = "--time=60";

    /**
     * The settings of Podman's own podman.service. A scope would inherit the agent's private mount namespace, where
     * /etc is read-only and whose mounts the next agent cannot see.
     */
    private static final List<String> OWN_UNIT = List.of(
            "systemd-run",
            "--quiet",
            "--collect",
            "--no-ask-password",
            "--description=covey-podman",
            "--property=" + DetachedCommand.OUTLASTS_SHUTDOWN,
            "--property=Delegate=yes",
            "--property=KillMode=process");

    private final Path own;
    private final Clock clock;
    private final Map<String, String> environment;

    /**
     * Creates a locator.
     *
     * @param own the socket to use if Podman's service has to be started
     */
    EngineSocket(Path own, Map<String, String> environment, Clock clock) {
        this.clock = clock;
        this.own = own;
        this.environment = environment;
    }

    /** Returns whether an engine is running or can be started. */
    boolean isAvailable() {
        return found().isPresent() || podman().isPresent();
    }

    /** Returns the socket, starting Podman's service if necessary. */
    URI get() throws InstanceException {
        Optional<URI> found = found();
        return found.isPresent() ? found.get() : started();
    }

    private Optional<URI> found() {
        return Optional.ofNullable(environment.get(VARIABLE))
                .map(URI::create)
                .or(() -> USUAL.stream().filter(Files::exists).findFirst().map(EngineSocket::uri));
    }

    private static URI uri(Path socket) {
        return URI.create("unix://" + socket);
    }

    private Optional<Path> podman() {
        return Stream.of(environment.getOrDefault("PATH", "").split(":", -1))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, "podman"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private URI started() throws InstanceException {
        if (isListening()) {
            return uri(own);
        }
        Path program = podman().orElseThrow(() ->
                new InstanceException("This worker has neither Podman nor Docker. Install" + " the podman package."));
        try {
            Files.deleteIfExists(own);
            Path log = own.resolveSibling("podman.log");
            Process running = new ProcessBuilder(command(program))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();

            running.getOutputStream().close();
            long since = clock.nanos();
            while (!isListening()) {
                // The launcher returns 0 as soon as it has started the service.
                boolean failed = !running.isAlive() && running.exitValue() != 0;
                if (failed || clock.since(since).compareTo(STARTED_WITHIN) > 0) {
                    running.destroy();
                    throw new InstanceException("The Podman service failed to start. See " + log + " and the journal.");
                }
                TaskRunner.pause(POLL_INTERVAL);
            }
            return uri(own);
        } catch (IOException e) {
            throw new InstanceException("The Podman service failed to start: " + e.getMessage(), e);
        }
    }

    private boolean isListening() {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(own))) {
            return channel.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private List<String> command(Path podman) {
        // With INVOCATION_ID set, Podman leaves conmon in the control group of its caller.
        List<String> service = List.of(
                "env",
                "-u",
                "INVOCATION_ID",
                podman.toString(),
                "system",
                "service",
                IDLE_TIMEOUT_FLAG,
                "unix://" + own);
        if (Files.isDirectory(Path.of("/run/systemd/system")) && DetachedCommand.works(OWN_UNIT)) {
            return Stream.concat(OWN_UNIT.stream(), service.stream()).toList();
        }
        // Forking takes it out of the agent's process tree, which a supervisor may end as a whole.
        return Stream.concat(Stream.of("setsid", "-f"), DetachedCommand.of("podman", service).stream())
                .toList();
    }
}
