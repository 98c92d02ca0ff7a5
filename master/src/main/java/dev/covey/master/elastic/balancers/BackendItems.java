package dev.covey.master.elastic.balancers;

import dev.covey.model.Resource;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.BackendItem;
import dev.covey.wire.v1.EarlierCheckItem;
import java.util.Comparator;

/** Translates a cluster's {@link BackendPolicy} for its load balancers. */
public final class BackendItems {

    private BackendItems() {}

    /**
     * Returns the listener with the host that its health checks send. That is the oldest domain that is not redirected,
     * so that a further one cannot fail the checks of a running site.
     */
    public static ListenerSpec withHealthHost(Resources resources, String cluster, ListenerSpec listener) {
        if (listener.healthPath().isEmpty()) {
            return listener;
        }
        String host = resources.list(ElasticKinds.DOMAIN).stream()
                .filter(domain -> domain.spec().cluster().equals(cluster)
                        && domain.spec().redirectTo().isEmpty())
                .min(Comparator.comparing(
                                (Resource<?, ?> domain) -> domain.meta().createdAt())
                        .thenComparing(Resource::name))
                .map(domain -> domain.name().replace("*", "www").replaceFirst("/.*", ""))
                .orElse("");
        return listener.withBackend(listener.backend().orHealthHost(host));
    }

    /** Each cluster has a cookie of its own, because browsers send cookies to every port and path of a host. */
    public static BackendItem of(LoadBalancerSpec balancer) {
        BackendPolicy policy = balancer.listener().backend();
        return BackendItem.newBuilder()
                .setHealthHost(policy.healthHost())
                .setHealthStatus(policy.healthStatus())
                .setHealthIntervalSeconds(policy.healthIntervalSeconds())
                .setHealthTimeoutSeconds(policy.healthTimeoutSeconds())
                .setStickyCookie(policy.stickySessions() ? "covey-" + balancer.cluster() : "")
                .setHoldsRequests(balancer.holdsRequests())
                .setHttp2(policy.http2())
                .setCompression(policy.compression())
                .setAccessLog(policy.accessLog())
                .addAllEarlierChecks(balancer.earlierChecks().stream()
                        .map(BackendItems::item)
                        .toList())
                .setProxyProtocol(
                        switch (policy.proxyProtocol()) {
                            case OFF -> 0;
                            case V1 -> 1;
                            case V2 -> 2;
                        })
                .build();
    }

    private static EarlierCheckItem item(LoadBalancerSpec.EarlierCheck earlier) {
        return EarlierCheckItem.newBuilder()
                .setPath(earlier.check().healthPath())
                .setHost(earlier.check().healthHost())
                .setStatus(earlier.check().healthStatus())
                .addAllInstances(earlier.instances())
                .build();
    }
}
