package dev.covey.master.guests.instances;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.http.IntRange;
import dev.covey.model.ContainerPrivileges;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceOptions;
import dev.covey.model.MachineSettings;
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
        Optional<String> image,
        Optional<String> flavor,
        Optional<Integer> cpuMillis,
        Optional<Long> memoryBytes,
        Optional<Long> diskBytes,
        Optional<Boolean> running,
        Optional<List<String>> command,
        Map<String, Optional<String>> environment,
        Optional<List<PortMappingRequest>> ports,
        @JsonProperty("class") Optional<InstanceClass> instanceClass,
        Optional<String> backendNetwork,
        Optional<String> keypair,
        Optional<String> sshKey,
        Optional<String> userData,
        Optional<List<String>> capabilities,

        @IntRange(min = 1, max = ContainerPrivileges.HIGHEST_PROCESS_LIMIT)
        Optional<Integer> maxProcesses,

        Optional<InstanceOptions.RestartPolicy> restartPolicy,

        @IntRange(min = 0, max = InstanceOptions.MAX_SECONDS)
        Optional<Integer> shutdownSeconds,

        @IntRange(min = 0, max = InstanceOptions.MAX_BOOT_ORDER)
        Optional<Integer> bootOrder,

        @IntRange(min = 0, max = InstanceOptions.MAX_SECONDS)
        Optional<Integer> bootDelaySeconds,

        Optional<MachineSettings.Firmware> firmware,
        Optional<String> cpuModel,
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
