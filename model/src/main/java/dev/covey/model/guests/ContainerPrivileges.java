package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import java.util.List;
import java.util.Locale;

/**
 * What a container may do beyond the restricted default.
 *
 * @param capabilities Linux capabilities that a container keeps beyond the default: MKNOD, NET_RAW, or NEW_PRIVILEGES
 *     for sudo.
 * @param maxProcesses The limit on the processes and threads of a container.
 */
public record ContainerPrivileges(
        @Setting(byDefault = "[]", option = "--cap-add", label = "CAPABILITY")
        List<String> capabilities,

        @Setting(byDefault = "2048", min = 1, max = HIGHEST_PROCESS_LIMIT)
        int maxProcesses) {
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
