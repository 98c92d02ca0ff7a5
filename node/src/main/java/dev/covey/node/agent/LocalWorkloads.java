package dev.covey.node.agent;

import dev.covey.agent.guests.instances.DiskPressureGuard;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateLog;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.vpn.xray.CoreLoad;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Shows and stops what runs on this machine, from another process than the agent and without a master. Blocks. */
public final class LocalWorkloads implements AutoCloseable {
    private static final String BY_HAND = "An administrator has blocked it on its worker.";

    private final DataDirectory directory;
    private final TaskRunner tasks = new TaskRunner("local-workloads");
    private final DesiredState desired = new DesiredState();
    private final GuestEngines engines;

    /** One instance. Only a container has {@code diskBytes} and {@code files}, which leave out its volumes. */
    public record InstanceUsage(
            String name, String state, long memoryBytes, int threads, Optional<Long> diskBytes, Optional<Long> files) {}

    /** Reads the node's assignments. */
    public LocalWorkloads(DataDirectory directory, NodeFile node) throws IOException {
        this.directory = directory;
        HostState host = HostState.unwatched(HostPrograms.system(), tasks, Clock.system());
        this.engines = GuestEngines.of(directory, node, host, Clock.system(), IdGenerator.secure(), tasks);
        // Opening the agent's own file could truncate it, and the disk may be too full for a copy.
        Path scratch = Files.createTempDirectory(Path.of("/dev/shm"), "covey-");
        try {
            new DesiredStateLog(Files.copy(directory.desiredState(), scratch.resolve("copy")), desired).close();
        } finally {
            DurableFiles.deleteTree(scratch);
        }
    }

    private List<InstanceItem> assigned() {
        return desired.withPrefix(InstanceReconciler.PREFIX).items().values().stream()
                .map(Item::getInstance)
                .sorted(Comparator.comparing(InstanceItem::getName))
                .toList();
    }

    /** Returns what each instance uses, by name. */
    public List<InstanceUsage> instances() throws InstanceException {
        Map<String, InstanceEngine.Container> present =
                new HashMap<>(engines.qemu().containers());
        Map<String, DiskPressureGuard.Amount> disks = new HashMap<>();
        if (!assigned().stream().allMatch(InstanceItem::hasMachine)) {
            present.putAll(engines.docker().containers());
            disks.putAll(engines.docker().usage().measure(_ -> true));
        }
        ControlGroups groups = new ControlGroups(Path.of("/sys/fs/cgroup"));
        Set<String> blocked = directory.blocks().all().keySet();
        List<InstanceUsage> all = new ArrayList<>();
        for (InstanceItem one : assigned()) {
            Optional<String> group = Optional.ofNullable(present.get(one.getId()))
                    .filter(InstanceEngine.Container::running)
                    .map(InstanceEngine.Container::id);
            Optional<DiskPressureGuard.Amount> disk = Optional.ofNullable(disks.get(one.getId()));
            String idle = blocked.contains(InstanceReconciler.PREFIX + one.getId()) ? "Blocked" : "Stopped";
            all.add(new InstanceUsage(
                    one.getName(),
                    group.isPresent() ? "Running" : idle,
                    group.flatMap(groups::read)
                            .map(ControlGroups.Usage::memoryBytes)
                            .orElse(0L),
                    group.map(id -> groups.threads(id).size()).orElse(0),
                    disk.map(DiskPressureGuard.Amount::bytes),
                    disk.map(DiskPressureGuard.Amount::inodes)));
        }
        return all;
    }

    /** Returns who holds the VPN core's connections; empty if no core answers. */
    public Optional<CoreLoad> connections() {
        return CoreLoad.read(directory.vpnCore());
    }

    /** Returns the key of an instance's assignment, and throws unless this node has it. */
    public String instanceKey(String name) {
        return InstanceReconciler.PREFIX
                + assigned().stream()
                        .filter(one -> one.getName().equals(name) || one.getId().equals(name))
                        .findFirst()
                        .orElseThrow(LocalWorkloads::missing)
                        .getId();
    }

    /** Returns the key of a VPN user's assignment. */
    public static String userKey(long number) {
        return AccountNumbers.ITEM_PREFIX + number;
    }

    private static ProblemException missing() {
        return new ProblemException(
                new Problem.Conflict("not_on_node", "This node does not run that. See 'covey node top'."));
    }

    /** Blocks an assignment. It kills a container itself; the agent stops everything else. */
    public void block(String key) throws InstanceException, IOException {
        Item item = desired.get(key).orElseThrow(LocalWorkloads::missing);
        try {
            if (item.hasInstance() && !item.getInstance().hasMachine()) {
                engines.docker().usage().kill(item.getInstance().getId());
            }
        } finally {
            GuestEngines.ballast(directory).releaseAll();
            directory.blocks().add(key, BY_HAND);
        }
    }

    /** Lifts a block, if there is one. */
    public void unblock(String key) throws IOException {
        GuestEngines.ballast(directory).releaseAll();
        directory.blocks().remove(key);
    }

    @Override
    public void close() {
        tasks.close();
    }
}
