package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import java.util.List;

/**
 * How a container's process starts, where that differs from its image.
 *
 * @param entrypoint The program that gets the command as its arguments; empty for the image's.
 * @param runAs The user of a container's process, such as www-data or 1000:1000; empty for the image's.
 * @param workingDirectory The directory in which a container's process starts; empty for the image's.
 * @param sharedMemoryBytes The size of a container's /dev/shm, which counts as its memory; 0 for 64 MiB.
 * @param ulimits Limits on nofile, nproc, memlock or stack, such as nofile=1024:4096. -1 stands for no limit.
 */
public record ContainerProcess(
        @Setting(byDefault = "[]", label = "WORD", itemsHaveCommas = true)
        List<String> entrypoint,

        @Setting(byDefault = "\"\"", label = "USER[:GROUP]") String runAs,

        @Setting(byDefault = "\"\"", option = "--workdir", label = "PATH")
        String workingDirectory,

        @Setting(byDefault = "0", option = "--shm-size", format = ValueFormat.CAPACITY)
        long sharedMemoryBytes,

        @Setting(byDefault = "[]", option = "--ulimit", label = "NAME=SOFT[:HARD]")
        List<String> ulimits) {

    /** Everything as the image says. */
    public static final ContainerProcess DEFAULT = new ContainerProcess(List.of(), "", "", 0, List.of());

    private static final int MAX_WORDS = 64;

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
    }

    /** Refuses the first field that is set, for something that is no container. */
    public void requireDefault(String reason) {
        FieldChecks.require(entrypoint.isEmpty(), "entrypoint", reason);
        FieldChecks.require(runAs.isEmpty(), "runAs", reason);
        FieldChecks.require(workingDirectory.isEmpty(), "workingDirectory", reason);
        FieldChecks.require(sharedMemoryBytes == 0, "sharedMemoryBytes", reason);
        FieldChecks.require(ulimits.isEmpty(), "ulimits", reason);
    }
}
