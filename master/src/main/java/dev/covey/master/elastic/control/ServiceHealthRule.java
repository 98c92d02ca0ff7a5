package dev.covey.master.elastic.control;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.elastic.balancers.BalancerHealthRule;
import dev.covey.master.elastic.balancers.FailedChecks;
import dev.covey.master.elastic.balancers.FloatingAddresses;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.instances.status.CrashLoops;
import dev.covey.master.guests.instances.status.InstanceHealthRule;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthFinding.Expectation;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What can be wrong with a service, a job or any other elastic cluster. For one thread and one leader term. */
public final class ServiceHealthRule {
    private static final ConditionType DOWN = ConditionType.lasting("service_down", Impact.FAULT);
    private static final ConditionType DEGRADED = ConditionType.lasting("service_degraded", Impact.WARNING);
    private static final ConditionType JOB_FAILED = ConditionType.of("job_failed", Impact.FAULT);
    private static final ConditionType JOB_BLOCKED = ConditionType.lasting("job_blocked", Impact.FAULT);
    private static final ConditionType FLOATING_ADDRESS =
            ConditionType.lasting("floating_address_failed", Impact.FAULT);

    private final CrashLoops loops = new CrashLoops();

    private ServiceHealthRule() {}

    /** Returns the rule for elastic clusters. */
    public static HealthRule create() {
        return new HealthRule(CoreKinds.CLUSTER, new ServiceHealthRule()::inspect);
    }

    private Stream<HealthFinding> inspect(HealthContext context) {
        loops.expire(context.time());
        Map<String, List<Resource<InstanceSpec, InstanceStatus>>> members =
                context.resources().list(GuestKinds.INSTANCE).stream()
                        .filter(instance -> instance.spec()
                                .owner()
                                .filter(InstanceSpec.Owner::isMember)
                                .isPresent())
                        .collect(Collectors.groupingBy(instance ->
                                instance.spec().owner().orElseThrow().cluster()));
        return HealthRule.forEach(
                        ElasticKinds.ELASTIC_CLUSTER,
                        (cluster, _) -> ElasticState.of(context.resources().view(), cluster.id())
                                .filter(_ -> !cluster.spec().definition().stopped())
                                .stream()
                                .flatMap(state -> new Inspection(
                                                cluster, state, members.getOrDefault(cluster.id(), List.of()), context)
                                        .findings()))
                .findings()
                .apply(context);
    }

    private final class Inspection {
        private final Resource<ElasticClusterSpec, ClusterStatus> cluster;
        private final ElasticSpec spec;
        private final ElasticState state;
        private final List<Resource<InstanceSpec, InstanceStatus>> members;
        private final HealthContext context;

        /** The last crash of each member that is in a loop, by its id. */
        private final Map<String, String> crashes = new HashMap<>();

        Inspection(
                Resource<ElasticClusterSpec, ClusterStatus> cluster,
                ElasticState state,
                List<Resource<InstanceSpec, InstanceStatus>> members,
                HealthContext context) {
            this.cluster = cluster;
            this.spec = cluster.spec().definition();
            this.state = state;
            this.members = members;
            this.context = context;
            members.forEach(
                    member -> loops.observe(member, context.time()).ifPresent(why -> crashes.put(member.id(), why)));
        }

        Stream<HealthFinding> findings() {
            boolean degraded = state.status().state() == ClusterStatus.State.DEGRADED;
            if (spec.shape() instanceof WorkloadShape.Job) {
                return Stream.concat(
                        Stream.of(about(JOB_FAILED, "has a failed run.")
                                        .because(state.status().why()))
                                .filter(_ -> degraded),
                        blockedRun());
            }
            boolean stoppedByUser = spec.shape() instanceof WorkloadShape.Application
                    && !members.isEmpty()
                    && members.stream().noneMatch(member -> member.spec().wantsToRun());
            if (state.size() == 0 || stoppedByUser) {
                return Stream.empty();
            }
            if (members.stream().noneMatch(this::works)) {
                return Stream.of(down(degraded));
            }
            Optional<String> failure = failure().or(this::stackFailure);
            return Stream.concat(
                    floatingAddress().stream(),
                    failure.stream()
                            .map(why -> about(DEGRADED, "serves, but not with all its instances.")
                                    .because(why)
                                    .explainedBy(members.stream().flatMap(InstanceHealthRule::explanations))));
        }

        /** Such a run would wait until its timeout, and the schedule would skip all later ones. */
        private Stream<HealthFinding> blockedRun() {
            return JobRun.list(context.resources().view(), cluster.id()).stream()
                    .filter(run -> run.state() == JobRun.RunState.RUNNING)
                    .flatMap(run -> context.resources().get(GuestKinds.INSTANCE, run.instance()).stream())
                    .flatMap(instance -> instance
                            .status()
                            .filter(status -> status.node().isEmpty())
                            .stream()
                            .map(status -> about(JOB_BLOCKED, "cannot start its run '%s'.".formatted(instance.name()))
                                    .because(status.why())
                                    .explainedBy(context.resources().list(CoreKinds.NODE).stream()
                                            .map(Resource::id)
                                            .flatMap(NodeHealthRule::explanations))))
                    .limit(1);
        }

