package dev.covey.master.control.quorum;

import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.OperationStatus.State;
import dev.covey.model.Type;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.News;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.quorum.Quorum;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Admits new masters to the database and removes old ones, following the nodes' roles. Its one key
 * stands for the group.
 */
public final class QuorumController implements Controller {
    private static final String GROUP = "group";
    private static final Duration OFTEN = Duration.ofSeconds(1);
    private static final Duration SELDOM = Duration.ofSeconds(10);
    private static final Duration FIRST_RETRY = Duration.ofMillis(500);

    /** Caps the backoff at four seconds, because an administrator is waiting. */
    private static final int MOST_DOUBLINGS = 3;

    private static final int LONGEST_ERROR = 300;

    private final Quorum quorum;

    /** Creates a controller for this Raft group. */
    public QuorumController(Quorum quorum) {
        this.quorum = quorum;
    }

    /** Returns whether a node's removal from the Raft group is in progress. */
    public static boolean isRemoving(View view, String node) {
        String words = new Change.Remove(node).words();
        return ChangeRow.of(view).filter(row -> row.words().equals(words)).isPresent();
    }

    @Override
    public String name() {
        return "quorum";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(Kind.NODE),
                Key.statusPrefix(Kind.NODE),
                Key.statusPrefix(Kind.OPERATION));
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(Output.rows(ChangeRow.ROW));
    }

    @Override
    public Collection<String> keys(View view) {
        return List.of(GROUP);
    }

    @Override
    public Collection<String> touched(RowChange change, View view) {
        return List.of(GROUP);
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        Optional<ChangeRow> row = ChangeRow.of(situation.view());
        for (News news : situation.news()) {
            if (row.isPresent() && news instanceof News.Done done) {
                return ended(situation, row.get(), done);
            }
            if (row.isPresent() && news instanceof News.Failed failed) {
                return failed(situation, row.get(), failed);
            }
        }
        Policy policy =
                new Policy(
                        quorum.view(),
                        situation.resources().list(Type.NODE),
                        successors(situation),
                        quorum::caughtUp);
        Plan plan =
                policy.next()
                        .map(change -> begin(situation, row, change))
                        .orElseGet(() -> rest(situation, row));
        return plan.lookingAgain(policy.isWaiting() ? OFTEN : SELDOM);
    }

    /** Returns the nodes that running operations are promoting to replace a master. */
    private static Set<String> successors(Situation situation) {
        return situation.resources().list(Type.OPERATION).stream()
                .filter(o -> !o.spec().cancelled())
                .filter(o -> o.status().filter(s -> s.state() == State.RUNNING).isPresent())
                .flatMap(o -> o.spec().successor().stream())
                .collect(Collectors.toSet());
    }

    private static Plan begin(Situation situation, Optional<ChangeRow> before, Change change) {
        Optional<ChangeRow> same =
                before.filter(
                        r ->
                                r.words().equals(change.words())
                                        && r.epoch().equals(situation.epoch()));
        boolean waiting =
                same.flatMap(ChangeRow::retryAt)
                        .filter(at -> situation.time().isBefore(at))
                        .isPresent();
        if (waiting) {
            return Plan.later(OFTEN);
        }
        if (same.isPresent() && same.get().retryAt().isEmpty()) {
            return Plan.NOTHING.with(effect(change, same.get()));
        }
        ChangeRow row =
                new ChangeRow(
                        change.words(),
                        situation.epoch(),
                        same.map(r -> r.attempt() + 1).orElse(1),
                        Optional.empty(),
                        same.map(ChangeRow::error).orElse(""));
        Draft draft = situation.draft().put(ChangeRow.ROW, row.bytes());
        return Plan.of(draft, change.words()).with(effect(change, row));
    }

    private static ChangeEffect effect(Change change, ChangeRow row) {
        return new ChangeEffect(change, row.epoch(), row.attempt());
    }

    private static Plan rest(Situation situation, Optional<ChangeRow> row) {
        return row.isEmpty()
                ? Plan.NOTHING
                : Plan.of(situation.draft().delete(ChangeRow.ROW), row.get().words() + ": over");
    }

    private static Plan ended(Situation situation, ChangeRow row, News.Done done) {
        Draft draft = situation.draft().delete(ChangeRow.ROW);
        String text = "The group of masters changed: " + row.words() + ".";
        situation.event(draft, new EventSpec(Severity.NOTICE, "quorum_changed", "", text));
        return Plan.of(draft, done.effect() + ": done").lookingAgain(OFTEN);
    }

    private static Plan failed(Situation situation, ChangeRow row, News.Failed failed) {
        String error = failed.problem().message();
        String cut = error.substring(0, Math.min(error.length(), LONGEST_ERROR));
        Duration pause = FIRST_RETRY.multipliedBy(1L << Math.min(row.attempt(), MOST_DOUBLINGS));
        ChangeRow next =
                new ChangeRow(
                        row.words(),
                        row.epoch(),
                        row.attempt(),
                        Optional.of(situation.time().plus(pause)),
                        cut);
        Draft draft = situation.draft().put(ChangeRow.ROW, next.bytes());
        if (!row.error().equals(cut)) {
            String text = "The group of masters could not %s: %s".formatted(row.words(), cut);
            situation.event(
                    draft, new EventSpec(Severity.WARNING, "quorum_change_failed", "", text));
        }
        return Plan.of(draft, row.words() + " failed: " + cut).lookingAgain(pause);
    }
}
