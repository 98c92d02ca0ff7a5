package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;

/**
 * What the virtual machines of one worker share.
 *
 * @param node the worker's id
 * @param directory holds one folder for each machine, and the ISOs
 * @param names the hosts files of private networks
 */
public record QemuHost(
        String node,
        Path directory,
        HostState state,
        VolumeStore volumes,
        HostsFiles names,
        LogArchive logs,
        TaskRunner tasks,
        Clock clock) {

    HostPrograms programs() {
        return state.programs();
    }

    Path machines() {
        return directory.resolve("machines");
    }

    Path isos() {
        return directory.resolve("isos");
    }
}
