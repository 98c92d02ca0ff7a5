package dev.covey.master.elastic.control;

import dev.covey.master.elastic.autoscaler.Autoscaler;
import dev.covey.master.elastic.autoscaler.LoadSample;
import dev.covey.master.elastic.balancers.BalancerDrainer;
import dev.covey.master.elastic.balancers.FailedChecks;
import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.master.elastic.settings.NodePortAllocator;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ElasticState.Version;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.groups.HealthCheckState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.groups.SpreadState;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.networks.IpAddressAllocator;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.HealthCheck;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.SecretBinding;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans one reconciliation of an elastic cluster. Used once. */
final class ElasticReconciler {

    private static final int MAX_BASE = 56;

    /** An instance that fails its checks for a shorter time is not worth a word in the status. */
    private static final Duration NOTICE_AFTER = Duration.ofSeconds(10);

    /** Only time makes the first instances steady, and the creator of the cluster is waiting for that. */
    private static final Duration FIRST_VERSION_INTERVAL = Duration.ofSeconds(1);

    private final Resource<ClusterSpec, ClusterStatus> cluster;
    private final ElasticSpec spec;
    private final ElasticState before;
    private final OwnedResources all;
    private final Resources resources;
    private final ReconcileContext context;
    private final InstanceLoadSource loads;
    private final ElasticMetrics history;
    private final TransactionBuilder builder;
    private final VersionHistory versions;
    private final JobScheduler jobs;
    private final InPlaceUpdater inPlace;

    ElasticReconciler(
            Resource<ClusterSpec, ClusterStatus> cluster,
            OwnedResources all,
            Resources resources,
            ReconcileContext context,
            InstanceLoadSource loads,
            ElasticMetrics history,
            TransactionBuilder builder) {
        this.cluster = cluster;
        ElasticSpec stored = ElasticSpec.of(cluster.spec()).orElseThrow();
        this.before = ElasticState.of(resources.view(), cluster.id())
                .orElseGet(() -> ElasticState.first(stored.initialSize()));
        this.spec = stored.savedRollout().isPresent()
                        && RolloutStatus.current(resources, cluster.id(), stored, before, context.time())
                                .isSettled()
                ? stored.overridingRollout(Optional.empty())
                : stored;
        this.all = all;
        this.resources = resources;
        this.context = context;
        this.loads = loads;
        this.history = history;
        this.builder = builder;
        this.versions = new VersionHistory(resources.view(), cluster.id());
        this.jobs = new JobScheduler(new JobRuns(cluster, resources, context.time()), context, builder);
        this.inPlace = new InPlaceUpdater(spec, before, all, resources);
    }

    /** Returns a plan that creates and deletes at most {@code most} instances each. */
    ReconcilePlan plan(int most) {
        Optional<ElasticState> stopped =
                new StopPlanner(cluster, all, resources, context, builder).reconcile(spec, before, most);
        if (stopped.isPresent()) {
            return save(stopped.get(), Optional.empty());
        }
        Optional<String> occupant = inPlace.predecessor();
        if (occupant.isPresent()) {
            String why =
                    "It waits until '%s', whose service is deleted, has left its volume.".formatted(occupant.get());
            return save(
                    before.withStatus(new ClusterStatus(ClusterStatus.State.PROVISIONING, why, List.of())),
                    Optional.empty());
        }
        List<JobRun> ended = jobs.runs().finish(builder);

        ReleasePlanner release = new ReleasePlanner(jobs.runs(), before, context);
        Optional<JobRun> run = release.reconcile(ended, builder);
        if (run.isPresent()) {
            boolean failed = run.get().state() == JobRun.RunState.FAILED;
            event(
                    failed ? Severity.WARNING : Severity.NOTICE,
                    "cluster_release",
                    "'%s': %s".formatted(cluster.name(), run.get().message()));
            return save(before.with(run.get()), Optional.empty());
        }
        Optional<ElasticState> updating = inPlace.reconcile(context.time(), builder);
        if (updating.isPresent()) {
            return save(updating.get(), Optional.empty());
        }
        ObservedMembers observedMembers = new ObservedMembers(cluster.id(), resources, all, before, context.time());
        List<ElasticMember> members =
                new InternalClients(all, before.drains(), loads).applyTo(observedMembers.members());
        Optional<ClusterVersion.Failure> failure =
                new FailureDetector(spec, before, resources, context.time()).detect(members);
        Optional<Version> predecessor = before.predecessorOf(spec.version());
        if (failure.isPresent() && predecessor.isPresent()) {
            if (!mayBeOlderThanData(predecessor.get(), members)) {
                return save(rollBack(predecessor.get(), members, failure.get().message()), failure);
            }
            failure = failure.map(cause -> new ClusterVersion.Failure(
                    cause.message() + " " + ClusterVersion.NOT_ROLLED_BACK, cause.instance(), cause.node()));
        }
        HealthCheckGuard guard = new HealthCheckGuard(spec, before, members, context.time());
        Optional<HealthCheck> working = guard.toRestore();
        if (working.isPresent()) {
            return save(restore(working.get(), guard.checked()), failure);
        }
        return save(converge(observedMembers, members, release.notice(), most), failure);
    }

