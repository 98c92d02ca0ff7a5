package dev.covey.master.instances;

import dev.covey.master.elastic.state.ElasticWorkerSetup;
import dev.covey.master.elastic.state.ObservedBalancer;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;

/**
 * Finds out whether an elastic instance still serves although its worker's agent is silent, as
 * during a restart of the agent. Only nodes that are heard from themselves are believed.
 */
record ServingWitnesses(Resources resources, WorkerSilenceTracker silence) {

    /** Whether a load balancer reaches the instance, or it is a node that sends heartbeats. */
    boolean confirm(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.spec()
                .owner()
                .filter(
                        owner ->
                                passesChecks(owner.cluster(), instance.id())
                                        || isHeard(instance.id()))
                .isPresent();
    }

    private boolean passesChecks(String cluster, String instance) {
        return resources.list(Type.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().cluster().equals(cluster))
                .flatMap(balancer -> ObservedBalancer.of(resources.view(), balancer.id()).stream())
                .filter(
                        report ->
                                report.state().equals("active")
                                        && !silence.isLeaseRevoked(report.node()))
                .anyMatch(report -> report.members().get(instance) == ObservedBalancer.Health.UP);
    }

    private boolean isHeard(String instance) {
        return ElasticWorkerSetup.node(resources, instance)
                .filter(node -> !silence.isLeaseRevoked(node.id()))
                .isPresent();
    }
}
