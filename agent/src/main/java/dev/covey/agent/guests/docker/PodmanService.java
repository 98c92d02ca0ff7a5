package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs Podman's API service. On Debian no such service runs by default, and the one behind podman.socket logs every
 * request, so Covey starts its own. The service runs outside the agent's session and control group, because the
 * containers' monitors (conmon) and the name server inherit both from it. A restarted agent adopts the running service.
 * Thread-safe.
 */
final class PodmanService {
    /** For a node that lacks the program, as in a container, or that is given this socket instead of root's rights. */
    private static final Path SYSTEM_SOCKET = Path.of("/run/podman/podman.sock");

    private static final Duration STARTED_WITHIN = Duration.ofMinutes(1);

    /** How long it may take from the launcher's exit until the service's process exists. */
    private static final Duration LAUNCHED_WITHIN = Duration.ofSeconds(5);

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

    private final Path socket;
    private final HostPrograms programs;
    private final Clock clock;

    /** Creates a handle for the service at a socket; starts nothing yet. */
    PodmanService(Path socket, HostPrograms programs, Clock clock) {
        this.socket = socket;
        this.programs = programs;
        this.clock = clock;
    }

    boolean isInstalled() {
        return programs.find("podman").isPresent() || Files.exists(SYSTEM_SOCKET);
    }

    /** Connects, and starts the service if necessary. Podman logs a warning for each connection without a request. */
    synchronized SocketChannel connect() throws IOException {
        Optional<Path> program = programs.find("podman");
        if (program.isEmpty() || (!HostPrograms.isRoot() && Files.isWritable(SYSTEM_SOCKET))) {
            return SocketChannel.open(UnixDomainSocketAddress.of(SYSTEM_SOCKET));
        }
        Optional<SocketChannel> channel = tryConnect();
        long since = clock.nanos();
        long lastSeen = since;
        boolean launched = false;
        while (channel.isEmpty()) {
            // On a busy machine, the service of an earlier attempt may still be starting.
            boolean runs = isRunning();
            if (runs) {
                lastSeen = clock.nanos();
            }
            if (!runs && !launched) {
                launch(program.get());
                launched = true;
                since = clock.nanos();
                lastSeen = since;
            } else if (clock.since(since).compareTo(STARTED_WITHIN) > 0
                    || clock.since(lastSeen).compareTo(LAUNCHED_WITHIN) > 0
                    || Thread.currentThread().isInterrupted()) {
                throw new IOException("the Podman service does not start; see %s and the journal".formatted(log()));
            }
            // Listing all processes would take a slow machine's processor from the service.
            TaskRunner.pause(POLL_INTERVAL.plus(clock.since(since).dividedBy(10)));
            channel = tryConnect();
        }
        return channel.get();
    }

    private Optional<SocketChannel> tryConnect() {
        try {
            return Optional.of(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Finds the launcher as well, whose command line has the same end. */
    private boolean isRunning() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .anyMatch(line -> line.endsWith(IDLE_TIMEOUT_FLAG + " unix://" + socket));
    }

    /** Returns whether a process is a service that Covey has started. */
    static boolean isService(ProcessHandle process) {
        return process.info().commandLine().orElse("").contains(IDLE_TIMEOUT_FLAG + " unix://");
    }

    private Path log() {
        return socket.resolveSibling("podman.log");
    }

    private void launch(Path podman) throws IOException {
        Files.deleteIfExists(socket);
        ExternalProgram.of(command(podman))
                .inputFrom(Path.of("/dev/null"))
                .outputTo(Redirect.to(log().toFile()))
                .startService();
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
                "unix://" + socket);
        if (UnconfinedCommand.hasSystemd() && DetachedCommand.works(OWN_UNIT)) {
            // With this type, the launcher stays until systemd has executed the service.
            return Stream.of(OWN_UNIT, List.of("--service-type=exec"), service)
                    .flatMap(List::stream)
                    .toList();
        }
        // Forking takes it out of the agent's process tree, which a supervisor may end as a whole.
        return DetachedCommand.of("podman", DetachedCommand.inBackground(service));
    }
}
