package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.placement.FailoverCheck;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.placement.VolumeFullness;
import dev.covey.master.guests.placement.VolumeStatusPlanner;
import dev.covey.master.guests.scheduler.CandidateNode;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.SpreadPlacer;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.InstanceStatus.State;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Derives the status of a scheduled instance and reschedules it when its class allows.
 *
 * <p>A singleton moves in two steps. First, the store marks it as Unreachable, and from then on no master renews its
 * lease on the old worker. Second, a later pass assigns it to another worker, once all earlier leases have expired. So
 * if the old worker reconnects between the two steps, it cannot get a lease for an instance that is being started
 * elsewhere.
 */
public record InstanceRescheduler(
        Resources resources,
        WorkerSilenceTracker silence,
        ZoneOutageDetector outage,
        LeaseRevocationTracker tracker,
        StartFailureTracker failures,
        WorkerInventory workers,
        SpreadPlacer placer,
        Instant time)
        implements MigrationPolicy.Rescheduling, VolumeStatusPlanner.Fencing {

    private static final Duration FIRST_REPORT = Duration.ofSeconds(5);

    @Override
    public InstanceStatus computeStatus(Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before) {
        InstanceClass kind = instance.spec().kind();
        String node = before.node();
        if (silence.isSilent(node)) {
            failures.forget(instance.id(), node);
        }
        if (!kind.moves()) {
            return nodeStatus(node).filter(NodeStatus::hasCurrentReports).isPresent()
                    ? afterStartFailure(instance, before).orElseGet(() -> reported(instance.id(), before))
                    : unreachable(before, "Its worker is not responding; it may be running.");
        }
        InstanceStatus reportedStatus = reported(instance.id(), before);
        // A worker that has announced its absence is expected to be unresponsive.
        Optional<InstanceStatus> afterSilence =
                isRestarting(node) ? Optional.empty() : afterSilence(instance, before, reportedStatus);
        if (afterSilence.isPresent()) {
            return afterSilence.get();
        }
        // Elastic clusters replace their own instances.
        boolean mayMove =
                instance.spec().owner().isEmpty() && instance.spec().running() && !movesOnlyByMigration(instance);
        return (mayMove ? moved(instance, before, reportedStatus) : afterStartFailure(instance, before))
                .or(() -> new FailedFailover(this, node).plan(instance, before, reportedStatus))
                .orElse(reportedStatus);
    }

    /**
     * Returns the status of a replica or singleton whose worker is unresponsive; empty if its last report still holds.
     */
    private Optional<InstanceStatus> afterSilence(
            Resource<WorkerInstanceSpec, InstanceStatus> instance,
            InstanceStatus before,
            InstanceStatus reportedStatus) {
        String node = before.node();
        Optional<String> serving = silence.isLost(node) && reportedStatus.state() == State.RUNNING
                ? whyItMayServe(instance, node)
                : Optional.empty();
        if (serving.isPresent()) {
            return Optional.of(new InstanceStatus(State.RUNNING, node, serving.get(), before.before()));
        }
        boolean singleton = instance.spec().kind() == InstanceClass.SINGLETON;
        if (singleton ? isFenced(instance.spec(), before) : outage.shouldReschedule(node)) {
            SharingGroup group = SharingGroup.of(resources, instance);
            return Optional.of(
                    group.shouldRun()
                            ? failOver(instance, group, before)
                            : unreachable(before, "Its worker is not responding."));
        }
        if (singleton && silence.isLeaseRevoked(node)) {
            return Optional.of(unreachable(before, "Its worker is not responding, and stops it."));
        }
        if (silence.isLost(node)) {
            return Optional.of(
                    singleton
                            ? before.because(
                                    silence.isStoodInFor(node)
                                            ? "Its worker's agent is down. It keeps running, but its volumes are not replicated."
                                            : "Its worker is not responding, but its lease has not run out yet.")
                            : unreachable(
                                    before,
                                    "All nodes of its zone stopped responding. It is started elsewhere after a minute."));
        }
        return Optional.of(before).filter(_ -> before.state() == State.UNREACHABLE && !silence.wasHeard(node));
    }

    /** Returns the reason to leave an instance on an unresponsive worker, if there is one. */
    private Optional<String> whyItMayServe(Resource<WorkerInstanceSpec, InstanceStatus> instance, String node) {
        if (resources.get(CoreKinds.NODE, node).isEmpty()) {
            return Optional.empty(); // a compromised worker may well go on serving
        }
        ServingWitnesses witnesses = new ServingWitnesses(resources, silence);
        if (witnesses.confirm(instance)) {
            return Optional.of("Its worker is not heard from, but it still serves.");
        }
        return outage.shouldReschedule(node) && witnesses.awaitsCheck(instance, node)
                ? Optional.of("Its worker is not heard from. A new load balancer is checking it.")
                : Optional.empty();
    }

    @Override
    public boolean isFenced(WorkerInstanceSpec instance, InstanceStatus status) {
        return instance.kind() == InstanceClass.SINGLETON
                && status.state().isWithdrawn()
                && silence.isLeaseExpired(status.node())
                && outage.shouldReschedule(status.node());
    }

    /** Returns the status of an instance that may keep running, but may neither start nor fail over. */
    InstanceStatus awaitVolumes(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before, String why) {
        InstanceStatus reportedStatus = reported(instance.id(), before);
        boolean known =
                nodeStatus(before.node()).filter(NodeStatus::hasCurrentReports).isPresent();
        boolean settled = reportedStatus.state() == State.RUNNING || reportedStatus.state() == State.STOPPED;
        return known && settled
                ? reportedStatus.because(why)
                : new InstanceStatus(State.PENDING, before.node(), why, before.before());
    }

    /**
     * Returns the next status of an instance that is moving to the worker that has its data. A singleton first waits
     * for its lease.
     */
    InstanceStatus followData(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before, String node, String why) {
        if (node.equals(before.node())) {
            return reported(instance.id(), before);
        }

        boolean mayStart = instance.spec().kind() != InstanceClass.SINGLETON
                || (before.state() == State.MOVING
                        && tracker.isLeaseExpired(instance.id(), silence.timeouts(before.node()), silence.now()));
        return mayStart
                ? new InstanceStatus(State.PENDING, node, why, before.node())
                : new InstanceStatus(State.MOVING, before.node(), why, before.before());
    }

    /** Moves an instance that otherwise stays put, if its worker could never start it. */
    private Optional<InstanceStatus> afterStartFailure(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before) {
        String node = before.node();
        if (!instance.spec().running() || !neverStarted(instance.id(), node) || movesOnlyByMigration(instance)) {
            return Optional.empty();
        }
        failures.note(instance.id(), node, true, silence.now());
        if (!failures.shouldMove(instance.id(), node, true)) {
            return Optional.empty();
        }
        ResourceRequirements requirements = workers.need(instance.spec()).failedOn(failures.of(instance.id()));
        String why = "Its worker could not start it. "
                + reported(instance.id(), before).why();
        return placer.place(instance.spec(), requirements)
                .map(candidateNode -> new InstanceStatus(State.PENDING, candidateNode.id(), why, node));
    }

    /** An instance with volumes would leave its data behind, and a migrating one has a target. */
    private boolean movesOnlyByMigration(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return !instance.spec().options().volumes().isEmpty()
                || InstanceMigration.active(resources.view(), instance.id()).isPresent();
    }

    boolean neverStarted(String instance, String node) {
        return ObservedInstance.of(resources.view(), instance)
                .filter(reportedStatus -> reportedStatus.node().equals(node) && reportedStatus.neverStarted())
                .isPresent();
    }

    /** Moves an instance off a drained worker, off one where it keeps failing, or back to its preferred worker. */
    private Optional<InstanceStatus> moved(
            Resource<WorkerInstanceSpec, InstanceStatus> instance,
            InstanceStatus before,
            InstanceStatus reportedStatus) {
        WorkerInstanceSpec spec = instance.spec();
        boolean singleton = spec.kind() == InstanceClass.SINGLETON;
        boolean failed = reportedStatus.state() == State.FAILED;
        boolean neverStarted = neverStarted(instance.id(), before.node());
        if (singleton && !neverStarted && (failed || reportedStatus.state() == State.RUNNING)) {
            failures.forget(instance.id(), before.node()); // once it has run, it stays with its disk
        } else if (failed) {
            failures.note(instance.id(), before.node(), neverStarted, silence.now());
        }
        ResourceRequirements requirements = workers.need(spec).failedOn(failures.of(instance.id()));
        String why = whyNotHere(instance, before.node(), requirements);
        boolean moving = before.state() == State.MOVING;
        if (why.isEmpty()) {
            return Optional.empty();
        }
        if (moving && !tracker.isLeaseExpired(instance.id(), silence.timeouts(before.node()), silence.now())) {
            return Optional.of(before);
        }
        return placer.place(spec, requirements)
                .map(candidateNode -> singleton && !moving
                        ? new InstanceStatus(State.MOVING, before.node(), why, before.before())
                        : new InstanceStatus(State.PENDING, candidateNode.id(), why, before.node()));
    }

    /** Returns the reason to move the instance; empty if it can stay. */
    private String whyNotHere(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, String node, ResourceRequirements requirements) {
        boolean keptFailing = failures.shouldMove(instance.id(), node, neverStarted(instance.id(), node));
        String failure = keptFailing ? "It kept failing on its worker." : "";
        if (instance.spec().kind() == InstanceClass.SINGLETON) {
            return failure; // for any other reason it migrates, with its disk
        }
        boolean emptied = resources
                .get(CoreKinds.NODE, node)
                .filter(n -> n.spec().availability() != NodeSpec.Availability.ACTIVE)
                .isPresent();
        if (emptied) {
            return "Its worker is drained.";
        }
        if (nodeStatus(node).filter(NodeStatus::stopsMachine).isPresent()) {
            return "Its worker is shutting down.";
        }
        String preferredNode = requirements.placement().prefer();
        boolean better = !keptFailing && !preferredNode.isEmpty() && !preferredNode.equals(node);
        return better && placer.scheduler().hasPreferred(requirements)
                ? "Its preferred worker is available again."
                : failure;
    }

    private Optional<NodeStatus> nodeStatus(String node) {
        return resources.get(CoreKinds.NODE, node).flatMap(Resource::status);
    }

    private boolean isRestarting(String node) {
        return nodeStatus(node).flatMap(NodeStatus::absence).isPresent();
    }

    private InstanceStatus failOver(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, SharingGroup group, InstanceStatus before) {
        Optional<String> obstacle = new OwnDiskData(resources, instance)
                .whyNoFailover(before.node())
                .or(() -> group.whyHeld(instance.id()).map("It waits for its worker, because %s."::formatted))
                .or(() -> group.beside(instance.id()).stream()
                        .filter(other -> !mayLeave(other))
                        .findFirst()
                        .map(other -> "It fails over only together with instance '%s'.".formatted(other.name())))
                .or(() -> group.volumes().stream()
                        .flatMap(volume -> whyNoFailover(volume).stream())
                        .findFirst());
        if (obstacle.isPresent()) {
            return unreachable(before, obstacle.get());
        }
        List<ResourceRequirements> needs = group.members().stream()
                .map(member -> workers.needAfterLoss(member.spec()))
                .toList();
        Optional<CandidateNode> target = group.isAlone()
                ? placer.place(instance.spec(), needs.getFirst())
                : placer.scheduler().placeTogether(needs);
        return target.map(node -> new InstanceStatus(State.PENDING, node.id(), "", before.node()))
                .orElseGet(() -> unreachable(
                        before,
                        "Its worker is not responding. " + placer.scheduler().whyNotTogether(needs)));
    }

    /** Returns whether a singleton has certainly stopped, and would leave no data on its own disk behind. */
    private boolean mayLeave(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .filter(status -> !status.node().isEmpty())
                .map(status -> isFenced(instance.spec(), status)
                        && new OwnDiskData(resources, instance)
                                .whyNoFailover(status.node())
                                .isEmpty())
                .orElse(true);
    }

    @Override
    public Duration fencingTime(String node) {
        return silence.timeouts(node).rescheduled();
    }

    @Override
    public Optional<Instant> lastContact(String node) {
        return silence.liveness().lastLeaseRenewal(node).map(at -> time.minusNanos(silence.now() - at));
    }

    /** Goes by the instance's stored status and its last report. */
    @Override
    public boolean mayWrite(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.spec().kind() != InstanceClass.SINGLETON
                || instance.status()
                        .filter(status -> !status.node().isEmpty()
                                && status.state() != State.UNREACHABLE
                                && reported(instance.id(), status).state() != State.STOPPED)
                        .isPresent();
    }

    /** The end of the writes is recorded together with the withdrawal of the lease, or else in this pass. */
    private Optional<String> whyNoFailover(PlacedVolume volume) {
        Optional<Instant> writesEnded = volume.resource().status().flatMap(VolumeStatus::writesEnded);
        if (volume.isUnverified(resources.view())
                || volume.replicaNode()
                        .filter(node -> writesEnded.isEmpty() || hasJustReturned(node))
                        .isPresent()) {
            return Optional.of("Its worker is not responding.");
        }
        return writesEnded.flatMap(ended -> new FailoverCheck(resources, volume, ended).obstacle());
    }

    /** The stored report on a replica may still be from before its worker's absence. */
    private boolean hasJustReturned(String node) {
        return nodeStatus(node)
                .filter(status -> status.state() == NodeStatus.State.READY
                        && status.since().plus(FIRST_REPORT).isAfter(time))
                .isPresent();
    }

    private static InstanceStatus unreachable(InstanceStatus before, String why) {
        return new InstanceStatus(State.UNREACHABLE, before.node(), why, before.before());
    }

    /** Returns the status reported by the current worker, ignoring earlier workers. */
    private InstanceStatus reported(String instance, InstanceStatus before) {
        Optional<ObservedInstance> observed = ObservedInstance.of(resources.view(), instance)
                .filter(reportedStatus -> reportedStatus.node().equals(before.node()));
        State state = observed.map(InstanceRescheduler::state).orElse(State.PENDING);
        return new InstanceStatus(
                state,
                before.node(),
                observed.map(ObservedInstance::why).orElse("")
                        + (state == State.FAILED ? VolumeFullness.note(resources, instance) : ""),
                before.before(),
                observed.flatMap(ObservedInstance::applied));
    }

    private static State state(ObservedInstance observed) {
        return switch (observed.state()) {
            case ACTIVE -> State.RUNNING;
            case STOPPED -> State.STOPPED;
            case PREPARING, WAITING -> State.PENDING;
            case FAILED, UNSTARTABLE, REFUSED, DRAINING, DELETED -> State.FAILED;
        };
    }
}
