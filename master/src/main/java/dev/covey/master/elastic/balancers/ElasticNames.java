package dev.covey.master.elastic.balancers;

import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.net.DnsName;
import dev.covey.model.net.DnsZone;
import dev.covey.runtime.resource.Resources;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Computes the DNS records of elastic clusters that run on workers. */
public final class ElasticNames {

    private ElasticNames() {}

    /** Returns an elastic cluster's lower-case label in a DNS zone. */
    public static String label(Resource<ClusterSpec, ClusterStatus> cluster, String zone) {
        return ElasticSpec.of(cluster.spec())
                .flatMap(spec -> spec.labelIn(zone))
                .orElseGet(() -> cluster.name().toLowerCase(Locale.ROOT));
    }

    /** Returns the name that Covey points at the load balancers of a cluster on workers, if it manages DNS. */
    public static Optional<String> published(Resources resources, String id) {
        Optional<StableAddress> address =
                resources.ownCluster().map(own -> own.spec().stableAddress());
        return address.flatMap(StableAddress::dnsZone)
                .map(DnsZone::name)
                .or(() -> address.flatMap(StableAddress::dnsName).map(DnsName::name))
                .flatMap(zone -> resources
                        .get(CoreKinds.CLUSTER, id)
                        .map(cluster -> label(cluster, zone))
                        .filter(label -> label.matches(ElasticSpec.LABEL))
                        .map(label -> label + "." + zone));
    }

    /** Returns the ids of workers with an active load balancer for the cluster. */
    public static Set<String> serving(Resources resources, String cluster) {
        return resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().cluster().equals(cluster))
                .filter(balancer -> balancer.spec().drain().isEmpty())
                .flatMap(b -> ObservedBalancer.of(resources.view(), b.id()).stream())
                .filter(reported -> reported.state() == ReportedState.ACTIVE)
                .map(ObservedBalancer::node)
                .collect(Collectors.toSet());
    }
}
