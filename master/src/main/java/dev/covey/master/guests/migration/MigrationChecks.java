package dev.covey.master.guests.migration;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.placement.PlacedVolume;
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

/** Decides from the store alone whether an instance can migrate, and where to. */
record MigrationChecks(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {

    /**
     * Returns the id of the target, or throws a conflict with the reason why there is none.
     *
     * @param requested id or name of a worker; empty to let the scheduler choose
     */
    String target(String requested) {
        String source = requireMovable();
        WorkerInventory workers = WorkerInventory.without(resources, instance.id());
        // A migration to a named worker moves the instance's pin with it.
        InstanceSpec.Placement placement = instance.spec().placement();
        WorkerInstanceSpec spec = requested.isEmpty()
                ? instance.spec()
                : instance.spec()
                        .with(new InstanceSpec.Placement(
                                "", placement.zone(), placement.apart(), placement.together(), ""));
        ResourceRequirements need = workers.needToMigrate(spec);
        ResourceRequirements besideReplicas = workers.needBesideReplicas(spec);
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
            PlacedVolume.attachedTo(resources, spec)
                    .forEach(volume -> volume.replicaNode().ifPresent(avoided::add));
            return workers.scheduler()
                    .place(need.failedOn(avoided))
                    .map(CandidateNode::id)
                    .or(() -> replicas)
                    .or(() -> workers.scheduler().place(need.failedOn(unfit)).map(CandidateNode::id))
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

    /**
     * Returns the id of the worker on which a migration can continue from the replicas of all local volumes. LVM and
     * ZFS receive a snapshot only through the volume's own copy, which would spoil a replica.
     */
    Optional<String> usableReplicas() {
        List<Optional<String>> nodes = PlacedVolume.attachedTo(resources, instance.spec()).stream()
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

    private String requireMovable() {
        if (instance.spec().kind() == InstanceClass.REPLICA) {
            throw refusal("it is a replica, which a drain replaces instead");
        }
        if (!instance.spec().keepsData()) {
            throw refusal("it runs a job or a release command, which must not be interrupted");
        }
        for (PlacedVolume volume : PlacedVolume.attachedTo(resources, instance.spec())) {
            volume.usersBeside(resources, instance.id()).stream().findFirst().ifPresent(other -> {
                throw refusal("it shares volume '%s' with instance '%s'".formatted(volume.name(), other.name()));
            });
        }
        InstanceStatus status = instance.status()
                .filter(each ->
                        each.state() == InstanceStatus.State.RUNNING || each.state() == InstanceStatus.State.STOPPED)
                .orElseThrow(() -> refusal("it is neither running nor stopped. See 'covey" + " instance list'"));
        PlacedVolume.attachedTo(resources, instance.spec()).forEach(VolumeChecks::requireReady);
        return status.node();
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
                .filter(_ -> isOlder(to.get().version(), from.get().version()));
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
