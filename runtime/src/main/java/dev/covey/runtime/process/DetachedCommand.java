package dev.covey.runtime.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Wraps a command so that it survives a restart or a kill of this process: it gets its own session and, where systemd
 * runs, its own scope unit. Each wrapper replaces itself with the next, so the program keeps the process id that
 * {@link ExternalProgram#startService} returns. Thread-safe; blocks.
 */
public final class DetachedCommand {
    /**
     * The setting of a unit that the node needs while its machine shuts down. systemd then neither stops the unit early
     * nor refuses to start it.
     */
    public static final String OUTLASTS_SHUTDOWN = "DefaultDependencies=no";

    private static final TimeLimit PROBE_LIMIT = TimeLimit.of(Duration.ofSeconds(10));

    /** The shell adds its process id, which makes the unit's name unique. */
    private static final String IN_SCOPE =
            "exec systemd-run --scope --quiet --collect --unit=\"$0-$$\" --description=\"$0\"" + " \"$@\"";

    private static final Pattern OWN_SERVICE = Pattern.compile("/([\\w-]+\\.service)$", Pattern.MULTILINE);

    private DetachedCommand() {}

    /**
     * Returns the wrapped command.
     *
     * @param name the unit is called {@code covey-NAME-PID.scope}
     * @param properties settings of the unit, such as {@code CPUWeight=500}
     */
    public static List<String> of(String name, List<String> command, String... properties) {
        List<String> scope = new ArrayList<>(List.of("/bin/sh", "-c", IN_SCOPE, "covey-" + name));
        Stream.of(properties).forEach(property -> scope.add("--property=" + property));
        if (!List.of(properties).contains(OUTLASTS_SHUTDOWN)) {
            scope.addAll(shutdownOrder());
        }
        boolean systemd =
                Files.isDirectory(Path.of("/run/systemd/system")) && "root".equals(System.getProperty("user.name"));
        List<String> wrapped = new ArrayList<>(systemd && works(scope) ? scope : List.of());
        wrapped.addAll(newSession());
        wrapped.addAll(command);
        return wrapped;
    }

    /**
     * In the leader of a process group, as under {@link ExternalProgram#run}, setsid must fork, and so has to be told
     * to wait (setsid(1)). That of BusyBox has no such option. An elastic VPN worker in a small image has it, and
     * starts only services.
     */
    private static List<String> newSession() {
        return setsid("--wait");
    }

    /**
     * Returns a command that starts another in a session of its own, and ends at once. Start it with
     * {@link ExternalProgram#run}: BusyBox's setsid forks only in the leader of a process group.
     */
    public static List<String> inBackground(List<String> command) {
        return Stream.concat(setsid("--fork").stream(), command.stream()).toList();
    }

    private static List<String> setsid(String option) {
        return ExternalProgram.SETSID.filter(DetachedCommand::isBusyBox).isPresent()
                ? List.of("setsid")
                : List.of("setsid", option);
    }

    private static boolean isBusyBox(String program) {
        try {
            return Files.isSameFile(Path.of(program), Path.of("/bin/busybox"));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the options of {@code systemd-run} for a unit that a shutdown stops only after the service of this
     * process; none outside a service. systemd stops units in the reverse order of their start. During a shutdown, such
     * a unit cannot start until that service has stopped.
     */
    public static List<String> shutdownOrder() {
        try {
            return OWN_SERVICE
                    .matcher(Files.readString(Path.of("/proc/self/cgroup")))
                    .results()
                    .limit(1)
                    .map(service -> "--property=Before=" + service.group(1))
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Returns whether a wrapper, such as {@code unshare -m}, can run a command on this machine. */
    public static boolean works(List<String> wrapper) {
        try {
            return ExternalProgram.of(
                            Stream.concat(wrapper.stream(), Stream.of("true")).toList())
                    .run(PROBE_LIMIT)
                    .succeeded();
        } catch (IOException e) {
            return false;
        }
    }
}
