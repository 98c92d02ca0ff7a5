package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import java.util.List;

/**
 * The virtual hardware of a virtual machine, apart from its size and its disks.
 *
 * @param cpuModel one of {@link #PORTABLE_CPU_MODELS}, or {@link #HOST_CPU}
 * @param bridges Linux bridges of the worker; the guest has an additional network interface on each
 */
public record MachineSettings(Firmware firmware, String cpuModel, List<String> bridges) {

    /**
     * The microarchitecture levels of the x86-64 psABI, each a superset of the one before. A guest with such a model
     * runs on every worker that reaches the level.
     */
    public static final List<String> PORTABLE_CPU_MODELS =
            List.of("x86-64-v1", "x86-64-v2", "x86-64-v2-aes", "x86-64-v3", "x86-64-v4");

    /** Passes the worker's own processor through, so it migrates only to an identical one. */
    public static final String HOST_CPU = "host";

    private static final int MAX_BRIDGES = 8;

    /** The firmware that a virtual machine boots with. */
    public enum Firmware {
        BIOS,
        UEFI
    }

    public MachineSettings {
        FieldChecks.that(
                cpuModel.equals(HOST_CPU) || PORTABLE_CPU_MODELS.contains(cpuModel),
                "cpuModel",
                "host or one of " + String.join(", ", PORTABLE_CPU_MODELS),
                cpuModel);
        bridges = bridges.stream().distinct().toList();
        FieldChecks.maxCount("bridges", bridges.size(), MAX_BRIDGES);
        bridges.forEach(
                name -> FieldChecks.that(isBridgeName(name), "bridges", "names of Linux bridges, such as vmbr0", name));
    }

    /** Returns whether guests may join a bridge. Those of private networks are excluded. */
    public static boolean isBridgeName(String name) {
        return name.matches("(?!cvy-|podman|docker)[A-Za-z0-9][A-Za-z0-9_.-]{0,14}");
    }

    /** Returns whether a worker whose best portable model is {@code offered} can run a model. */
    public static boolean supports(String offered, String model) {
        return PORTABLE_CPU_MODELS.indexOf(offered) >= PORTABLE_CPU_MODELS.indexOf(model);
    }
}
