package dev.covey.master.guests.migration;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.scheduler.CandidateNode;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.guests.volumes.VolumeChecks;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.runtime.resource.Resources;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides from the store alone whether an instance can migrate with those that share its volumes, and where to. */
record MigrationChecks(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance, SharingGroup group) {
    MigrationChecks(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        this(resources, instance, SharingGroup.of(resources, instance));
    }

    /**
     * Returns the id of the target, or throws a conflict with the reason why there is none.
     *
     * @param requested id or name of a worker; empty to let the scheduler choose
     */
    String target(String requested) {
        String source = requireMovable();
        for (var member : group.members()) {
            if (!member.spec().options().hostFolders().isEmpty()) {
                throw CommandPreconditions.conflict(
                        "host_folder",
                        "Instance '%s' mounts a folder of its worker, so it stays there.".formatted(member.name()));
            }
        }
        WorkerInventory workers = WorkerInventory.without(
                resources, group.members().stream().map(Resource::id).collect(Collectors.toSet()));
        List<WorkerInstanceSpec> specs = group.members().stream()
                .map(member -> requested.isEmpty() ? member.spec() : unpinned(member.spec()))
                .toList();
        List<ResourceRequirements> need = workers.needsToMigrate(specs, false);
        List<ResourceRequirements> besideReplicas = workers.needsToMigrate(specs, true);
        if (requested.isEmpty()) {
            Set<String> unfit = resources.view().ids(CoreKinds.NODE).stream()
                    .filter(node ->
                            node.equals(source) || incompatibility(source, node).isPresent())
                    .collect(Collectors.toSet());
            Optional<String> replicas = usableReplicas()
                    .filter(node -> !unfit.contains(node)
                            && workers.scheduler()
                                    .whyNotOn(node, besideReplicas)
                                    .isEmpty());
            // A machine that shuts down has no time to copy whole volumes.
            if (replicas.isPresent()
                    && resources
                            .get(CoreKinds.NODE, source)
                            .flatMap(Resource::status)
                            .filter(NodeStatus::stopsMachine)
                            .isPresent()) {
                return replicas.get();
            }
            // Otherwise the replica should not end up on the source, which is often being taken out of service.
            Set<String> avoided = new HashSet<>(unfit);
            group.volumes().forEach(volume -> volume.replicaNode().ifPresent(avoided::add));
            return place(workers, need, avoided)
                    .or(() -> replicas)
                    .or(() -> place(workers, need, unfit))
                    .orElseThrow(() -> refusal("no other worker can take it. Name one to see why"));
        }
        Resource<NodeSpec, NodeStatus> target = resources.find(CoreKinds.NODE, requested);
        if (target.id().equals(source)) {
            throw refusal("it is on '%s' already".formatted(target.name()));
        }
        workers.scheduler()
                .whyNotOn(target.id(), usableReplicas().equals(Optional.of(target.id())) ? besideReplicas : need)
                .or(() -> incompatibility(source, target.id()))
                .ifPresent(why -> {
                    throw refusal("worker '%s' does not fit: %s".formatted(target.name(), why));
                });
        return target.id();
    }

    /** A migration to a named worker moves the instance's pin with it. */
    private static WorkerInstanceSpec unpinned(WorkerInstanceSpec spec) {
        InstanceSpec.Placement old = spec.placement();
        return spec.with(new InstanceSpec.Placement("", old.zone(), old.apart(), old.together(), ""));
    }

    private static Optional<String> place(
            WorkerInventory workers, List<ResourceRequirements> all, Set<String> without) {
        return workers.scheduler()
                .placeTogether(all.stream().map(each -> each.failedOn(without)).toList())
                .map(CandidateNode::id);
    }

    /**
     * Returns the id of the worker on which a migration can continue from the replicas of all local volumes. LVM and
     * ZFS receive a snapshot only through the volume's own copy, which would spoil a replica.
     */
    Optional<String> usableReplicas() {
        List<Optional<String>> nodes = group.volumes().stream()
                .filter(volume -> !volume.isShared())
                .map(volume -> volume.replicaNode()
                        .filter(_ -> volume.snapshots().isEmpty()
                                || volume.pool()
                                        .map(PoolSpec::driver)
                                        .filter(EnumSet.of(PoolSpec.Driver.LVM_THIN, PoolSpec.Driver.ZFS)::contains)
                                        .isEmpty()))
                .distinct()
                .toList();
        return nodes.size() == 1 ? nodes.getFirst() : Optional.empty();
    }

