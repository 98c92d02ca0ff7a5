package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.ResourceKeeper;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the processors, memory and volume sizes of running containers, and keeps their limits. Thread-safe. */
final class RunningSizes {
    private static final Logger LOG = LoggerFactory.getLogger(RunningSizes.class);
    static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    private final DockerConnection access;
    private final DockerEngine.Storage storage;
    private final HostState host;
    private final MemoryPool pool;
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    /**
     * A container since its last start.
     *
     * @param sizes an assignment with the sizes that it has now
     */
    private record Running(String container, ControlGroups groups, ResourceKeeper keeper, InstanceItem sizes) {}

    RunningSizes(DockerConnection access, DockerEngine.Storage storage, HostState host, MemoryPool pool) {
        this.pool = pool;
        this.access = access;
        this.storage = storage;
        this.host = host;
    }

    /** Forgets a container that has stopped, because its next start has the sizes that it was created with. */
    void forget(String instance) {
        Optional.ofNullable(running.remove(instance))
                .ifPresent(old -> old.keeper().release());
    }

    /** Applies what it can of the assigned sizes, and returns the names of those that need a restart. */
    List<String> update(InstanceItem created, InstanceItem assigned) throws InstanceException {
        Running now = running.get(assigned.getId());
        if (now == null) {
            now = adopt(created);
            running.put(assigned.getId(), now);
        }
        pool.watch(now.container(), assigned);
        InstanceItem current = now.sizes();
        // Less memory could make the kernel kill it.
        InstanceItem wanted = current.toBuilder()
                .setCpuMillis(assigned.getCpuMillis())
                .setMemoryBytes(
                        CgroupLimits.isLower(assigned.getMemoryBytes(), current.getMemoryBytes())
                                ? current.getMemoryBytes()
                                : assigned.getMemoryBytes())
                .build();
        InstanceItem.Builder next = (wanted.equals(current) || limit(now, wanted) ? wanted : current).toBuilder();
        next.clearVolumes();
        for (VolumeItem mounted : current.getVolumesList()) {
            next.addVolumes(grown(mounted, assigned));
        }
        running.put(assigned.getId(), new Running(now.container(), now.groups(), now.keeper(), next.build()));
        List<String> pending = new ArrayList<>();
        if (next.getCpuMillis() != assigned.getCpuMillis()) {
            pending.add("cpu");
        }
        if (next.getMemoryBytes() != assigned.getMemoryBytes()) {
            pending.add("memory");
        }
        return pending;
    }

    /** An earlier agent may have given it more memory than it was created with. */
    private Running adopt(InstanceItem created) throws InstanceException {
        String container = access.call(
                "to inspect the container",
                docker -> docker.inspect(created.getId()).required("Id").asString());
        ControlGroups groups = new ControlGroups(CGROUPS);
        long memory = groups.limits(container)
                .map(ControlGroups.Limits::memoryBytes)
                .filter(actual -> actual != 0 && CgroupLimits.isLower(created.getMemoryBytes(), actual))
                .orElse(created.getMemoryBytes());
        Running adopted = new Running(
                container,
                groups,
                host.keeper(),
                created.toBuilder().setMemoryBytes(memory).build());
        adopted.keeper().watch(limits(adopted, adopted.sizes()));
        return adopted;
    }

    private CgroupLimits limits(Running one, InstanceItem sizes) {
        return new CgroupLimits(
                one.groups(),
                host.programs(),
                sizes.getName(),
                one.container(),
                sizes.getCpuMillis(),
                sizes.getMemoryBytes(),
                ContainerLimits.processes(sizes));
    }

    private boolean limit(Running one, InstanceItem sizes) {
        try {
            one.keeper().apply(limits(one, sizes));
            return true;
        } catch (IOException e) {
            LOG.debug("cannot change the limits of instance {} while it runs", sizes.getName(), e);
            return false;
        }
    }

    /** Grows a mounted volume's file system once the volume has its new size. */
    private VolumeItem grown(VolumeItem mounted, InstanceItem instance) throws InstanceException {
        Optional<VolumeItem> larger = instance.getVolumesList().stream()
                .filter(volume -> volume.getId().equals(mounted.getId())
                        && volume.getSize() > mounted.getSize()
                        && storage.volumes().isReady(volume)
                        && !storage.volumes().isBusy(volume))
                .findFirst();
        try {
            storage.mounts().whileMounted(larger.stream().toList(), () -> {});
        } catch (IOException e) {
            throw new InstanceException(e);
        }
        return larger.orElse(mounted);
    }
}
