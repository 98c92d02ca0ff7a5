package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.Locale;

/**
 * What a container may do beyond the restricted default.
 *
 * @param capabilities those of {@link #DROPPED_BY_DEFAULT} that it keeps, and {@link #NEW_PRIVILEGES}; accepted in any
 *     case and with or without {@code CAP_}
 * @param maxProcesses the limit on its processes and threads together
 */
public record ContainerPrivileges(List<String> capabilities, int maxProcesses) {
    /** Capabilities that container engines may grant by default, but Covey only on request. */
    public static final List<String> DROPPED_BY_DEFAULT = List.of("MKNOD", "NET_RAW");

    /** Stands among the capabilities, and lifts {@code no_new_privs}: setuid programs and file capabilities work. */
    public static final String NEW_PRIVILEGES = "NEW_PRIVILEGES";

    /** The kernel's {@code PID_MAX_LIMIT}. */
    public static final int HIGHEST_PROCESS_LIMIT = 4_194_304;

    /** No extra capabilities, and the process limit of {@code podman run}. */
    public static final ContainerPrivileges DEFAULT = new ContainerPrivileges(List.of(), 2048);

    public ContainerPrivileges {
        capabilities = capabilities.stream()
                .map(name -> name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", ""))
                .distinct()
                .sorted()
                .toList();
        for (String name : capabilities) {
            FieldChecks.that(
                    DROPPED_BY_DEFAULT.contains(name) || name.equals(NEW_PRIVILEGES),
                    "capabilities",
                    "NEW_PRIVILEGES, MKNOD or NET_RAW",
                    name);
        }
        FieldChecks.range("maxProcesses", maxProcesses, 1, HIGHEST_PROCESS_LIMIT);
    }
}
