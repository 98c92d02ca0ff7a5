package dev.covey.master.guests.instances;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.SpreadPlacer;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceStatus;
import dev.covey.model.InstanceStatus.State;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/**
 * Derives the status of a scheduled instance and reschedules it when its class allows.
 *
 * <p>A singleton moves in two steps. First it is Unreachable in the store, from when on nobody confirms it on its
 * worker; only a later look, when all that was confirmed before has run out, gives it to another. So a worker that is
 * heard again between the two can never be confirmed for what is being started elsewhere.
 */
record InstanceRescheduler(
        Resources resources,
        WorkerSilenceTracker silence,
        ZoneOutageDetector outage,
        LeaseRevocationTracker tracker,
        StartFailureTracker failures,
        WorkerInventory workers,
        SpreadPlacer placer)
        implements MigrationPolicy.Rescheduling {

    @Override
    public InstanceStatus computeStatus(Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before) {
        InstanceClass kind = instance.spec().kind();
        String node = before.node();
        if (silence.isLeaseRevoked(node)) {
            failures.forget(instance.id(), node);
        }
        if (!kind.moves()) {
            return isReady(node)
                    ? afterStartFailure(instance, before).orElseGet(() -> reported(instance.id(), before))
                    : unreachable(before, "Its worker is not responding; it may be running.");
        }
        InstanceStatus reportedStatus = reported(instance.id(), before);
        Optional<String> serving = silence.isLeaseExpired(node) && reportedStatus.state() == State.RUNNING
                ? whyItMayServe(instance, node)
                : Optional.empty();
        if (serving.isPresent()) {
            return new InstanceStatus(State.RUNNING, node, serving.get(), before.before());
        }
        boolean singleton = kind == InstanceClass.SINGLETON;
        boolean withdrawn = !singleton || before.state().isWithdrawn();
        if (outage.shouldReschedule(node) && withdrawn) {
            return instance.spec().running()
                    ? failOver(instance.spec(), before)
                    : unreachable(before, "Its worker is not responding.");
        }
        if (singleton && silence.isLeaseRevoked(node)) {
            return unreachable(before, "Its worker is not responding, and stops it.");
        }
        if (silence.isLeaseExpired(node)) {
            return unreachable(before, "Its whole zone fell silent. It is started elsewhere after a minute.");
        }
        if (before.state() == State.UNREACHABLE && !silence.wasHeard(node)) {
            return before;
        }
        // Elastic clusters replace their own instances.
        boolean mayMove =
                instance.spec().owner().isEmpty() && instance.spec().running() && !movesOnlyByMigration(instance);
        return (mayMove ? moved(instance, before, reportedStatus) : afterStartFailure(instance, before))
                .orElse(reportedStatus);
    }

    /** Returns the reason to leave an instance on a silent worker, if there is one. */
    private Optional<String> whyItMayServe(Resource<WorkerInstanceSpec, InstanceStatus> instance, String node) {
        if (resources.get(Type.NODE, node).isEmpty()) {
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
                && outage.shouldReschedule(status.node());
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

    private boolean neverStarted(String instance, String node) {
        return ObservedInstance.of(resources.view(), instance)
                .filter(reportedStatus -> reportedStatus.node().equals(node) && reportedStatus.neverStarted())
                .isPresent();
    }

    /** Moves an instance off a drained worker, off one where it keeps failing, or back to its preferred worker. */
    private Optional<InstanceStatus> moved(
            Resource<WorkerInstanceSpec, InstanceStatus> instance,
            InstanceStatus before,
            InstanceStatus reportedStatus) {
        if (reportedStatus.state() == State.FAILED) {
            failures.note(instance.id(), before.node(), neverStarted(instance.id(), before.node()), silence.now());
        }
        WorkerInstanceSpec spec = instance.spec();
        ResourceRequirements requirements = workers.need(spec).failedOn(failures.of(instance.id()));
        String why = whyNotHere(instance, before.node(), requirements);
        if (why.isEmpty()) {
            return Optional.empty();
        }
        boolean singleton = spec.kind() == InstanceClass.SINGLETON;
        boolean moving = before.state() == State.MOVING;
        if (moving && !tracker.isLeaseExpired(instance.id(), silence.now())) {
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
        boolean emptied = resources
                .get(Type.NODE, node)
                .filter(n -> n.spec().availability() != NodeSpec.Availability.ACTIVE)
                .isPresent();
        if (emptied) {
            return "Its worker is drained.";
        }
        if (failures.shouldMove(instance.id(), node, neverStarted(instance.id(), node))) {
            return "It kept failing on its worker.";
        }
        String preferredNode = requirements.placement().prefer();
        boolean better = !preferredNode.isEmpty() && !preferredNode.equals(node);
        return better && placer.scheduler().hasPreferred(requirements)
                ? "Its preferred worker is available again."
                : "";
    }

    private boolean isReady(String node) {
        return resources
                .get(Type.NODE, node)
                .flatMap(Resource::status)
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isPresent();
    }

    private InstanceStatus failOver(WorkerInstanceSpec instance, InstanceStatus before) {
        ResourceRequirements requirements = workers.needAfterLoss(instance);
        return placer.place(instance, requirements)
                .map(candidateNode -> new InstanceStatus(State.PENDING, candidateNode.id(), "", before.node()))
                .orElseGet(() -> unreachable(
                        before,
                        "Its worker is not responding. " + placer.scheduler().why(requirements)));
    }

    private static InstanceStatus unreachable(InstanceStatus before, String why) {
        return new InstanceStatus(State.UNREACHABLE, before.node(), why, before.before());
    }

    /** Returns the status reported by the current worker, ignoring earlier workers. */
    private InstanceStatus reported(String instance, InstanceStatus before) {
        Optional<ObservedInstance> observed = ObservedInstance.of(resources.view(), instance)
                .filter(reportedStatus -> reportedStatus.node().equals(before.node()));
        return new InstanceStatus(
                observed.map(InstanceRescheduler::state).orElse(State.PENDING),
                before.node(),
                observed.map(ObservedInstance::why).orElse(""),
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
