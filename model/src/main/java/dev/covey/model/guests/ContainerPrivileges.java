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
 * @param droppedCapabilities Linux capabilities that a container loses although it has them by default, such as CHOWN.
 */
public record ContainerPrivileges(
        @Setting(byDefault = "[]", option = "--cap-add", label = "CAPABILITY")
        List<String> capabilities,

        @Setting(byDefault = "2048", min = 1, max = HIGHEST_PROCESS_LIMIT)
        int maxProcesses,

        @Setting(byDefault = "[]", option = "--cap-drop", label = "CAPABILITY")
        List<String> droppedCapabilities) {

    /** Capabilities that Docker or Podman grants by default, and that Covey leaves to a container. */
    public static final List<String> GRANTED_BY_DEFAULT = List.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");
    /** Capabilities that container engines may grant by default, but Covey only on request. */
    public static final List<String> DROPPED_BY_DEFAULT = List.of("MKNOD", "NET_RAW");

    /** Stands among the capabilities, and lifts {@code no_new_privs}: setuid programs and file capabilities work. */
    public static final String NEW_PRIVILEGES = "NEW_PRIVILEGES";

    /** The kernel's {@code PID_MAX_LIMIT}. */
    public static final int HIGHEST_PROCESS_LIMIT = 4_194_304;

    /** No extra capabilities, and the process limit of {@code podman run}. */
    public static final ContainerPrivileges DEFAULT = new ContainerPrivileges(List.of(), 2048);

    /** Creates privileges that drop no further capability. */
    public ContainerPrivileges(List<String> capabilities, int maxProcesses) {
        this(capabilities, maxProcesses, List.of());
    }

    public ContainerPrivileges {
        capabilities = normalized(capabilities);
        droppedCapabilities = normalized(droppedCapabilities);
        for (String name : droppedCapabilities) {
            FieldChecks.that(
                    GRANTED_BY_DEFAULT.contains(name),
                    "droppedCapabilities",
                    "among " + String.join(", ", GRANTED_BY_DEFAULT),
                    name);
        }
        for (String name : capabilities) {
            FieldChecks.that(
                    DROPPED_BY_DEFAULT.contains(name) || name.equals(NEW_PRIVILEGES),
                    "capabilities",
                    "NEW_PRIVILEGES, MKNOD or NET_RAW",
                    name);
        }
        FieldChecks.range("maxProcesses", maxProcesses, 1, HIGHEST_PROCESS_LIMIT);
    }

    /** Returns names of capabilities in upper case and without the prefix CAP_, sorted and each once. */
    public static List<String> normalized(List<String> names) {
        return names.stream()
                .map(name -> name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", ""))
                .distinct()
                .sorted()
                .toList();
    }
}