    /** Undoes a change of the health check. The next pass gives the load balancers the restored one. */
    private ElasticState restore(HealthCheck working, Stream<ElasticMember> failing) {
        String why = failing.map(
                        member -> FailedChecks.why(resources, resources.require(GuestKinds.INSTANCE, member.id())))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(" "::concat)
                .orElse("");
        String message = "No instance passed the new health check, so the previous one is back." + why;
        builder.update(cluster, new ElasticClusterSpec(spec.withListener(working.applyTo(spec.listener()))));
        event(Severity.WARNING, "health_check_restored", "'%s': %s".formatted(cluster.name(), message));
        ClusterStatus status = before.status();
        return before.withStatus(new ClusterStatus(status.state(), status.why(), List.of(message)))
                .withHealthCheck(Optional.of(new HealthCheckState(
                        spec.version(),
                        working,
                        Optional.empty(),
                        Optional.of(new ElasticState.Refusal(context.time(), message)))));
    }

    /**
     * Returns whether a rollback would start a version from before a restore on data that may have been converted
     * since.
     */
    private boolean mayBeOlderThanData(Version proven, List<ElasticMember> members) {
        Instant created =
                versions.find(proven.number()).map(ClusterVersion::createdAt).orElse(Instant.MIN);
        return spec.shape() instanceof WorkloadShape.StatefulService
                && members.stream().anyMatch(member -> member.version() != proven.number())
                && RecoveryRecord.happenedSince(resources.view(), created);
    }

