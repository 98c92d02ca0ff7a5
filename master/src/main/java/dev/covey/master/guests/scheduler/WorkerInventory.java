package dev.covey.master.guests.scheduler;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the workers and their allocations from the store for the scheduler. */
public final class WorkerInventory {

    private static final CandidateNode.NodeCapacity NONE = new CandidateNode.NodeCapacity(0, 0, 0, false, false);

    private final Resources resources;
    private final Predicate<String> silent;
    private final Map<String, CandidateNode> hosts = new LinkedHashMap<>();

    /**
     * Reads all workers from the store.
     *
     * @param silent whether a node is unreachable, regardless of its stored state
     */
    public WorkerInventory(Resources resources, Predicate<String> silent) {
        this(resources, silent, Set.of());
    }

    /** Reads all workers as they would be without one instance, to check a change to it. */
    public static WorkerInventory without(Resources resources, String instance) {
        return without(resources, Set.of(instance));
    }

    /** The same for instances that move together. */
    public static WorkerInventory without(Resources resources, Set<String> instances) {
        return new WorkerInventory(resources, _ -> false, instances);
    }

    private WorkerInventory(Resources resources, Predicate<String> silent, Set<String> ignored) {
        this.resources = resources;
        this.silent = silent;
        for (Resource<NodeSpec, NodeStatus> node : resources.list(CoreKinds.NODE)) {
            if (node.spec().worker()) {
                hosts.put(node.id(), host(node));
            }
        }
        // The instances' own ports are allocated with their other requirements.
        ClaimRegistry.of(resources)
                .all()
                .filter(claim -> !claim.use().isInstance())
                .forEach(this::occupy);
        resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> !ignored.contains(instance.id()))
                .forEach(this::take);
        // The trash gives its space up when the disk needs it.
        resources.list(GuestKinds.VOLUME).stream()
                .filter(volume -> !volume.spec().inTrash())
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> !LostServers.hadDiskOf(resources, volume))
                .forEach(this::take);
    }

    /** Returns a scheduler that starts from the current allocations. */
    public Scheduler scheduler() {
        return new Scheduler(hosts.values());
    }

    /** Whether a worker is ready and accepts instances, room permitting. */
    public boolean isOpen(String worker) {
        CandidateNode candidateNode = hosts.get(worker);
        return candidateNode != null && candidateNode.closed().isEmpty();
    }

    /** Returns the unallocated space in a worker's default pool, in bytes. */
    public long freeDiskBytes(String worker) {
        return host(worker).map(CandidateNode::freeDiskBytes).orElse(0L);
    }

    /** Returns an instance's requirements while its volumes stay where they are. */
    public ResourceRequirements need(WorkerInstanceSpec instance) {
        return need(instance, _ -> true);
    }

    /** The same, given the workers on which the other users of its volumes allow them to be. */
    public ResourceRequirements need(WorkerInstanceSpec instance, Predicate<String> allowed) {
        return need(
                instance,
                (volume, node) -> volume.isUsableOn(node) && allowed.test(node),
                volume -> volume.location().node().isEmpty());
    }

    /** Returns an instance's requirements after its worker was lost and fenced. */
    public ResourceRequirements needAfterLoss(WorkerInstanceSpec instance) {
        return need(instance, (volume, node) -> volume.canFailOverTo(resources.view(), node), _ -> false);
    }

    /**
     * Returns what the target of a migration must offer to each of some instances. A shared volume counts once.
     *
     * @param besideReplicas whether it is the worker of the volumes' replicas, which have their room already
     */
    public List<ResourceRequirements> needsToMigrate(List<WorkerInstanceSpec> instances, boolean besideReplicas) {
        Set<String> counted = new HashSet<>();
        return instances.stream()
                .map(each -> need(each, PlacedVolume::hasPoolOn, volume -> !besideReplicas && counted.add(volume.id())))
                .toList();
    }

    /** Returns what a worker must offer to instances whose volumes with these ids come from a backup. */
    public List<ResourceRequirements> needsToRestore(List<WorkerInstanceSpec> instances, Set<String> lost) {
        Set<String> uncounted = new HashSet<>(lost);
        return instances.stream()
                .map(each -> need(
                        each,
                        (volume, node) -> lost.contains(volume.id())
                                || volume.isUsableOn(node)
                                || ((volume.isShared() || !volume.location().provisioned()) && volume.hasPoolOn(node)),
                        volume -> uncounted.remove(volume.id())))
                .toList();
    }

    /** Returns what the target of a migration must offer, including room for the volumes. */
    public ResourceRequirements needToMigrate(WorkerInstanceSpec instance) {
        return need(instance, PlacedVolume::hasPoolOn, _ -> true);
    }

    private ResourceRequirements need(
            WorkerInstanceSpec instance, BiPredicate<PlacedVolume, String> usable, Predicate<PlacedVolume> needsRoom) {
        FlavorSpec size = InstanceShape.size(resources, instance);
        List<PlacedVolume> volumes = PlacedVolume.attachedTo(resources, instance);
        long root = instance.options().rootVolume().isPresent() ? 0 : size.diskBytes();
        long disk = root
                + volumes.stream().filter(needsRoom).mapToLong(this::reserved).sum();
        return ResourceRequirements.of(
                instance,
                size,
                disk,
                new HostRequirements(
                        InstanceShape.isMachine(resources, instance),
                        instance.options().machine(),
                        node -> volumes.stream().allMatch(volume -> usable.test(volume, node))));
    }

    /** Workers report the size of the default pool only. */
    private long reserved(PlacedVolume volume) {
        return volume.pool().isEmpty() ? volume.reservedBytes(resources.view()) : 0;
    }

    private Optional<CandidateNode> host(String id) {
        return Optional.ofNullable(hosts.get(id));
    }

    private void take(PlacedVolume volume) {
        Stream.concat(Stream.of(volume.location().node()), volume.replicaNode().stream())
                .flatMap(node -> host(node).stream())
                .forEach(host -> host.allocateDisk(reserved(volume)));
    }

    private void occupy(Claim claim) {
        if (claim.item() instanceof ClaimedItem.Port port && !claim.use().sharesWith(ClaimUse.INSTANCE)) {
            host(claim.node()).ifPresent(host -> host.occupy(port));
        }
    }

    private void take(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        instance.status()
                .flatMap(status -> host(status.node()))
                .ifPresent(host -> host.allocate(need(instance.spec())));
        InstanceMigration.active(resources.view(), instance.id())
                .flatMap(migration -> host(migration.standby()))
                .ifPresent(host -> host.allocate(needToMigrate(instance.spec())));
    }

    private CandidateNode host(Resource<NodeSpec, NodeStatus> node) {
        ObservedNode observed = ObservedNode.of(resources.view(), node.id());
        CandidateNode.NodeCapacity capacity = observed.capacity()
                .map(c -> new CandidateNode.NodeCapacity(
                        c.cpuMillis(),
                        c.memoryBytes(),
                        c.diskBytes(),
                        c.watchdog(),
                        !c.tunnelKey().isEmpty(),
                        c.containers(),
                        c.machines()))
                .orElse(NONE);
        CandidateNode candidateNode =
                new CandidateNode(node.id(), node.spec().zone(), closed(node, observed), capacity);

        observed.degradation().ifPresent(_ -> candidateNode.markDegraded());
        return candidateNode;
    }

    private Optional<String> closed(Resource<NodeSpec, NodeStatus> node, ObservedNode observed) {
        if (!node.spec().serves(NodePurpose.INSTANCES)) {
            return Optional.of("without the purpose instances");
        }
        if (node.status().filter(s -> s.state() == NodeStatus.State.READY).isEmpty() || silent.test(node.id())) {
            return Optional.of("not ready");
        }
        if (node.spec().availability() != NodeSpec.Availability.ACTIVE) {
            return Optional.of("drained or in maintenance");
        }
        return observed.capacity()
                        .filter(c -> c.containers() || c.machines().isPresent())
                        .isPresent()
                ? Optional.empty()
                : Optional.of(
                        "without a working Podman, Docker or QEMU (install one with 'covey node prepare NODE', or run 'covey doctor' there)");
    }

    /** Refuses a change that the instance's worker cannot honour. */
    public static void requireRoom(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> old, WorkerInstanceSpec next) {
        old.status().map(InstanceStatus::node).filter(node -> !node.isEmpty()).ifPresent(node -> {
            WorkerInventory workers = without(resources, old.id());
            workers.scheduler()
                    .whyNotChanged(node, workers.need(old.spec()), workers.need(next))
                    .ifPresent(why -> {
                        throw CommandPreconditions.conflict(
                                "no_room",
                                "The change does not fit: the instance is on a worker %s. Choose another value, or migrate the instance first."
                                        .formatted(why));
                    });
        });
    }
}
