package dev.covey.master.elastic.control;

import dev.covey.master.elastic.balancers.BalancerDrainer;
import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ElasticState.Presence;
import dev.covey.master.guests.groups.ElasticState.Seen;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedBalancer.Health;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Derives the health of a cluster's instances from workers' reports. */
record ObservedMembers(String cluster, Resources resources, OwnedResources all, ElasticState before, Instant time) {

    /** The label that protects an instance from scale-in. */
    private static final String PROTECTED = "protected";

    /** A crash after this much health is the first of a new series. */
    private static final Duration STABLE_AFTER = Duration.ofMinutes(1);

    List<ElasticMember> members() {
        List<Map<String, Health>> fronts = Stream.of(
                        onWorkers(), inCloud().map(ObservedMembers::health).stream(), Stream.of(inbounds()))
                .flatMap(all -> all)
                .toList();
        MemberRouters routers = new MemberRouters(resources, all, time);
        boolean silent = routers.areSilent();
        Instant inTouchSince = routers.inTouchSince();
        return all.members().stream()
                .map(instance -> member(instance, fronts, inTouchSince))
                .map(member -> silent ? member.asBusy() : member)
                .toList();
    }

    /** Returns the first load balancer or cloud error. */
    Optional<String> fault() {
        return Stream.concat(
                        all.balancers().stream()
                                .filter(b -> b.spec().drain().isEmpty())
                                .flatMap(b -> ObservedBalancer.of(resources.view(), b.id()).stream())
                                .filter(b -> b.state() == ReportedState.FAILED)
                                .map(ObservedBalancer::why),
                        inCloud().stream()
                                .filter(stack -> stack.state() == ObservedStack.State.FAILED)
                                .map(ObservedStack::why))
                .findFirst();
    }

    private Optional<ObservedStack> inCloud() {
        return ObservedStack.of(resources.view(), cluster);
    }

    private Stream<Map<String, Health>> onWorkers() {
        // The last report of an unresponsive worker is out of date once others have taken over.
        List<ObservedBalancer> reports = all.balancers().stream()
                .filter(b -> BalancerDrainer.isReporting(resources, b.spec()))
                .filter(b -> lostSince(b.spec().node()).isEmpty())
                .flatMap(b -> ObservedBalancer.of(resources.view(), b.id())
                        .filter(o -> o.node().equals(b.spec().node()))
                        .filter(o -> o.state() == ReportedState.ACTIVE)
                        .stream())
                .toList();
        // So is that of a restarting worker. It would hide a failure that the others see.
        Predicate<ObservedBalancer> current = report -> BalancerDrainer.isReady(resources, report.node());
        boolean othersCheck = reports.stream().filter(current).anyMatch(ObservedBalancer::hasHealthyMember);
        return reports.stream()
                .filter(report -> !othersCheck || current.test(report))
                .map(ObservedBalancer::members);
    }

    /** Returns the health of elastic workers, which is that of their inbounds. */
    private Map<String, Health> inbounds() {
        Map<String, Health> health = new HashMap<>();
        for (Resource<InboundSpec, InboundStatus> inbound : resources.list(VpnKinds.INBOUND)) {
            String instance = inbound.meta().labels().get(ElasticWorkerSetup.LABEL);
            if (instance != null) {
                // Replacing the instance would repair neither a firewall nor a masquerade site, and would discard its
                // traffic quota.
                boolean serves = inbound.status()
                        .filter(s -> s.state() == InboundStatus.State.ACTIVE
                                || s.withdrawnByProbes()
                                || s.withdrawnByQuota())
                        .isPresent();
                health.put(instance, serves ? Health.UP : Health.DOWN);
            }
        }
        return health;
    }

    private static Map<String, Health> health(ObservedStack stack) {
        Map<String, Health> health = new HashMap<>();
        stack.servers().forEach((id, is) -> health.put(id, is.answers() ? Health.UP : Health.DOWN));
        return health;
    }

    private ElasticMember member(
            Resource<InstanceSpec, InstanceStatus> instance, List<Map<String, Health>> fronts, Instant inTouchSince) {
        List<Health> healthReports = fronts.stream()
                .flatMap(front -> Optional.ofNullable(front.get(instance.id())).stream())
                .toList();
        Optional<Seen> was = Optional.ofNullable(before.seen().get(instance.id()));
        Presence is = fromWorker(instance, was).orElseGet(() -> presence(instance, healthReports, was));
        boolean starting = is == Presence.SILENT && isStarting(instance, was);
        Instant since = was.filter(seen -> seen.presence() == is && seen.starting() == starting)
                .map(Seen::since)
                .orElse(time);
        return new ElasticMember(
                instance.id(),
                instance.spec()
                        .owner()
                        .flatMap(InstanceSpec.Owner::memberVersion)
                        .orElseThrow(),
                instance.meta().createdAt(),
                new Seen(is, since, starting, crashes(instance, was)),
                Optional.ofNullable(before.leaving().get(instance.id())),
                !instance.spec().updatesInPlace() && (isDisplaced(instance) || isUnmanaged(instance)),
                instance.meta().labels().containsKey(PROTECTED),
                instance.spec().ports().isEmpty()
                        || (!healthReports.isEmpty() && healthReports.stream().allMatch(o -> o == Health.IDLE)),
                inTouchSince,
                instance.status().map(InstanceStatus::node).orElse(""),
                is == Presence.SILENT
                        && instance.status()
                                .filter(status -> status.staysStopped(
                                        instance.spec(), instance.meta().generation()))
                                .isPresent());
    }

