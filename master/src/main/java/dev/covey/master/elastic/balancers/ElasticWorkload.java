package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.BalancerDrain;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import java.util.stream.Stream;

/**
 * Describes how operations on a node, such as a drain, affect its load balancers and its instances of elastic clusters.
 */
@SuppressWarnings("ImmutableEnumChecker") // the outcomes are a record of strings
public enum ElasticWorkload implements WorkloadKind {
    INSTANCE(
            "Elastic instance",
            new WorkloadOutcomes(
                    "Keeps serving.",
                    "Is replaced on another worker first, if that takes less than 45 s. If no worker fits, it starts again with the node.",
                    "Is replaced on another worker first, and then finishes its requests.",
                    "Prevents the removal until a drain has replaced it. On a compromised node, it is replaced.",
                    "Is replaced on another worker.",
                    "Keeps serving, if the backup has it. Otherwise it gets no new requests, and is deleted unless it has a volume or is a node. The cluster then returns to its desired size.")),
    LOAD_BALANCER(
            "Load balancer",
            new WorkloadOutcomes(
                    "Keeps serving.",
                    "Leaves DNS and hands its floating address over first. Another worker takes its place until the node is back.",
                    "Is replaced on another worker first, and then finishes its requests.",
                    "Is replaced on another worker, without waiting for its requests. Drain the node first.",
                    "Is replaced on another worker. Its floating address moves at once.",
                    "Serves the instances and domains that the backup has."));

    private final String title;
    private final WorkloadOutcomes outcomes;

    ElasticWorkload(String title, WorkloadOutcomes outcomes) {
        this.title = title;
        this.outcomes = outcomes;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public WorkloadOutcomes outcomes() {
        return outcomes;
    }

    @Override
    public Stream<String> namesOn(Resources resources, String node) {
        return switch (this) {
            case INSTANCE ->
                resources.list(GuestKinds.WORKER_INSTANCE).stream()
                        .filter(instance -> !instance.spec().keepsData())
                        .filter(instance -> instance.status()
                                .filter(status -> status.node().equals(node))
                                .isPresent())
                        .map(Resource::name);
            case LOAD_BALANCER ->
                resources.list(ElasticKinds.LOAD_BALANCER).stream()
                        .map(Resource::spec)
                        .filter(balancer -> balancer.node().equals(node) && !balancer.isIn(BalancerDrain.Phase.STOPPED))
                        .map(balancer -> siteName(resources, balancer.cluster()));
        };
    }

    @Override
    public Stream<String> leaving(Resources resources, String node) {
        return namesOn(resources, node);
    }

    /** A load balancer is known by the elastic cluster or the single instance that it serves. */
    private static String siteName(Resources resources, String id) {
        return resources
                .get(CoreKinds.CLUSTER, id)
                .map(Resource::name)
                .or(() -> resources.get(GuestKinds.INSTANCE, id).map(Resource::name))
                .orElse(id);
    }
}