        private boolean works(Resource<InstanceSpec, InstanceStatus> member) {
            return seen(member)
                            .filter(seen -> seen.presence() == ElasticState.Presence.HEALTHY)
                            .isPresent()
                    && !crashes.containsKey(member.id());
        }

        private Optional<ElasticState.Seen> seen(Resource<?, ?> member) {
            return Optional.ofNullable(state.seen().get(member.id()));
        }

        private HealthFinding down(boolean degraded) {
            Optional<String> failure = failure().or(this::stackFailure).or(this::missingBalancer);
            Expectation expectation;
            if (failure.isPresent() || (degraded && state.proven().isEmpty())) {
                expectation = Expectation.NONE;
            } else {
                expectation = state.proven().isPresent() ? Expectation.INTERRUPTION : Expectation.FIRST_START;
            }
            HealthFinding finding = about(DOWN, "is down.")
                    .because(failure.orElse(state.status().why()))
                    .withExpectation(expectation)
                    .explainedBy(members.stream().flatMap(InstanceHealthRule::explanations))
                    .explainedBy(Stream.of(BalancerHealthRule.FAILED.row(cluster.key())))
                    .explainedBy(servicesOfProject().map(id -> DOWN.row(new Key(CoreKinds.CLUSTER, id))));
            boolean hasLogs = spec.shape() instanceof WorkloadShape.Service
                    && members.stream()
                            .flatMap(member -> member.status().stream())
                            .anyMatch(InstanceHealthRule::hasLog);
            return hasLogs ? finding.see("covey service logs") : finding;
        }

        /** They usually need each other. */
        private Stream<String> servicesOfProject() {
            return ProjectSpec.owning(context.resources(), cluster.id()).stream()
                    .flatMap(project ->
                            project.spec().services().values().stream().sorted())
                    .filter(id -> !id.equals(cluster.id()));
        }

        /** Returns why a member has failed. One that is only starting, or that planned work has stopped, has not. */
        private Optional<String> failure() {
            return members.stream()
                    .filter(member -> !works(member) && !state.leaving().containsKey(member.id()))
                    .flatMap(member -> failure(member).stream())
                    .findFirst();
        }

        private Optional<String> failure(Resource<InstanceSpec, InstanceStatus> member) {
            Optional<InstanceStatus> status = member.status().filter(each -> !context.isRestarting(each.node()));
            if (status.isEmpty()
                    || !member.spec().running()
                    || state.drains().suspended().containsKey(member.id())) {
                return Optional.empty();
            }
            if (crashes.containsKey(member.id()) && status.get().state() != InstanceStatus.State.UNREACHABLE) {
                return Optional.of(crashes.get(member.id()));
            }
            if (status.get().staysStopped(member.spec(), member.meta().generation())) {
                return status.get().lastExit().map(exit -> exit.message() + " Its restart policy leaves it stopped.");
            }
            boolean failed = InstanceHealthRule.hasFailed(status.get(), context)
                    || seen(member)
                            .filter(seen -> seen.crashCount() > 0
                                    || (seen.presence() == ElasticState.Presence.SILENT && !seen.starting()))
                            .isPresent();
            if (!failed) {
                return Optional.empty();
            }
            return Optional.of(FailedChecks.why(context.resources(), member))
                    .filter(why -> !why.isEmpty())
                    .or(() -> status.get().lastExit().map(InstanceExit::message))
                    .or(() -> Optional.of("It fails its health check."));
        }

        private Optional<String> stackFailure() {
            return ObservedStack.of(context.resources().view(), cluster.id())
                    .filter(stack -> stack.state() == ObservedStack.State.FAILED)
                    .map(ObservedStack::why);
        }

        private Optional<String> missingBalancer() {
            return Optional.of(state.status().why())
                    .filter(_ -> state.status().state() == ClusterStatus.State.DEGRADED
                            && spec.shape().hasWorkerBalancers()
                            && context.resources().list(ElasticKinds.LOAD_BALANCER).stream()
                                    .noneMatch(balancer ->
                                            balancer.spec().cluster().equals(cluster.id())));
        }

        private Optional<HealthFinding> floatingAddress() {
            return Optional.of(spec.listener().floatingAddress())
                    .filter(address -> !address.isEmpty())
                    .map(_ -> new FloatingAddresses(context.resources()).state(cluster.id()))
                    .filter(floating -> floating.heldBy().size() != 1)
                    .map(floating -> about(FLOATING_ADDRESS, "cannot be reached at its floating address.")
                            .because(floating.problem())
                            .withExpectation(
                                    balancerNodes().anyMatch(context::isRestarting)
                                            ? Expectation.INTERRUPTION
                                            : Expectation.NONE)
                            .explainedBy(balancerNodes().flatMap(NodeHealthRule::explanations)));
        }

        private Stream<String> balancerNodes() {
            return context.resources().list(ElasticKinds.LOAD_BALANCER).stream()
                    .filter(balancer -> balancer.spec().cluster().equals(cluster.id()))
                    .map(balancer -> balancer.spec().node());
        }

        private HealthFinding about(ConditionType type, String what) {
            String noun = spec.shape().noun();
            return type.on(
                    cluster,
                    "%s%s '%s' %s"
                            .formatted(Character.toUpperCase(noun.charAt(0)), noun.substring(1), cluster.name(), what));
        }
    }
}
