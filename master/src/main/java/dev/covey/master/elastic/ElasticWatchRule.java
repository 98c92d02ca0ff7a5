package dev.covey.master.elastic;

import dev.covey.master.cluster.watch.WatchRule;
import dev.covey.master.cluster.watch.WatchedChange;
import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.domains.DomainOrderHistory;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Resends elastic clusters, domains and secrets on the event stream when other data that their API views include has
 * changed.
 */
record ElasticWatchRule() implements WatchRule {
    @Override
    public Function<WatchedChange, Stream<Key>> open(Set<Kind> wanted, Resources start) {
        return change -> {
            List<Key> keys = new ArrayList<>();
            // A domain shows the outcome of its latest order.
            var ordered = change.operationParameter(DomainOrderHistory.DOMAIN)
                    .flatMap(id -> change.resources().get(ElasticKinds.DOMAIN, id));
            ordered.ifPresent(domain -> keys.add(domain.key()));
            if (wanted.contains(CoreKinds.CLUSTER)) {
                ordered.map(domain -> domain.spec().cluster())
                        .or(() -> clusterOf(change))
                        .filter(id -> !id.isEmpty())
                        .flatMap(id -> change.resources().get(CoreKinds.CLUSTER, id))
                        .ifPresent(cluster -> keys.add(cluster.key()));
            }
            if (wanted.contains(ElasticKinds.PROJECT)) {
                projectOf(change).ifPresent(project -> keys.add(project.key()));
            }
            if (wanted.contains(GuestKinds.SECRET)) {
                change.specs(CoreKinds.CLUSTER)
                        .flatMap(cluster -> ElasticSpec.of(cluster).stream())
                        .flatMap(elastic -> SecretBindings.ids(elastic.member()).stream())
                        .forEach(id -> keys.add(new Key(GuestKinds.SECRET, id)));
            }
            return keys.stream();
        };
    }

    /** Returns the project that shows a row: that of an operation, a version, a service or a volume. */
    private static Optional<Resource<ProjectSpec, NoStatus>> projectOf(WatchedChange change) {
        Resources resources = change.resources();
        return change.operationParameter(ProjectSpec.PARAMETER)
                .flatMap(name -> resources.named(ElasticKinds.PROJECT, name))
                .or(() -> change.idBelow(ProjectVersion.PREFIX)
                        .flatMap(id -> resources.get(ElasticKinds.PROJECT, id.split("/", 2)[0])))
                .or(() -> clusterOf(change)
                        .or(() -> change.idOf(CoreKinds.CLUSTER))
                        .or(() -> change.idOf(GuestKinds.VOLUME))
                        .or(() ->
                                StoredCondition.subjectOf(change.change().key()).map(Key::id))
                        .flatMap(id -> ProjectSpec.owning(resources, id)));
    }

    /**
     * Returns the id of the cluster that shows a row: that of its state, stack, domains, load balancers or instances.
     */
    private static Optional<String> clusterOf(WatchedChange change) {
        Resources resources = change.resources();
        return change.idBelow(ElasticState.PREFIX)
                .or(() -> StoredCondition.subjectOf(change.change().key())
                        .filter(key -> key.kind() == CoreKinds.CLUSTER)
                        .map(Key::id))
                .or(() -> change.idBelow(ObservedStack.PREFIX))
                .or(() -> change.idBelow(ClusterVersion.PREFIX)
                        .or(() -> change.idBelow(JobRun.PREFIX))
                        .map(id -> id.split("/", 2)[0]))
                .or(() -> change.specs(ElasticKinds.DOMAIN)
                        .map(DomainSpec::cluster)
                        .findFirst())
                .or(() -> change.specs(ElasticKinds.LOAD_BALANCER)
                        .map(LoadBalancerSpec::cluster)
                        .findFirst())
                .or(() -> change.idBelow(ObservedBalancer.PREFIX)
                        .flatMap(id -> resources.get(ElasticKinds.LOAD_BALANCER, id))
                        .map(balancer -> balancer.spec().cluster()))
                .or(() -> change.idBelow(Key.statusPrefix(GuestKinds.INSTANCE))
                        .flatMap(id -> resources.get(GuestKinds.INSTANCE, id))
                        .flatMap(instance -> instance.spec().owner())
                        .map(InstanceSpec.Owner::cluster));
    }
}
