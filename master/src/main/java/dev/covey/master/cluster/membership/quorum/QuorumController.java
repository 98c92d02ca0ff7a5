package dev.covey.master.cluster.membership.quorum;

import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.OperationStatus.State;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.EffectUpdate;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.task.ExponentialBackoff;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds masters to the database's Raft group and removes them, according to the nodes' roles. Uses a single key for the
 * whole group.
 */
public final class QuorumController implements Controller {
    private static final String GROUP = "group";
    private static final Duration OFTEN = Duration.ofSeconds(1);
    private static final Duration SELDOM = Duration.ofSeconds(10);
    /** Caps the backoff at four seconds, because an administrator is waiting. */
    private static final ExponentialBackoff BACKOFF =
            new ExponentialBackoff(Duration.ofMillis(500), Duration.ofSeconds(4));

    private static final int MAX_ERROR = 300;

    private final QuorumMembership quorum;

    /** Creates a controller for this Raft group. */
    public QuorumController(QuorumMembership quorum) {
        this.quorum = quorum;
    }

    /** Returns whether a node's removal from the Raft group is in progress. */
    public static boolean isRemoving(StoreView view, String node) {
        return isPending(view, new QuorumChange.Remove(node));
    }

    /** Returns whether a node's promotion is in progress, or has not been recorded in an event yet. */
    public static boolean isPromoting(StoreView view, String node) {
        return isPending(view, new QuorumChange.Promote(List.of(node)));
    }

    private static boolean isPending(StoreView view, QuorumChange change) {
        return PendingQuorumChange.of(view)
                .filter(row -> row.description().equals(change.description()))
                .isPresent();
    }

    @Override
    public String name() {
        return "quorum";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.rows(PendingQuorumChange.ROW));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(GROUP);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<PendingQuorumChange> row = PendingQuorumChange.of(context.view());
        for (EffectUpdate update : context.news()) {
            if (row.isPresent() && update instanceof EffectUpdate.Done done) {
                return ended(context, row.get(), done);
            }
            if (row.isPresent() && update instanceof EffectUpdate.Failed failed) {
                return failed(context, row.get(), failed);
            }
        }
        QuorumPolicy policy = new QuorumPolicy(
                quorum.view(),
                context.resources().complete().list(CoreKinds.NODE),
                successors(context),
                quorum::caughtUp);
        ReconcilePlan plan =
                policy.next().map(change -> begin(context, row, change)).orElseGet(() -> rest(context, row));
        return plan.withRequeueAfter(policy.isWaiting() ? OFTEN : SELDOM);
    }

    /** Returns the nodes that running operations are promoting to replace a master. */
    private static Set<String> successors(ReconcileContext context) {
        return context.resources().list(CoreKinds.OPERATION).stream()
                .filter(o -> !o.spec().cancelled())
                .filter(o -> o.status().filter(s -> s.state() == State.RUNNING).isPresent())
                .flatMap(o -> o.spec().successor().stream())
                .collect(Collectors.toSet());
    }

    private static ReconcilePlan begin(
            ReconcileContext context, Optional<PendingQuorumChange> before, QuorumChange change) {
        Optional<PendingQuorumChange> same = before.filter(
                r -> r.description().equals(change.description()) && r.epoch().equals(context.epoch()));
        boolean waiting = same.flatMap(PendingQuorumChange::retryAt)
                .filter(at -> context.time().isBefore(at))
                .isPresent();
        if (waiting) {
            return ReconcilePlan.later(OFTEN);
        }
        if (same.isPresent() && same.get().retryAt().isEmpty()) {
            return ReconcilePlan.NOTHING.with(effect(change, same.get()));
        }
        PendingQuorumChange row = new PendingQuorumChange(
                change.description(),
                context.epoch(),
                same.map(r -> r.attempt() + 1).orElse(1),
                Optional.empty(),
                same.map(PendingQuorumChange::error).orElse(""));
        TransactionBuilder builder = context.newTransaction().put(PendingQuorumChange.ROW, row);
        return ReconcilePlan.of(builder, change.description()).with(effect(change, row));
    }

    private static QuorumChangeEffect effect(QuorumChange change, PendingQuorumChange row) {
        return new QuorumChangeEffect(change, row.epoch(), row.attempt());
    }

    private static ReconcilePlan rest(ReconcileContext context, Optional<PendingQuorumChange> row) {
        return row.isEmpty()
                ? ReconcilePlan.NOTHING
                : ReconcilePlan.of(
                        context.newTransaction().delete(PendingQuorumChange.ROW),
                        row.get().description() + ": over");
    }

    private static ReconcilePlan ended(ReconcileContext context, PendingQuorumChange row, EffectUpdate.Done done) {
        TransactionBuilder builder = context.newTransaction().delete(PendingQuorumChange.ROW);
        String text = "The group of masters changed: " + withNodeNames(context, row) + ".";
        context.event(builder, new EventSpec(Severity.NOTICE, "quorum_changed", "", text));
        return ReconcilePlan.of(builder, done.effect() + ": done").withRequeueAfter(OFTEN);
    }

    /** Returns the description with names for the node ids. A deleted node keeps its id. */
    private static String withNodeNames(ReconcileContext context, PendingQuorumChange row) {
        return Stream.of(row.description().split(" "))
                .map(word -> context.resources()
                        .get(CoreKinds.NODE, word)
                        .map(Resource::name)
                        .orElse(word))
                .collect(Collectors.joining(" "));
    }

    private static ReconcilePlan failed(ReconcileContext context, PendingQuorumChange row, EffectUpdate.Failed failed) {
        String error = failed.problem().message();
        String cut = error.substring(0, Math.min(error.length(), MAX_ERROR));
        Duration pause = BACKOFF.withoutJitter(row.attempt());
        PendingQuorumChange next = new PendingQuorumChange(
                row.description(),
                row.epoch(),
                row.attempt(),
                Optional.of(context.time().plus(pause)),
                cut);
        TransactionBuilder builder = context.newTransaction().put(PendingQuorumChange.ROW, next);
        if (!row.error().equals(cut)) {
            String text = "The group of masters could not %s: %s".formatted(withNodeNames(context, row), cut);
            context.event(builder, new EventSpec(Severity.WARNING, "quorum_change_failed", "", text));
        }
        return ReconcilePlan.of(builder, row.description() + " failed: " + cut).withRequeueAfter(pause);
    }
}
