package dev.covey.master.guests.logs;

import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.ReadAccessLog;
import dev.covey.wire.v1.ReadLog;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whose logs a request is about, at one moment.
 *
 * @param owners the ids of elastic clusters
 * @param instance or the id of one instance; its name if it is deleted
 * @param workers the ids of the workers on which its instances are now
 * @param streams the logs that workers do not keep, and that have no times
 */
public record LogScope(List<String> owners, String instance, Set<String> workers, List<PlainLog> streams) {
    /**
     * The serial console of a virtual machine, or the access log of a load balancer.
     *
     * @param balancer whether the id is that of a load balancer
     */
    public record PlainLog(String name, String node, String id, boolean balancer) {
        NodeRequest.Builder request(ReadLog.Builder what) {
            return balancer
                    ? NodeRequest.newBuilder()
                            .setReadAccessLog(
                                    ReadAccessLog.newBuilder().setBalancer(id).setLog(what))
                    : NodeRequest.newBuilder().setInstance(id).setReadLog(what);
        }
    }

    /** Returns the scope of an instance, which may be deleted. */
    public static LogScope ofInstance(Resources resources, String idOrName) {
        return resources
                .get(GuestKinds.WORKER_INSTANCE, idOrName)
                .or(() -> resources.named(GuestKinds.WORKER_INSTANCE, idOrName))
                .map(instance -> of(resources, List.of(), instance.id(), List.of(instance), Stream.empty()))
                .orElse(new LogScope(List.of(), idOrName, Set.of(), List.of()));
    }

    /** Returns the scope of elastic clusters. */
    public static LogScope ofClusters(Resources resources, List<String> clusters, Stream<PlainLog> accessLogs) {
        var instances = resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.spec()
                        .owner()
                        .filter(owner -> !owner.isBastion() && clusters.contains(owner.cluster()))
                        .isPresent())
                .toList();
        return of(resources, clusters, "", instances, accessLogs);
    }

    private static LogScope of(
            Resources resources,
            List<String> owners,
            String id,
            List<Resource<WorkerInstanceSpec, InstanceStatus>> instances,
            Stream<PlainLog> accessLogs) {
        Function<Resource<WorkerInstanceSpec, InstanceStatus>, String> node =
                instance -> instance.status().map(InstanceStatus::node).orElse("");
        Stream<PlainLog> machines = instances.stream()
                .filter(instance -> InstanceShape.isMachine(resources, instance.spec())
                        && instance.status()
                                .filter(status -> status.state() != InstanceStatus.State.PENDING)
                                .isPresent())
                .map(instance -> new PlainLog(instance.name(), node.apply(instance), instance.id(), false));
        return new LogScope(
                owners,
                id,
                instances.stream().map(node).collect(Collectors.toSet()),
                Stream.concat(machines, accessLogs).toList());
    }
}
