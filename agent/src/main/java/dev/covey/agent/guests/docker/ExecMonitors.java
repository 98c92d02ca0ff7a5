package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.KernelFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Ends the monitors of finished commands. Podman keeps two conmon processes for five minutes after each command, so one
 * container's health checks would hold up to 300 processes. Podman 4.3 can shorten that time only for all users of the
 * machine ({@code exit_command_delay} in containers.conf(5)). Thread-safe.
 */
final class ExecMonitors {
    private static final Pattern MONITOR = Pattern.compile("conmon\0.*\0-u\0(\\p{XDigit}{64})\0");
    private static final int COMMAND_LINE_BYTES = 512;

    /** A monitor begins to wait a moment after its command has ended. One that is not found is left to Podman. */
    private static final int MAX_SEARCHES = 10;

    /** The number of searches so far, by the id of the exec session. */
    private final Map<String, Integer> finished = new HashMap<>();

    /** Notes that nobody will ask for the exit code of an exec session any more. */
    synchronized void release(String session) {
        finished.put(session, 0);
    }

    /**
     * Ends the wait of the released monitors. The second process of each sleeps, and on SIGTERM it goes on to delete
     * the session. This does nothing unless a session was released.
     */
    synchronized void reap() {
        if (finished.isEmpty()) {
            return;
        }
        ProcessHandle.allProcesses().forEach(process -> {
            Optional<String> session = sessionOf(process).filter(finished::containsKey);
            if (session.isPresent()
                    && process.parent().flatMap(ExecMonitors::sessionOf).equals(session)) {
                process.destroy();
                finished.remove(session.get());
            }
        });
        finished.replaceAll((_, searches) -> searches + 1);
        finished.values().removeIf(searches -> searches == MAX_SEARCHES);
    }

    private static Optional<String> sessionOf(ProcessHandle process) {
        return MONITOR.matcher(KernelFiles.read(Path.of("/proc/" + process.pid() + "/cmdline"), COMMAND_LINE_BYTES))
                .results()
                .findFirst()
                .map(found -> found.group(1));
    }
}
