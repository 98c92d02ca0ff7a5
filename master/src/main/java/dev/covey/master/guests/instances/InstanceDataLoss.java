package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.DataLossRule;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The changes that destroy an instance's own disk, which is everything that it has written outside its volumes. The
 * instances of elastic clusters are disposable, so nothing that happens to them counts.
 */
public final class InstanceDataLoss {
    /** The rules, for the API's command runner. */
    public static final List<DataLossRule> RULES = List.of(
            new DataLossRule(Kind.INSTANCE, InstanceDataLoss::ofInstance),
            new DataLossRule(Kind.NODE, InstanceDataLoss::ofNode));

    private InstanceDataLoss() {}

    private static Stream<String> ofInstance(String id, Resources before, Resources after) {
        return before.get(Type.WORKER_INSTANCE, id).stream().flatMap(old -> loss(old, before, after).stream());
    }

    private static Stream<String> ofNode(String id, Resources before, Resources after) {
        if (availability(before, id).equals(availability(after, id))) {
            return Stream.empty();
        }
        return before.list(Type.WORKER_INSTANCE).stream()
                .flatMap(old -> loss(old, before, after).stream())
                .sorted();
    }

    private static Optional<String> loss(
            Resource<WorkerInstanceSpec, InstanceStatus> old, Resources before, Resources after) {
        if (old.spec().owner().isPresent() || old.spec().options().rootVolume().isPresent()) {
            return Optional.empty();
        }
        String disk = "The own disk of instance '%s' ".formatted(old.name());
        Optional<WorkerInstanceSpec> next =
                after.get(Type.WORKER_INSTANCE, old.id()).map(Resource::spec);
        String node = old.status().map(InstanceStatus::node).orElse("");
        if (next.isEmpty()) {
            return Optional.of(disk + "is deleted.");
        }
        if (!next.get().image().equals(old.spec().image())) {
            return Optional.of(disk + "is replaced by the new image at its next start. Only its volumes are kept.");
        }
        if (availability(before, node).isEmpty()) {
            return Optional.empty();
        }
        if (availability(after, node).isEmpty()) {
            return Optional.of(disk + "is lost with its worker.");
        }
        return isRecreated(next.get(), node, after) && !isRecreated(old.spec(), node, before)
                ? Optional.of(disk + "is deleted, because the instance is created anew on another worker.")
                : Optional.empty();
    }

    /** Returns whether {@link InstanceRescheduler} moves it off a healthy worker as soon as another has room. */
    private static boolean isRecreated(WorkerInstanceSpec instance, String node, Resources resources) {
        String preferred = instance.placement().prefer();
        return InstanceWorkload.of(instance) == InstanceWorkload.REPLICA
                && instance.running()
                && (!isActive(resources, node) || (!preferred.equals(node) && isActive(resources, preferred)));
    }

    private static boolean isActive(Resources resources, String node) {
        return availability(resources, node).equals(Optional.of(NodeSpec.Availability.ACTIVE));
    }

    private static Optional<NodeSpec.Availability> availability(Resources resources, String node) {
        return resources.get(Type.NODE, node).map(found -> found.spec().availability());
    }
}