    /** Returns the health that follows from the report of an instance's worker, whatever the load balancers say. */
    private Optional<Presence> fromWorker(Resource<InstanceSpec, InstanceStatus> instance, Optional<Seen> was) {
        Optional<InstanceStatus> status = instance.status();
        Optional<ObservedInstance> report = ObservedInstance.of(resources.view(), instance.id())
                .filter(each -> status.map(InstanceStatus::node).equals(Optional.of(each.node())));
        boolean running = status.filter(each -> each.state() == InstanceStatus.State.RUNNING)
                .isPresent();
        if (hasCompleted(instance)) {
            return Optional.of(Presence.HEALTHY);
        }
        // Until the worker has replaced the container, all reports are about the previous version.
        if (instance.spec().updatesInPlace()
                && was.filter(seen -> seen.presence() == Presence.HEALTHY).isEmpty()) {
            boolean unaware = status.flatMap(InstanceStatus::applied)
                    .filter(applied -> applied.generation() < instance.meta().generation())
                    .isPresent();
            boolean switched = report.flatMap(ObservedInstance::version)
                    .equals(instance.spec().owner().flatMap(InstanceSpec.Owner::memberVersion));
            if (!switched && (running || unaware)) {
                return was.map(Seen::presence).or(() -> Optional.of(Presence.COMING));
            }
        }
        return report.filter(_ -> running)
                .flatMap(ObservedInstance::healthy)
                .filter(healthy -> !healthy || instance.spec().ports().isEmpty())
                .map(healthy -> healthy ? Presence.HEALTHY : Presence.SILENT);
    }

    /** A member that has done its work needs neither a replacement nor a rollback. One with a port has work left. */
    private static boolean hasCompleted(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .filter(_ -> instance.spec().ports().isEmpty())
                .filter(status ->
                        status.hasCompleted(instance.spec(), instance.meta().generation()))
                .isPresent();
    }

    private Optional<ElasticState.Crashes> crashes(
            Resource<InstanceSpec, InstanceStatus> instance, Optional<Seen> was) {
        boolean stable = was.filter(seen -> seen.presence() == Presence.HEALTHY
                        && time.isAfter(seen.since().plus(STABLE_AFTER)))
                .isPresent();
        Optional<ElasticState.Crashes> known =
                was.flatMap(Seen::crashes).map(old -> stable ? new ElasticState.Crashes(0, old.last()) : old);
        return instance.status()
                .flatMap(InstanceStatus::lastExit)
                .filter(exit -> exit.isCausedByInstance() && !hasCompleted(instance))
                .map(InstanceExit::at)
                .filter(at -> known.filter(old -> old.last().equals(at)).isEmpty())
                .map(at -> new ElasticState.Crashes(
                        known.map(ElasticState.Crashes::count).orElse(0) + 1, at))
                .or(() -> known);
    }

    /** A process that is started again, after a crash or on request, needs as long as a new one. */
    private static boolean isStarting(Resource<InstanceSpec, InstanceStatus> instance, Optional<Seen> was) {
        boolean ended = instance.status()
                .map(InstanceStatus::state)
                .filter(state -> state == InstanceStatus.State.FAILED
                        || state == InstanceStatus.State.STOPPED
                        || (state == InstanceStatus.State.UNREACHABLE
                                && instance.spec().updatesInPlace()))
                .isPresent();
        return instance.spec().wantsToRun()
                && (ended
                        || was.map(seen -> seen.starting() || seen.presence() == Presence.COMING)
                                .orElse(true));
    }

    private boolean isUnmanaged(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .filter(status -> status.state() == InstanceStatus.State.RUNNING)
                .flatMap(status -> lostSince(status.node()))
                .filter(since -> time.isAfter(since.plus(MemberRouters.AGENT_GRACE)))
                .isPresent();
    }

    private Optional<Instant> lostSince(String worker) {
        return resources
                .get(CoreKinds.NODE, worker)
                .flatMap(Resource::status)
                .filter(status -> status.state() == NodeStatus.State.LOST)
                .map(NodeStatus::since);
    }

    private boolean isDisplaced(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .flatMap(status -> resources.get(CoreKinds.NODE, status.node()))
                .filter(node -> node.spec().availability() != NodeSpec.Availability.ACTIVE
                        || node.status().filter(NodeStatus::stopsMachine).isPresent())
                .isPresent();
    }

    /** Returns an instance's health. A running instance without reports keeps its previous state. */
    private static Presence presence(
            Resource<InstanceSpec, InstanceStatus> instance, List<Health> healthReports, Optional<Seen> was) {
        InstanceStatus.State state =
                instance.status().map(InstanceStatus::state).orElse(InstanceStatus.State.PENDING);
        if (state == InstanceStatus.State.PENDING) {
            return Presence.COMING;
        }
        if (state != InstanceStatus.State.RUNNING) {
            return Presence.SILENT;
        }
        if (healthReports.isEmpty()) {
            return was.map(Seen::presence).orElse(Presence.COMING);
        }
        // An idle report says nothing about health, so it cannot make an unhealthy instance healthy.
        boolean silent = was.filter(seen -> seen.presence() == Presence.SILENT).isPresent();
        return healthReports.stream().anyMatch(o -> o == Health.UP || (o == Health.IDLE && !silent))
                ? Presence.HEALTHY
                : Presence.SILENT;
    }
}
