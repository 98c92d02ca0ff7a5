package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.addresses.ServiceNames;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Gives each elastic cluster on workers a DNS name that resolves to its load balancers. */
public record ElasticServiceNames() implements ServiceNames {
    private record Service(String id, String label, Resources resources) implements NamedService {
        @Override
        public Optional<String> floatingAddress() {
            return new FloatingAddresses(resources).published(id);
        }

        @Override
        public Set<String> nodes() {
            return ElasticNames.serving(resources, id);
        }
    }

    @Override
    public List<NamedService> below(String domain, Resources resources) {
        return resources.list(CoreKinds.CLUSTER).stream()
                .filter(cluster -> ElasticSpec.of(cluster.spec())
                        .filter(spec -> switch (spec.shape()) {
                            case WorkloadShape.Application application -> application.hasWorkerBalancers();
                            case WorkloadShape.VpnWorkers workers -> !workers.inCloud();
                            case WorkloadShape.CloudServers _ -> false;
                        })
                        .isPresent())
                .<NamedService>map(cluster -> new Service(cluster.id(), ElasticNames.label(cluster, domain), resources))
                .filter(service -> service.label().matches(ElasticSpec.LABEL))
                .toList();
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(ElasticKinds.LOAD_BALANCER), ObservedBalancer.PREFIX);
    }
}
