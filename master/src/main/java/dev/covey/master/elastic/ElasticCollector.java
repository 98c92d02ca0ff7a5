package dev.covey.master.elastic;

import dev.covey.master.cluster.monitoring.MetricsSource;
import dev.covey.master.elastic.control.ElasticMetrics;
import dev.covey.master.elastic.domains.DomainView;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.master.platform.metrics.TrafficTotals;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.guests.GuestKinds;
import java.time.Instant;

/** Adds elastic clusters, load balancers and domains to a page of Prometheus metrics. */
record ElasticCollector(MetricsPage page, ViewContext views) {
    void collect() {
        for (var cluster : views.resources().list(CoreKinds.CLUSTER)) {
            ElasticSpec.of(cluster.spec()).ifPresent(spec -> cluster(cluster, spec.scale()));
        }
        views.resources().list(ElasticKinds.LOAD_BALANCER).forEach(this::balancer);
        for (var domain : views.resources().list(ElasticKinds.DOMAIN)) {
            DomainView.of(domain, domain.spec(), views)
                    .expiresAt()
                    .ifPresent(end -> MetricsSource.addExpiry(page, "domain", domain.name(), end));
        }
    }

    private void cluster(Resource<?, ?> cluster, ScalingPolicy policy) {
        Instant now = views.live().time().instant();
        String[] name = {"name", cluster.name()};
        ElasticState state = ElasticState.of(views.resources().view(), cluster.id())
                .orElseGet(() -> ElasticState.first(policy.minSize()));
        page.state(
                "covey_elastic_state",
                "State of an elastic cluster.",
                StoredCondition.applyTo(state.status(), views.resources(), cluster.key())
                        .state(),
                name);
        page.add("covey_elastic_desired_instances", "Instances that it should have.", state.size(), name);
        page.add("covey_elastic_healthy_instances", "Its instances that pass their checks.", state.healthy(), name);
        page.add(
                "covey_elastic_max_instances",
                "Most instances that it may have now.",
                policy.at(now).maxSize(),
                name);
        new ElasticMetrics(views.metrics())
                .load(cluster.id(), now)
                .ifPresent(load -> page.add(
                        "covey_elastic_load_ratio", "Average share of an instance's capacity in use.", load, name));
    }

    /** A load balancer has no name of its own. It serves an elastic cluster, or the domains of one instance. */
    private void balancer(Resource<LoadBalancerSpec, NoStatus> balancer) {
        LoadBalancerSpec spec = balancer.spec();
        String cluster = views.name(CoreKinds.CLUSTER, spec.cluster());
        String[] labels = {
            "name",
            cluster.isEmpty() ? views.name(GuestKinds.INSTANCE, spec.cluster()) : cluster,
            "node",
            views.name(CoreKinds.NODE, spec.node())
        };
        TrafficTotals totals = views.metrics().totals(spec.node());
        page.flag(
                "covey_load_balancers_serving",
                "Load balancers that run and have a healthy instance.",
                ObservedBalancer.of(views.resources().view(), balancer.id())
                        .filter(ObservedBalancer::hasHealthyMember)
                        .isPresent(),
                labels);
        page.add(
                "covey_load_balancer_requests_total",
                "Requests; for TCP, connections.",
                totals.requests().getOrDefault(balancer.id(), 0.0),
                labels);
        page.add(
                "covey_load_balancer_errors_total",
                "Answers with status 5xx; for TCP, failed connections.",
                totals.errors().getOrDefault(balancer.id(), 0.0),
                labels);
    }
}
