package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.NoStatus;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the load balancers that fail their clients. The condition is that of the service or the instance behind one.
 */
public final class BalancerHealthRule {
    /** A load balancer does not run, or reaches none of the healthy instances. */
    public static final ConditionType FAILED = ConditionType.lasting("load_balancer_failed", Impact.FAULT);

    /** The rule for load balancers. */
    public static final HealthRule RULE = HealthRule.forEach(ElasticKinds.LOAD_BALANCER, BalancerHealthRule::inspect);

    private BalancerHealthRule() {}

    private static Stream<HealthFinding> inspect(Resource<LoadBalancerSpec, NoStatus> balancer, HealthContext context) {
        Resources resources = context.resources();
        LoadBalancerSpec spec = balancer.spec();
        Optional<ObservedBalancer> report = ObservedBalancer.of(resources.view(), balancer.id())
                .filter(each -> !each.hasHealthyMember()
                        && spec.drain().isEmpty()
                        && resources
                                .get(ElasticKinds.ELASTIC_CLUSTER, spec.cluster())
                                .filter(service -> service.spec().definition().stopped())
                                .isEmpty()
                        && BalancerDrainer.isReady(resources, spec.node()));
        return report.flatMap(each -> cause(spec, each, resources)).stream()
                .flatMap(cause -> Stream.<Resource<?, ?>>concat(
                                resources.get(CoreKinds.CLUSTER, spec.cluster()).stream(),
                                resources.get(GuestKinds.INSTANCE, spec.cluster()).stream())
                        .map(site -> FAILED.on(
                                        site,
                                        "The load balancer of '%s' on worker '%s' does not serve."
                                                .formatted(
                                                        site.name(),
                                                        resources
                                                                .require(CoreKinds.NODE, spec.node())
                                                                .name()))
                                .because(cause)
                                .withRemedy("See 'covey loadbalancer list'.")
                                .explainedBy(NodeHealthRule.explanations(spec.node()))));
    }

    /** If no instance is healthy, that is not the load balancer's fault. */
    private static Optional<String> cause(LoadBalancerSpec spec, ObservedBalancer report, Resources resources) {
        if (report.state() == ReportedState.FAILED) {
            return Optional.of(report.why());
        }
        boolean shouldServe = ElasticState.of(resources.view(), spec.cluster())
                .map(state -> state.healthy() > 0)
                .orElseGet(() -> resources
                        .get(GuestKinds.INSTANCE, spec.cluster())
                        .flatMap(Resource::status)
                        .filter(status -> status.state() == InstanceStatus.State.RUNNING)
                        .isPresent());
        return report.failedChecks().values().stream()
                .filter(_ -> shouldServe && report.state() == ReportedState.ACTIVE)
                .min(Comparator.naturalOrder())
                .map("It reaches no instance: %s."::formatted);
    }
}