    private ElasticState converge(
            ObservedMembers observedMembers, List<ElasticMember> observed, Optional<String> notice, int most) {
        MemberDrainer.Result drains = new MemberDrainer(spec, all.members(), observed, before.drains(), context.time())
                .reconcile(resources, builder);
        List<ElasticMember> members = observed.stream()
                .map(m -> drains.replaceFirst().contains(m.id()) ? m.asDisplaced() : m)
                .map(m -> drains.leave().contains(m.id()) ? m.asLeaving(context.time()) : m)
                .toList();
        boolean blocked = ReleasePlanner.blocks(spec, before);
        ElasticState sized = before.sized(size(members));
        int refused = before.refused() > spec.version() ? before.refused() : 0;
        Optional<ElasticState.Refusal> refusal = before.refusal().filter(_ -> refused != 0);
        Version wanted = new Version(spec.version(), spec.member());
        SpreadRebalancer.Result spread =
                new SpreadRebalancer(resources, spec, members, context.time()).next(before.spread(), sized.size());
        VersionWatch watch = new VersionWatch(spec, before, sized.size(), members, resources, context.time());
        ReplicaPlanner.Steps steps = inPlace.restrict(steps(watch, refused, spread.state()));
        Set<String> standingBy = watch.standingBy();
        Set<String> removed = steps.remove().stream()
                .filter(id -> !standingBy.contains(id))
                .limit(most)
                .collect(Collectors.toUnmodifiableSet());
        all.members().stream().filter(m -> removed.contains(m.id())).forEach(builder::delete);
        members.stream()
                .filter(m -> steps.leave().contains(m.id()) && m.isOverdue(spec.lifecycle(), context.time()))
                .limit(most)
                .forEach(m -> event(
                        Severity.NOTICE, "instance_replaced", DeadlineNotice.missed(name(m), m, spec.lifecycle())));
        int last = createInstances(steps, most, wanted, blocked);
        Map<String, Instant> leaving = leaving(members, steps.leave(), removed);
        Set<String> outOfService = new HashSet<>(leaving.keySet());
        outOfService.addAll(drains.state().suspended().keySet());
        boolean reached = !(spec.shape() instanceof WorkloadShape.Application)
                || new LoadBalancerPlanner(cluster, resources, all, context, builder)
                        .reconcile(spec, outOfService, removed, healthy(members));
        List<ElasticMember> after = members.stream()
                .map(m -> watch.isServing() && steps.leave().contains(m.id()) ? m.asLeaving(context.time()) : m)
                .toList();
        ElasticStatusBuilder statusBuilder = new ElasticStatusBuilder(
                spec, sized.size(), wanted.number(), after, before.status().state(), resources);
        Optional<Version> proven =
                statusBuilder.isDone() && !blocked && watch.works() ? Optional.of(wanted) : before.proven();
        Optional<HealthCheckState> healthCheck = new HealthCheckGuard(spec, before, observed, context.time()).next();
        List<String> warnings = warnings(healthCheck, refusal, spread);
        return new ElasticState(
                sized.size(),
                sized.decisions(),
                last,
                proven,
                refused,
                leaving,
                seen(members, removed),
                reached
                        ? explained(
                                jobs.failure()
                                        .orElseGet(() -> statusBuilder.status(warnings, all, observedMembers.fault())),
                                notice,
                                members)
                        : statusBuilder.withoutLoadBalancer(),
                statusBuilder.healthyCount(),
                refusal,
                spread.state(),
                drains.state(),
                before.release(),
                jobs.reconcile(before.nextRun()),
                before.progress(),
                healthCheck,
                watch.fallback().filter(_ -> proven.map(Version::number).equals(Optional.of(spec.version()))));
    }

    /** Until the release command has succeeded, the cluster grows with the previous version or not at all. */
    private int createInstances(ReplicaPlanner.Steps steps, int most, Version wanted, boolean blocked) {
        int fresh = Math.min(steps.make(), most);
        int again = Math.min(steps.again(), most - fresh);
        return blocked
                ? before.proven()
                        .map(previous -> createInstances(fresh, previous, before.last()))
                        .orElse(before.last())
                : createInstances(again, before.proven().orElse(wanted), createInstances(fresh, wanted, before.last()));
    }

