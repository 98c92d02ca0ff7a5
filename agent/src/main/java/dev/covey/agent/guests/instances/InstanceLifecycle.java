package dev.covey.agent.guests.instances;

import dev.covey.agent.guests.instances.LifecycleDecision.Fact;
import dev.covey.agent.guests.instances.LifecycleStatus.Outcome;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.ItemStatus;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves one instance towards its assignment. A step gathers the facts, lets {@link LifecycleDecision} choose an action
 * and {@link LifecycleEffects} perform it, and repeats that until an action has a status to report. See
 * {@code docs/instance-lifecycle.md}. Not thread-safe.
 */
final class InstanceLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceLifecycle.class);

    /** A step needs more only if calls to the engine succeed without an effect. */
    private static final int MAX_ACTIONS = 16;

    private final InstanceReconciler.Dependencies dependencies;
    private final OverlappingStarts starts;
    private final InstanceMarks marks;
    private final BooleanSupplier machineIsStopping;
    private final LifecycleMemory memory;

    /** The assignment at the last step that was free to act. */
    private InstanceItem previous = InstanceItem.getDefaultInstance();

    InstanceLifecycle(
            InstanceReconciler.Dependencies dependencies, OverlappingStarts starts, BooleanSupplier machineIsStopping) {
        this.starts = starts;
        this.dependencies = dependencies;
        this.marks = dependencies.marks();
        this.machineIsStopping = machineIsStopping;
        this.memory = new LifecycleMemory(dependencies.engine(), dependencies.background());
    }

    /** Returns whether the next step should come soon. */
    boolean isBusy() {
        return memory.call.isPending()
                || memory.awaited() == LifecycleMemory.Awaited.PREDECESSOR
                || (memory.state() == RunState.RUNNING && memory.health.isEager());
    }

    boolean awaitsImage() {
        return memory.awaited() == LifecycleMemory.Awaited.IMAGE;
    }

    /**
     * Takes the next step and returns the status to report.
     *
     * @param neighbours all instances that this worker owns
     */
    ItemStatus step(
            InstanceItem one, Optional<InstanceEngine.Container> container, List<InstanceItem> neighbours, long now) {
        Optional<Outcome> calling = memory.call.running();
        if (calling.isPresent()) {
            return report(one, calling.get());
        }
        LifecycleEffects effects = new LifecycleEffects(dependencies, starts, memory, one, container, neighbours, now);
        if (!marks.tryLock(one.getId())) {
            return report(one, effects.leaveToMigration(""));
        }
        try {
            Outcome outcome = advance(one, effects, now);
            memory.retries.succeeded(now);
            return report(one, outcome);
        } catch (InstanceException e) {
            String why = String.valueOf(e.getMessage());
            LOG.warn("instance {} is not running: {}", one.getName(), why);
            memory.retries.failed(one, why, now);
            dependencies.boot().settled(one, now);
            return report(one, memory.failure(why));
        } finally {
            previous = one;
            RunState state = memory.state();
            if (state != RunState.UNKNOWN) {
                dependencies.exits().runs().set(one.getId(), state == RunState.RUNNING || state == RunState.FENCED);
            }
            marks.unlock(one.getId());
        }
    }

    private Outcome advance(InstanceItem one, LifecycleEffects effects, long now) throws InstanceException {
        boolean restart = takeRestartRequest(one);
        List<LifecycleAction> done = new ArrayList<>();
        while (done.size() < MAX_ACTIONS) {
            Set<Fact> facts = EnumSet.allOf(Fact.class);
            facts.removeIf(fact -> !holds(fact, one, restart, done, now));
            RunRecords.LastRun lastRun = dependencies.exits().runs().lastRun(one.getId());
            LifecycleAction action = new LifecycleDecision(
                            memory.state(), effects.found(), marks.handover(one), lastRun, facts)
                    .action();
            Optional<Outcome> outcome = effects.perform(action);
            if (outcome.isPresent()) {
                return outcome.get();
            }
            done.add(action);
        }
        throw new InstanceException("Its engine does not apply the requested change.");
    }

    /** Answers a user's request for a restart, and returns whether there was one. */
    private boolean takeRestartRequest(InstanceItem one) {
        Optional<CompletableFuture<String>> request = dependencies.restarts().take(one.getId());
        request.ifPresent(asked -> asked.complete(whyNoRestart(one)));
        return request.isPresent();
    }

    private String whyNoRestart(InstanceItem one) {
        if (marks.handover(one) == HandoverState.IN_DOUBT) {
            return "The instance is migrating. Try again when that has ended.";
        }
        return one.getRunning() ? "" : "The instance is stopped. Start it instead.";
    }

    private boolean holds(Fact fact, InstanceItem one, boolean restart, List<LifecycleAction> done, long now) {
        return switch (fact) {
            case VIRTUAL_MACHINE -> one.hasMachine();
            case WANTED_STOPPED -> !one.getRunning();
            case INVALID -> !one.getError().isEmpty();
            case REASSIGNED -> previous.getGeneration() != one.getGeneration();
            case DISK_CHOSEN -> previous.getNeedsExistingDisk() && !one.getNeedsExistingDisk();
            case RESTART_REQUESTED -> restart;
            case REQUEST_HANDLED -> done.contains(LifecycleAction.RESET) || done.contains(LifecycleAction.SHUT_DOWN);
            case BACKING_OFF -> memory.retries.waitingAfter(one, now).isPresent();
            case CALL_ENDED -> memory.call.isPending(); // a step does not act while a call runs
            case EXITED -> marks.hasExited(one.getId());
            case RESTARTS_ALWAYS -> RestartRule.of(one) == RestartRule.ALWAYS;
            case LEASE_LAPSED -> one.getSingleton() && dependencies.leases().hasLapsed(one.getId());
            case HOST_STOPPING -> machineIsStopping.getAsBoolean();
            case REPORTED_ACTIVE -> memory.status.last().state() == ItemStatus.State.ACTIVE;
        };
    }

    private ItemStatus report(InstanceItem one, Outcome outcome) {
        ItemStatus.Builder status = memory.status.report(one, outcome);
        memory.health.healthy().ifPresent(status::setHealthy);
        // The masters end a migration on this, so a target says it only once it has decided.
        if (one.hasMigration() && !marks.isArriving(one)) {
            status.setMigration(one.getMigration());
        }
        return status.build();
    }
}
