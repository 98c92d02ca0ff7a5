package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Finds out whether an elastic instance still serves although its worker's agent is unresponsive, for example during a
 * restart of the agent. Only evidence from responsive nodes counts.
 */
record ServingWitnesses(Resources resources, WorkerSilenceTracker silence) {

    /** How long after a worker became unresponsive a stand-in load balancer may take to report. */
    private static final Duration STAND_IN = Duration.ofSeconds(30);

    /** Whether a load balancer reaches the instance, or it is a node that sends heartbeats. */
    boolean confirm(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.spec()
                .owner()
                .filter(owner -> passesChecks(owner.cluster(), instance.id()) || isHeard(instance.id()))
                .isPresent();
    }

    /**
     * Whether the instance has load balancers, but no responsive load balancer has checked it. This happens when the
     * agents of the load balancers and of the instance restart together, and lasts until a stand-in reports.
     */
    boolean awaitsCheck(Resource<WorkerInstanceSpec, InstanceStatus> instance, String node) {
        return !silence.isSilentFor(node, STAND_IN)
                && instance.spec()
                        .owner()
                        .filter(owner -> balancers(owner.cluster()).findAny().isPresent())
                        .filter(owner ->
                                checks(owner.cluster(), instance.id()).findAny().isEmpty())
                        .filter(owner -> owner.memberVersion().isPresent())
                        .isPresent();
    }

    /** One that is being drained is not started elsewhere either. Its own worker may still send it requests. */
    private boolean passesChecks(String cluster, String instance) {
        return checks(cluster, instance).anyMatch(health -> health != ObservedBalancer.Health.DOWN);
    }

    private Stream<ObservedBalancer.Health> checks(String cluster, String instance) {
        return balancers(cluster)
                .flatMap(balancer -> ObservedBalancer.of(resources.view(), balancer).stream())
                .filter(report -> report.state() == ReportedState.ACTIVE && !silence.isSilent(report.node()))
                .flatMap(report -> Stream.ofNullable(report.members().get(instance)));
    }

    private Stream<String> balancers(String cluster) {
        return resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().cluster().equals(cluster))
                .map(Resource::id);
    }

    private boolean isHeard(String instance) {
        return ElasticWorkerSetup.node(resources, instance)
                .filter(node -> !silence.isSilent(node.id()))
                .isPresent();
    }
}
