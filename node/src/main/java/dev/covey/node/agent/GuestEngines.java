package dev.covey.node.agent;

import dev.covey.agent.guests.docker.DockerEngine;
import dev.covey.agent.guests.instances.DiskBallast;
import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.network.wireguard.WireGuardDriver;
import dev.covey.agent.guests.qemu.MachineSnapshots;
import dev.covey.agent.guests.qemu.QemuEngine;
import dev.covey.agent.guests.qemu.QemuHost;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;

/** Creates the engines and the storage of a worker's instances. Nothing runs until they are used. */
public record GuestEngines(
        HostsFiles names,
        LogArchive logs,
        VolumeStore volumes,
        DockerEngine.Storage storage,
        DockerEngine docker,
        QemuEngine qemu) {

    public static GuestEngines of(
            DataDirectory directory, NodeFile node, HostState host, Clock clock, IdGenerator ids, TaskRunner tasks) {
        String id = node.nodeId();
        HostPrograms programs = host.programs();
        HostsFiles names = new HostsFiles(id, directory.agent().resolve("names"));
        LogArchive logs = new LogArchive(directory.agent().resolve("instance-logs"), clock);
        VolumeStore volumes = new VolumeStore(id, directory.guests().resolve("volumes"), programs, ids);
        var storage = new DockerEngine.Storage(
                directory.guests().resolve("containers"), volumes, new VolumeMounts(volumes, programs, tasks));
        DockerEngine docker = new DockerEngine(
                id,
                directory.ready().resolveSibling("podman.sock"),
                names,
                logs,
                storage,
                System.getenv(),
                host,
                clock);
        QemuEngine qemu =
                new QemuEngine(new QemuHost(id, directory.guests(), host, volumes, names, logs, tasks, clock));
        volumes.register(new MachineSnapshots(qemu));
        volumes.register(storage.mounts());
        return new GuestEngines(names, logs, volumes, storage, docker, qemu);
    }

    /** Returns the space that a node with containers keeps for an emergency. */
    public static DiskBallast ballast(DataDirectory directory) {
        return new DiskBallast(directory.agent().resolve("ballast"), HostPrograms.system());
    }

    /** Creates the driver of the tunnels between workers. */
    public static WireGuardDriver tunnels(DataDirectory directory, NodeFile node, HostState host, IdGenerator ids)
            throws IOException {
        return new WireGuardDriver(
                node.nodeId(),
                directory.agent().resolve("tunnel.key"),
                NodePorts.tunnels(node.ports()),
                host,
                ids::secret);
    }
}
