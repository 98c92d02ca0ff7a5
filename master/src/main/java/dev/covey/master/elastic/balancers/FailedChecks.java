package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why an instance of an elastic cluster does not serve, quoting its failed health check. */
public final class FailedChecks {

    private FailedChecks() {}

    /** Returns the instance's own problem, or else what the load balancers' checks got; empty if there is neither. */
    public static String why(Resources resources, Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .map(InstanceStatus::why)
                .filter(why -> !why.isEmpty())
                .or(() -> isPending(instance)
                        ? workersProblem(resources, instance)
                        : failure(resources, instance).map("The health check fails: %s."::formatted))
                .orElse("");
    }

    private static boolean isPending(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .filter(status -> status.state() == InstanceStatus.State.PENDING)
                .isPresent();
    }

    /** The checks of an instance that has not started say nothing about it. */
    private static Optional<String> workersProblem(
            Resources resources, Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .flatMap(status ->
                        ObservedNode.of(resources.view(), status.node()).degradation())
                .map("Its worker is degraded. "::concat);
    }

    private static Optional<String> failure(Resources resources, Resource<InstanceSpec, InstanceStatus> instance) {
        String cluster =
                instance.spec().owner().map(InstanceSpec.Owner::cluster).orElse("");
        List<ObservedBalancer> reports = resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().cluster().equals(cluster))
                .filter(balancer -> BalancerDrainer.isReporting(resources, balancer.spec()))
                .flatMap(balancer -> ObservedBalancer.of(resources.view(), balancer.id()).stream())
                .toList();
        if (reports.stream().anyMatch(report -> report.members().get(instance.id()) == ObservedBalancer.Health.UP)) {
            return Optional.empty();
        }
        return reports.stream()
                .flatMap(report -> Stream.ofNullable(report.failedChecks().get(instance.id())))
                .findFirst();
    }
}