    /** Returns the id of the source. */
    private String requireMovable() {
        group.whyUnmovable(resources).ifPresent(why -> {
            throw refusal(why);
        });
        for (var member : group.members()) {
            whyNotMovable(member).ifPresent(why -> {
                throw refusal(
                        member.id().equals(instance.id())
                                ? "it " + why
                                : "it shares data with instance '%s', which %s".formatted(member.name(), why));
            });
        }
        group.volumes().forEach(VolumeChecks::requireReady);
        return instance.status().orElseThrow().node();
    }

    private Optional<String> whyNotMovable(Resource<WorkerInstanceSpec, InstanceStatus> member) {
        if (member.spec().kind() == InstanceClass.REPLICA) {
            return Optional.of("is a replica, which a drain replaces instead");
        }
        if (!member.spec().keepsData()) {
            return Optional.of("runs a job or a release command, which must not be interrupted");
        }
        boolean settled = member.status()
                .filter(each ->
                        each.state() == InstanceStatus.State.RUNNING || each.state() == InstanceStatus.State.STOPPED)
                .map(InstanceStatus::node)
                .filter(node -> instance.status().map(InstanceStatus::node).equals(Optional.of(node)))
                .isPresent();
        return Optional.of("is neither running nor stopped. See 'covey instance list'")
                .filter(_ -> !settled);
    }

    /** Returns why the memory of a running virtual machine cannot be loaded on the target. */
    private Optional<String> incompatibility(String source, String target) {
        Optional<ObservedNode.Machines> from =
                ObservedNode.of(resources.view(), source).machines();
        Optional<ObservedNode.Machines> to =
                ObservedNode.of(resources.view(), target).machines();
        boolean live = instance.spec().options().machine().isPresent()
                && instance.status().orElseThrow().state() == InstanceStatus.State.RUNNING;
        if (!live || from.isEmpty() || to.isEmpty()) {
            return Optional.empty();
        }
        if (!from.get().accelerator().equals(to.get().accelerator())) {
            return Optional.of("with accelerator %s instead of %s. Stop the instance to move it"
                    .formatted(to.get().accelerator(), from.get().accelerator()));
        }
        return Optional.of("with QEMU %s, older than %s. Upgrade it, or stop the instance to move it"
                        .formatted(to.get().version(), from.get().version()))
                .filter(_ -> isOlder(to.get().version(), from.get().version()))
                .or(() -> from.get()
                        .processor()
                        .flatMap(used -> to.get().processor().flatMap(offered -> incompatibility(used, offered))));
    }

    /** A guest has chosen its code for its vendor at its boot, and may hang on a processor of the other. */
    private static Optional<String> incompatibility(
            ObservedNode.GuestProcessor used, ObservedNode.GuestProcessor offered) {
        if (!used.vendor().equals(offered.vendor())) {
            return Optional.of("with a processor of %s instead of %s. Stop the instance to move it"
                    .formatted(offered.vendor(), used.vendor()));
        }
        List<String> lacking = used.protections().stream()
                .filter(each -> !offered.protections().contains(each))
                .toList();
        return Optional.of("with a processor that lacks %s. Update its microcode, or stop the instance to move it"
                        .formatted(String.join(", ", lacking)))
                .filter(_ -> !lacking.isEmpty());
    }

    private static boolean isOlder(String one, String other) {
        return ReleaseVersion.parse(one + ".0")
                .flatMap(left -> ReleaseVersion.parse(other + ".0").map(left::isBefore))
                .orElse(false);
    }

    private ProblemException refusal(String why) {
        return CommandPreconditions.conflict(
                "cannot_migrate", "Cannot migrate instance '%s': %s.".formatted(instance.name(), why));
    }
}
