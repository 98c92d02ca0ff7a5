package dev.covey.model.guests;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.ValueFormat;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.net.HostLiterals;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a container's process starts, where that differs from its image.
 *
 * @param entrypoint The program that gets the command as its arguments; empty for the image's.
 * @param runAs The user of a container's process, such as www-data or 1000:1000; empty for the image's.
 * @param workingDirectory The directory in which a container's process starts; empty for the image's.
 * @param sharedMemoryBytes The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB.
 * @param ulimits Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.
 * @param init Whether an init process forwards signals to a container's process and reaps its orphans.
 * @param readOnlyRoot Whether a container can write only to its volumes and its tmpfs mounts.
 * @param tmpfs Directories in a container's memory, each with optional mount options, such as /tmp:size=64m,mode=1777.
 * @param hostname A container's own host name; empty for the instance's name.
 * @param stopSignal The signal that asks a container to stop, such as SIGINT; empty for the image's.
 * @param openStdin Whether a container's standard input stays open, which keeps a shell from exiting.
 * @param extraHosts Further lines for a container's /etc/hosts, such as printer=192.0.2.7. The address host-gateway
 *     stands for its worker.
 * @param extraGroups Further groups of a container's process, by name or number.
 */
@Copyable
public record ContainerProcess(
        @Setting(byDefault = "[]", label = "WORD", itemsHaveCommas = true)
        List<String> entrypoint,

        @Setting(byDefault = "\"\"", label = "USER[:GROUP]") String runAs,

        @Setting(byDefault = "\"\"", option = "--workdir", label = "PATH")
        String workingDirectory,

        @Setting(byDefault = "0", option = "--shm-size", format = ValueFormat.CAPACITY)
        long sharedMemoryBytes,

        @Setting(byDefault = "[]", option = "--ulimit", label = "NAME=SOFT[:HARD]")
        List<String> ulimits,

        @Setting(byDefault = "false") boolean init,
        @Setting(byDefault = "false") boolean readOnlyRoot,

        @Setting(byDefault = "[]", label = "PATH[:OPTIONS]", itemsHaveCommas = true)
        List<String> tmpfs,

        @Setting(byDefault = "\"\"", label = "NAME") String hostname,

        @Setting(byDefault = "\"\"", label = "SIGNAL") String stopSignal,

        @Setting(byDefault = "false") boolean openStdin,

        @SinceLevel(3) @Setting(byDefault = "[]", option = "--add-host", label = "NAME=ADDRESS")
        List<String> extraHosts,

        @SinceLevel(3) @Setting(byDefault = "[]", option = "--group-add", label = "GROUP")
        List<String> extraGroups)
        implements ContainerProcessBuilder.With {

    /** Everything as the image says. */
    public static final ContainerProcess DEFAULT = new ContainerProcess(
            List.of(), "", "", 0, List.of(), false, false, List.of(), "", "", false, List.of(), List.of());

    /** The address in {@link #extraHosts} at which a container reaches its worker. */
    private static final String HOST_GATEWAY = "host-gateway";

    private static final int MAX_WORDS = 64;
    private static final int MAX_TMPFS_MOUNTS = 32;
    private static final String TMPFS_OPTION =
            "rw|ro|exec|noexec|nosuid|nodev|noatime|(size|nr_inodes)=[0-9]{1,15}[kKmMgG]?|(mode|uid|gid)=[0-9]{1,5}";
    private static final String SIGNAL =
            "(SIG)?(HUP|INT|QUIT|ABRT|KILL|USR1|USR2|TERM|WINCH|PWR|RTMIN\\+[0-9]{1,2})|[1-9]|[1-5][0-9]";

    public ContainerProcess {
        entrypoint = List.copyOf(entrypoint);
        FieldChecks.maxCount("entrypoint", entrypoint.size(), MAX_WORDS);
        FieldChecks.require(
                entrypoint.stream().allMatch(InstanceSpec::isText),
                "entrypoint",
                "must have arguments of at most 4096 characters, without NUL.");
        FieldChecks.that(
                runAs.matches("([\\w.-]{1,64}(:[\\w.-]{1,64})?)?"),
                "runAs",
                "a user such as www-data or 1000:1000",
                runAs);
        // A working directory in /proc lets a container escape from older versions of runc (CVE-2024-21626).
        FieldChecks.that(
                workingDirectory.matches("(/[ -~]{0,254})?") && !workingDirectory.contains("/proc/"),
                "workingDirectory",
                "an absolute path outside /proc",
                workingDirectory);
        FieldChecks.range("sharedMemoryBytes", sharedMemoryBytes, 0, 1L << 40);
        ulimits = List.copyOf(ulimits);
        for (String limit : ulimits) {
            FieldChecks.that(
                    limit.matches("(nofile|nproc|memlock|stack)=(-1|[0-9]{1,18})(:(-1|[0-9]{1,18}))?"),
                    "ulimits",
                    "limits on nofile, nproc, memlock or stack, such as nofile=1024:4096",
                    limit);
        }
        FieldChecks.require(
                ulimits.stream().map(limit -> limit.split("=", 2)[0]).distinct().count() == ulimits.size(),
                "ulimits",
                "cannot name a limit twice.");
        tmpfs = List.copyOf(tmpfs);
        FieldChecks.maxCount("tmpfs", tmpfs.size(), MAX_TMPFS_MOUNTS);
        tmpfs.forEach(mount -> FieldChecks.that(
                isTmpfsMount(mount), "tmpfs", "directories such as /tmp or /run:size=64m,mode=1777", mount));
        FieldChecks.that(
                hostname.matches("([A-Za-z0-9][\\w.-]{0,63})?"),
                "hostname",
                "a host name of up to 64 characters",
                hostname);
        FieldChecks.that(
                stopSignal.isEmpty() || stopSignal.matches(SIGNAL),
                "stopSignal",
                "a signal such as SIGINT",
                stopSignal);
        extraHosts = List.copyOf(extraHosts);
        FieldChecks.maxCount("extraHosts", extraHosts.size(), MAX_WORDS);
        extraHosts.forEach(entry -> FieldChecks.that(
                isHostEntry(entry), "extraHosts", "names with addresses, such as printer=192.0.2.7", entry));
        extraGroups = List.copyOf(extraGroups);
        FieldChecks.maxCount("extraGroups", extraGroups.size(), MAX_WORDS);
        extraGroups.forEach(group ->
                FieldChecks.that(group.matches("[\\w.-]{1,64}"), "extraGroups", "groups such as video or 44", group));
    }

    private static boolean isHostEntry(String entry) {
        String[] parts = entry.split("=", 2);
        return parts.length == 2
                && parts[0].matches("\\w[\\w.-]{0,252}")
                && (parts[1].equals(HOST_GATEWAY) || HostLiterals.isAddress(parts[1]));
    }

    private static boolean isTmpfsMount(String mount) {
        String[] parts = mount.split(":", 2);
        return VolumeMount.isInContainer(parts[0])
                && (parts.length == 1
                        || Stream.of(parts[1].split(",", -1)).allMatch(option -> option.matches(TMPFS_OPTION)));
    }

    /** Refuses the first field that is set, for something that is no container. */
    public void requireDefault(String reason) {
        FieldChecks.require(entrypoint.isEmpty(), "entrypoint", reason);
        FieldChecks.require(runAs.isEmpty(), "runAs", reason);
        FieldChecks.require(workingDirectory.isEmpty(), "workingDirectory", reason);
        FieldChecks.require(sharedMemoryBytes == 0, "sharedMemoryBytes", reason);
        FieldChecks.require(ulimits.isEmpty(), "ulimits", reason);
        FieldChecks.require(!init, "init", reason);
        FieldChecks.require(!readOnlyRoot, "readOnlyRoot", reason);
        FieldChecks.require(tmpfs.isEmpty(), "tmpfs", reason);
        FieldChecks.require(hostname.isEmpty(), "hostname", reason);
        FieldChecks.require(stopSignal.isEmpty(), "stopSignal", reason);
        FieldChecks.require(!openStdin, "openStdin", reason);
        FieldChecks.require(extraHosts.isEmpty(), "extraHosts", reason);
        FieldChecks.require(extraGroups.isEmpty(), "extraGroups", reason);
    }

    /** Returns the extra hosts on a worker. Those that stand for it are left out if it has only a name. */
    public List<String> extraHostsOn(Optional<String> workerAddress) {
        return extraHosts.stream()
                .flatMap(entry -> entry.endsWith("=" + HOST_GATEWAY)
                        ? workerAddress.map(entry.substring(0, entry.indexOf('=') + 1)::concat).stream()
                        : Stream.of(entry))
                .toList();
    }
}