    private List<String> warnings(
            Optional<HealthCheckState> healthCheck,
            Optional<ElasticState.Refusal> refusal,
            SpreadRebalancer.Result spread) {
        return Stream.of(
                        RollbackNotice.warning(healthCheck.flatMap(HealthCheckState::undone), context.time()),
                        RollbackNotice.warning(refusal, context.time()),
                        spread.warning(),
                        new SiteDirectory(resources).warning(cluster))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Set<String> healthy(List<ElasticMember> members) {
        return members.stream()
                .filter(ElasticMember::isHealthy)
                .map(ElasticMember::id)
                .collect(Collectors.toSet());
    }

    /** Adds what the cluster is waiting for: the release command, or the deadline of an instance. */
    private ClusterStatus explained(ClusterStatus status, Optional<String> release, List<ElasticMember> members) {
        Optional<String> deadline = members.stream()
                .filter(m -> !(spec.shape() instanceof WorkloadShape.StatefulService)
                        && m.stays()
                        && !m.ended()
                        && m.hasBeen(ElasticState.Presence.SILENT, NOTICE_AFTER, context.time()))
                .findFirst()
                .map(m -> DeadlineNotice.pending(name(m), m, spec.lifecycle()));
        String why = Stream.of(release, Optional.of(status.why()), deadline)
                .flatMap(Optional::stream)
                .filter(sentence -> !sentence.isEmpty())
                .collect(Collectors.joining(" "));
        boolean failed = before.failedRelease(spec.version()).isPresent();
        return new ClusterStatus(failed ? ClusterStatus.State.DEGRADED : status.state(), why, status.warnings());
    }

    private String name(ElasticMember member) {
        return resources.require(GuestKinds.INSTANCE, member.id()).name();
    }

    private ReplicaPlanner.Steps steps(VersionWatch watch, int refused, SpreadState spread) {
        Duration drain = spec.listener().drainTimeout();
        Predicate<ElasticMember> mustGo = m -> m.version() == refused || spread.isMoving(m.id());
        // An old value may have leaked or stopped working, so a lazy cluster does not keep it either.
        boolean rotated = all.members().stream().anyMatch(m -> SecretBinding.isRotated(m.spec(), spec.member()));
        RolloutPolicy wanted = rotated ? spec.rollout().withMode(RolloutPolicy.Mode.ROLLING) : spec.rollout();
        RolloutPolicy rollout = ReleasePlanner.blocks(spec, before) ? wanted.paused() : watch.pace(wanted);
        return new ReplicaPlanner(
                        watch.size(), spec.version(), rollout, drain, spec.lifecycle(), context.time(), resources)
                .next(watch.members().stream()
                        .map(m -> mustGo.test(m) ? m.asDisplaced() : m)
                        .toList());
    }

    /**
     * Makes the last working version the wanted one, with its instances that stand by. The next pass replaces the
     * failed ones.
     */
    private ElasticState rollBack(Version proven, List<ElasticMember> members, String message) {
        ElasticSpec restored = spec.rolledBack(proven.number(), withPresentData(proven.member()))
                .withListener(versions.withCheckOf(proven.number(), listenerOf(proven)));
        builder.update(cluster, new ElasticClusterSpec(restored));
        event(Severity.WARNING, "rollout_given_up", "'%s': %s".formatted(cluster.name(), message));
        Map<String, Instant> leaving = new HashMap<>(before.leaving());
        members.stream()
                .filter(member -> before.hasProven(spec.version()) && member.version() == proven.number())
                .forEach(member -> leaving.remove(member.id()));
        return before.withLeaving(leaving)
                .rolledBack(spec.version(), new ElasticState.Refusal(context.time(), message));
    }

    /** An earlier version runs on the data of today. */
    private InstanceSpec withPresentData(InstanceSpec earlier) {
        return earlier.onWorker()
                .<InstanceSpec>map(template -> AutomaticMounts.carry(
                        resources, cluster.id(), spec.member().onWorker().orElseThrow(), template))
                .orElse(earlier);
    }

    /** A version without a port has no load balancer. Any other gets back the port that the failed one has changed. */
    private ElasticSpec.ListenerSpec listenerOf(Version version) {
        ElasticSpec.ListenerSpec listener = spec.listener();
        Optional<ClusterVersion> kept = versions.find(version.number())
                .filter(each -> spec.shape() instanceof WorkloadShape.Application
                        && (listener.port() == 0 || canMoveBack(each.port())));
        if (kept.isPresent()) {
            return listener.withPort(kept.get().port())
                    .withInstancePort(kept.get().instancePort());
        }
        int port = instancePort(version);
        return port == 0 ? listener.withPort(0) : listener.withInstancePort(port);
    }

    /** Port 80 is left out, because the protocol decides whether it is shared, and that is no part of a version. */
    private boolean canMoveBack(int port) {
        return !List.of(
                                0,
                                SharedPorts.HTTP,
                                spec.listener().port(),
                                spec.listener().tlsPort())
                        .contains(port)
                && ClaimRegistry.of(resources).isFree(Claim.Owner.of(cluster).port("", port, ClaimUse.BALANCER));
    }

    /** Returns the port that a version's instances listen on. In a cloud, all versions have the same. */
    private int instancePort(Version version) {
        return versions.find(version.number())
                .filter(_ -> spec.shape().hasWorkerBalancers())
                .map(ClusterVersion::instancePort)
                .orElse(spec.listener().instancePort());
    }

    private ReconcilePlan save(ElasticState planned, Optional<ClusterVersion.Failure> failure) {
        ElasticState after =
                planned.withProgress(RolloutFacts.read(resources, cluster.id(), spec, planned, spec.version())
                        .progress(context.time()));
        Set<Integer> running = all.members().stream()
                .flatMap(member -> member.spec().owner().flatMap(InstanceSpec.Owner::memberVersion).stream())
                .collect(Collectors.toSet());
        versions.record(spec, before.proven(), running, after, failure, context.time(), builder);
        Optional<StoreRow> row = resources.view().get(ElasticState.row(cluster.id()));
        if (row.isEmpty() || !after.equals(before)) {
            builder.expect(
                    ElasticState.row(cluster.id()),
                    row.map(StoreRow::modRevision).orElse(0L));
            builder.put(after.put(cluster.id()));
            emitEvents(after);
        }
        return ReconcilePlan.of(builder, "%d of %d healthy".formatted(after.healthy(), after.size()))
                .withRequeueAfter(
                        after.proven().isEmpty() && after.healthy() > 0
                                ? FIRST_VERSION_INTERVAL
                                : ElasticController.RESYNC_INTERVAL);
    }

    private ElasticState.Decision size(List<ElasticMember> members) {
        if (spec.shape() instanceof WorkloadShape.Job) {
            return new ElasticState.Decision(context.time(), 0, 0, "");
        }
        ScalingPolicy policy = spec.scale().at(context.time());
        Map<String, List<List<InstanceLoadSource.Point>>> points = new HashMap<>();
        Map<String, List<InstanceLoadSource.Point>> waits = new HashMap<>();
        for (Resource<InstanceSpec, InstanceStatus> member : all.members()) {
            String node = member.status().map(InstanceStatus::node).orElse("");
            waits.put(member.id(), loads.waiting(node, member.id()));
            String which = isNode() ? "" : member.id();
            points.put(
                    member.id(),
                    metricSources(member)
                            .map(place -> loads.of(place, which, policy.metric()))
                            .toList());
        }
        List<LoadSample> past = LoadHistory.of(members, points, waits, policy.capacity(), context.time());
        history.sample(cluster.id(), before, past, all.balancers(), context.time());
        Autoscaler.Decision decision = new Autoscaler(policy)
                .decide(before.size(), past, Duration.between(before.lastChange(false), context.time()));
        return new ElasticState.Decision(context.time(), before.size(), decision.size(), decision.why());
    }

    /** Returns whether the instances are cloud servers that report their own metrics as workers. */
    private boolean isNode() {
        return spec.shape() instanceof WorkloadShape.VpnWorkers workers && workers.inCloud();
    }

    /** Returns the sources of an instance's metrics: its worker, its load balancers or the cloud. */
    private Stream<String> metricSources(Resource<InstanceSpec, InstanceStatus> member) {
        if (isNode()) {
            return ElasticWorkerSetup.node(resources, member.id()).map(Resource::id).stream();
        }
        if (spec.shape().inCloud()) {
            return Stream.of(cluster.id());
        }
        return spec.scale().metric() == ScalingPolicy.Metric.CPU
                ? Stream.of(member.status().map(InstanceStatus::node).orElse(""))
                : all.balancers().stream()
                        .filter(balancer -> BalancerDrainer.isReporting(resources, balancer.spec()))
                        .map(balancer -> balancer.spec().node());
    }

    /** Creates instances and returns the last sequence number used. */
    private int createInstances(int count, Version wanted, int last) {
        if (count == 0) {
            return last;
        }
        String base = DisplayNames.prefix(cluster.name(), MAX_BASE);
        NodePortAllocator ports = new NodePortAllocator(resources);
        Optional<IpAddressAllocator> addresses = addresses(wanted);
        int number = last;
        for (int made = 0; made < count; made++) {
            number++;
            while (resources
                    .view()
                    .get(Key.nameRow(GuestKinds.INSTANCE, base + "-" + number))
                    .isPresent()) {
                number++;
            }
            String id = context.id(cluster.id() + " " + number);
            var owner = new InstanceSpec.MemberOwner(cluster.id(), wanted.number());
            String address = addresses.map(a -> a.next(id)).orElse("");
            InstanceSpec instance = spec.shape() instanceof WorkloadShape.Application && instancePort(wanted) == 0
                    ? wanted.member().onWorker().orElseThrow().ownedBy(owner, List.of(), address)
                    : wanted.member()
                            .ownedBy(owner, port(ports, id, instancePort(wanted)), address)
                            .running(!(spec.shape() instanceof WorkloadShape.VpnWorkers));
            builder.create(ResourceMeta.first(id, base + "-" + number, context.time()), instance);
        }
        return number;
    }

    /** Returns the address allocator, guarding the transaction against concurrent allocations. */
    private Optional<IpAddressAllocator> addresses(Version wanted) {
        LaunchSettings setting = wanted.member().setting();
        if (setting.runsInCloud() || setting.network().isEmpty()) {
            return Optional.empty();
        }
        builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE));
        return Optional.of(IpAddressAllocator.of(resources, setting.network()));
    }

    /** Servers in a cloud have addresses of their own, and need no port of a worker. */
    private PublishedPort port(NodePortAllocator ports, String id, int inside) {
        return switch (spec.shape()) {
            case WorkloadShape.Application _ -> new PublishedPort(ports.next(id), inside);
            case WorkloadShape.CloudServers _ -> new PublishedPort(inside, inside);
            case WorkloadShape.VpnWorkers workers -> {
                int own = workers.inCloud() ? ElasticWorkerSetup.PORT : ports.next(id);
                yield new PublishedPort(own, own);
            }
        };
    }

    private Map<String, Instant> leaving(List<ElasticMember> members, Set<String> from, Set<String> removed) {
        Map<String, Instant> leaving = new HashMap<>();
        for (ElasticMember member : members) {
            member.leaving().ifPresent(since -> leaving.put(member.id(), since));
            if (from.contains(member.id())) {
                leaving.putIfAbsent(member.id(), context.time());
            }
        }
        leaving.keySet().removeAll(removed);
        return leaving;
    }

    private static Map<String, ElasticState.Seen> seen(List<ElasticMember> members, Set<String> removed) {
        Map<String, ElasticState.Seen> seen = new HashMap<>();
        members.stream().filter(m -> !removed.contains(m.id())).forEach(m -> seen.put(m.id(), m.seen()));
        return seen;
    }

    private void emitEvents(ElasticState after) {
        if (after.size() != before.size()) {
            ElasticState.Decision last = after.decisions().getLast();
            event(
                    Severity.NOTICE,
                    "cluster_scaled",
                    "'%s' scales from %d to %s. %s"
                            .formatted(
                                    cluster.name(), last.from(), PluralForms.count(last.to(), "instance"), last.why()));
        }
        if (after.spread().move().isPresent()
                && !after.spread().move().equals(before.spread().move())) {
            event(
                    Severity.NOTICE,
                    "cluster_rebalancing",
                    "'%s' moves one instance to spread them evenly.".formatted(cluster.name()));
        }
        Function<ElasticState, Integer> proven =
                state -> state.proven().map(Version::number).orElse(0);
        if (proven.apply(before) != 0 && proven.apply(after) > proven.apply(before)) {
            event(Severity.NOTICE, "rollout_done", "All instances of '%s' are updated.".formatted(cluster.name()));
        }
    }

    private void event(Severity severity, String reason, String text) {
        context.event(builder, new EventSpec(severity, reason, cluster.key().toString(), text));
    }
}
