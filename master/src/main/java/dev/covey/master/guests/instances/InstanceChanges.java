package dev.covey.master.guests.instances;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.model.ValueFormat;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.MachineSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of an instance that can be given at creation and changed later. Absent ones keep their value.
 *
 * @param image Its image. For a virtual machine, "" ejects an ISO or releases the image it came from.
 * @param flavor Its size. The next three fields override parts of it.
 * @param cpuMillis Processor limit in thousandths of a core.
 * @param memoryBytes Memory limit.
 * @param diskBytes The size of a virtual machine's root disk, or what a container may write.
 * @param running Whether it should run.
 * @param command What a container runs; empty for its image's command.
 * @param environment Variables of a container; null removes one.
 * @param secrets Names of secrets by the variable or the absolute file path that holds them in a container; null
 *     removes one.
 * @param ports TCP ports to publish on its worker.
 * @param instanceClass What happens to it when its worker is lost.
 * @param backendNetwork The network that it is in; empty for none.
 * @param keypair Keypair that can log in; empty for none.
 * @param sshKey A public key that can log in, as a line of authorized_keys; empty for none.
 * @param userData A script that runs first if it begins with #!, else for cloud-init.
 * @param capabilities Linux capabilities that a container keeps beyond the default.
 * @param maxProcesses Limit on the processes and threads of a container.
 * @param restartPolicy Default: always for containers, onFailure for virtual machines.
 * @param shutdownSeconds How long it may take to shut down; 0: 10 for containers, 60 for virtual machines.
 * @param bootOrder It starts after those on its worker with a lower number; 0: it waits for none.
 * @param bootDelaySeconds How long those with a higher boot order wait after its start.
 * @param firmware How a virtual machine boots.
 * @param cpuModel Processor of a virtual machine. Default: the best that all workers have.
 * @param bridges Linux bridges of the worker; a virtual machine gets a network card in each.
 */
public record InstanceChanges(
        @RequestOption(
                label = "IMAGE",
                required = true,
                description = "Image to run; a disk image or an ISO makes a virtual machine. An update replaces a"
                        + " container's own disk, or a virtual machine's ISO ('' for none).")
        Optional<String> image,

        @RequestOption(label = "FLAVOR", description = "Named size. --cpu, --memory and --disk override parts of it.")
        Optional<String> flavor,

        @RequestOption(
                name = "--cpu",
                format = ValueFormat.CORES,
                description = "Number of processors, such as 2; for a container also 0.5. Defaults to 1.")
        Optional<Integer> cpuMillis,

        @RequestOption(
                name = "--memory",
                format = ValueFormat.CAPACITY,
                help = "Defaults to 1G for a virtual machine, else 512M.")
        Optional<Long> memoryBytes,

        @RequestOption(name = "--disk", format = ValueFormat.CAPACITY, help = "A root disk defaults to 10G.")
        Optional<Long> diskBytes,

        Optional<Boolean> running,
        Optional<List<String>> command,
        Map<String, Optional<String>> environment,
        Map<String, Optional<String>> secrets,
        Optional<List<PortMappingRequest>> ports,

        @RequestOption(
                name = "--class",
                label = "keep|replica|singleton",
                help = "keep (default): it waits for the worker, with its disk. replica: a replacement starts"
                        + " elsewhere. singleton: a replacement starts once the old one is certain to have"
                        + " stopped.")
        @JsonProperty("class")
        Optional<InstanceClass> instanceClass,

        @RequestOption(name = "--network", label = "NETWORK")
        Optional<String> backendNetwork,

        @RequestOption(label = "KEYPAIR") Optional<String> keypair,
        Optional<String> sshKey,
        @RequestOption(format = ValueFormat.FILE) Optional<String> userData,

        @RequestOption(
                name = "--cap-add",
                label = "CAPABILITY",
                help = "MKNOD, NET_RAW, or NEW_PRIVILEGES for sudo; '' for none.")
        Optional<List<String>> capabilities,

        @RequestOption(help = "Defaults to 2048.") @IntRange(min = 1, max = ContainerPrivileges.HIGHEST_PROCESS_LIMIT)
        Optional<Integer> maxProcesses,

        @RequestOption(
                label = "always|on-failure|never",
                description = "When it starts again after it exits. Defaults to always for containers and"
                        + " on-failure for virtual machines.")
        Optional<InstanceOptions.RestartPolicy> restartPolicy,

        @RequestOption(
                name = "--shutdown-timeout",
                format = ValueFormat.SECONDS,
                description =
                        "Time to shut down before it is killed. Defaults to 60s for a virtual machine," + " else 10s.")
        @IntRange(min = 0, max = InstanceOptions.MAX_SECONDS)
        Optional<Integer> shutdownSeconds,

        @RequestOption @IntRange(min = 0, max = InstanceOptions.MAX_BOOT_ORDER)
        Optional<Integer> bootOrder,

        @RequestOption(name = "--boot-delay", format = ValueFormat.SECONDS)
        @IntRange(min = 0, max = InstanceOptions.MAX_SECONDS)
        Optional<Integer> bootDelaySeconds,

        @RequestOption(label = "bios|uefi", help = "Defaults to bios.")
        Optional<MachineSettings.Firmware> firmware,

        @RequestOption(label = "MODEL", help = "Use x86-64-v1 to x86-64-v4, or host.")
        Optional<String> cpuModel,

        @RequestOption(name = "--bridge", label = "BRIDGE", help = "Replaces all; '' for none.")
        Optional<List<String>> bridges) {

    /**
     * The port mapping in a request.
     *
     * @param outside The worker's port.
     * @param inside The instance's port.
     */
    public record PortMappingRequest(
            @IntRange(min = 1, max = 65535) int outside,
            @IntRange(min = 1, max = 65535) int inside) {}

    /** Omits the environment and the user data. */
    @Override
    public String toString() {
        return "InstanceChanges[redacted]";
    }
}
