package dev.covey.master.guests.instances;

import dev.covey.master.cluster.upgrade.RebootProgress;
import dev.covey.master.guests.instances.status.OwnDiskData;
import dev.covey.master.guests.instances.status.OwnDiskSearch;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.MemberRequest;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Identifies the changes that destroy an instance's own disk, or an image of that disk, past the trash. The own disk
 * holds everything that the instance has written outside its volumes. The instances of stateless elastic clusters are
 * disposable, so no change to them counts as data loss.
 */
public final class InstanceDataLoss {
    /** The rules, for the API's command runner. */
    public static final List<DataLossRule> RULES = List.of(
            new DataLossRule(GuestKinds.INSTANCE, InstanceDataLoss::ofInstance),
            new DataLossRule(GuestKinds.INSTANCE, InstanceDataLoss::ofVolumes),
            new DataLossRule(OwnDiskSearch.CHOICE_PREFIX, InstanceDataLoss::ofDiskChoice),
            new DataLossRule(RebootProgress.ROW, InstanceDataLoss::ofReboot),
            new DataLossRule(CoreKinds.NODE, InstanceDataLoss::ofNode),
            new DataLossRule(GuestKinds.IMAGE, InstanceDataLoss::ofImage));

    /** Why an instance is created anew on another worker. */
    private enum RecreationReason {
        DRAINED,
        PREFERS_ANOTHER,
        LOST
    }

    private InstanceDataLoss() {}

    private static Stream<String> ofInstance(String id, Resources before, Resources after) {
        return before.get(GuestKinds.WORKER_INSTANCE, id).stream().flatMap(old -> loss(old, before, after).stream());
    }

    private static Stream<String> ofVolumes(String id, Resources before, Resources after) {
        return VolumeAttachments.untrustedVolumes(
                before,
                before.get(GuestKinds.WORKER_INSTANCE, id).map(Resource::spec),
                after.get(GuestKinds.WORKER_INSTANCE, id).map(Resource::spec));
    }

    private static Stream<String> ofNode(String id, Resources before, Resources after) {
        if (availability(before, id).equals(availability(after, id))) {
            return Stream.empty();
        }
        return before.list(GuestKinds.WORKER_INSTANCE).stream()
                .flatMap(old -> loss(old, before, after).stream())
                .sorted();
    }

    private static Stream<String> ofDiskChoice(String id, Resources before, Resources after) {
        var search = new OwnDiskSearch(after);
        return search.choice(id).filter(node -> !search.isOn(id, node)).stream()
                .flatMap(_ -> before.list(CoreKinds.NODE).stream())
                .filter(node -> search.isOn(id, node.id()))
                .map(node -> "Instance '%s' starts with a new or outdated disk, although worker '%s' has its disk."
                        .formatted(before.require(GuestKinds.INSTANCE, id).name(), node.name()));
    }

    /** A worker that shuts down hands its replicas over as in a drain. */
    private static Stream<String> ofReboot(String unused, Resources before, Resources after) {
        List<String> nodes = RebootProgress.nodes(after);
        return before.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.spec().keepsData()
                        && instance.spec().kind() == InstanceClass.REPLICA
                        && instance.spec().running()
                        && instance.spec().placement().node().isEmpty()
                        && instance.status()
                                .filter(status -> nodes.contains(status.node()))
                                .isPresent())
                .map(instance -> "The own disk of instance '%s' is deleted if another worker has room for it."
                        .formatted(instance.name()));
    }

    /** Other images can be fetched again. */
    private static Stream<String> ofImage(String id, Resources before, Resources after) {
        return before.get(GuestKinds.IMAGE, id).stream()
                .filter(image -> image.spec().complete()
                        && after.get(GuestKinds.IMAGE, id).isEmpty())
                .flatMap(image -> image.spec().snapshotOf().stream()
                        .map(instance -> "Image '%s', a snapshot of instance '%s', is deleted."
                                .formatted(image.name(), instance)));
    }

    private static Optional<String> loss(
            Resource<WorkerInstanceSpec, InstanceStatus> old, Resources before, Resources after) {
        if (!old.spec().keepsData() || old.spec().options().rootVolume().isPresent()) {
            return Optional.empty();
        }
        String disk = "The own disk of instance '%s' ".formatted(old.name());
        Optional<WorkerInstanceSpec> next =
                after.get(GuestKinds.WORKER_INSTANCE, old.id()).map(Resource::spec);
        String node = old.status().map(InstanceStatus::node).orElse("");
        if (next.isEmpty() || MemberRequests.isPending(next.get(), MemberRequest.MemberAction.DELETE)) {
            return AutomaticMounts.lossOfUnmovedData(before, old);
        }
        if (availability(before, node).isEmpty()) {
            return Optional.empty();
        }
        if (availability(after, node).isEmpty()) {
            return Optional.of(disk + "is lost with its worker.");
        }
        if (reasonsToRecreate(old, node, before)
                .containsAll(reasonsToRecreate(after.require(GuestKinds.WORKER_INSTANCE, old.id()), node, after))) {
            return Optional.empty();
        }
        return Optional.of(
                old.spec().options().volumes().isEmpty()
                        ? disk + "is deleted, because the instance is created anew on another worker."
                        : "Instance '%s' fails over, because its worker is lost. It keeps its volumes, but neither its other files nor the writes that their replicas lack."
                                .formatted(old.name()));
    }

    /** Returns why the rescheduler moves it without its disk as soon as another worker has room. */
    private static Set<RecreationReason> reasonsToRecreate(
            Resource<WorkerInstanceSpec, InstanceStatus> resource, String node, Resources resources) {
        WorkerInstanceSpec instance = resource.spec();
        Set<RecreationReason> reasons = EnumSet.noneOf(RecreationReason.class);
        if (!instance.running()
                || !instance.kind().moves()
                || !instance.placement().node().isEmpty()) {
            return reasons;
        }
        boolean replica = instance.kind() == InstanceClass.REPLICA;
        String preferred = instance.placement().prefer();
        if (replica && !isActive(resources, node)) {
            reasons.add(RecreationReason.DRAINED);
        }
        if (replica && !preferred.equals(node) && isActive(resources, preferred)) {
            reasons.add(RecreationReason.PREFERS_ANOTHER);
        }
        boolean waits =
                !replica && new OwnDiskData(resources, resource).describe().isPresent();
        if (!waits
                && resources
                        .get(CoreKinds.NODE, node)
                        .flatMap(Resource::status)
                        .map(NodeStatus::state)
                        .equals(Optional.of(NodeStatus.State.LOST))) {
            reasons.add(RecreationReason.LOST);
        }
        return reasons;
    }

    private static boolean isActive(Resources resources, String node) {
        return availability(resources, node).equals(Optional.of(NodeSpec.Availability.ACTIVE));
    }

    private static Optional<NodeSpec.Availability> availability(Resources resources, String node) {
        return resources.get(CoreKinds.NODE, node).map(found -> found.spec().availability());
    }
}
