package dev.covey.master.platform.command;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.RequestId;
import dev.covey.runtime.store.RequestLog;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A command from its arrival to its result. For one thread at a time. */
final class CommandAttempt {

    private static final int MAX_ATTEMPTS = 64;

    /** The committed parts of a command that needs several transactions. They are no conflicts. */
    private static final int MAX_PARTS = 4096;

    /** After this many conflicts a command is committed alone, so that it cannot make others fail. */
    private static final int MAX_SHARED_ATTEMPTS = 2;

    private static final Duration SOON = Duration.ofSeconds(1);

    final CommandActor actor;
    final Command command;
    final DataLossGuard dataLoss;
    final CompletableFuture<CommandResult> result = new CompletableFuture<>();

    private final IdempotencyKey key;
    private final long fingerprint;
    private long since = -1;
    private int attempts;
    private int parts;
    private boolean confirmed;
    private boolean changesNothing;

    CommandAttempt(CommandActor actor, IdempotencyKey key, Command command, DataLossGuard dataLoss) {
        this.dataLoss = dataLoss;
        this.actor = actor;
        this.key = key;
        this.command = command;
        fingerprint = RequestId.fingerprint(key.body());
    }

    /** Returns the id under which the store remembers this request. */
    RequestId requestId(StoreView view) {
        since = since < 0 ? Math.min(view.revision(), key.since().orElse(Long.MAX_VALUE)) : since;
        return new RequestId(actor.name(), key.id(), fingerprint, since);
    }

    /** Returns whether a delayed copy of the request can still arrive. */
    boolean isRemote() {
        return key.remote();
    }

    boolean isAlone() {
        return attempts >= MAX_SHARED_ATTEMPTS;
    }

    /** Records that every view from now on has all writes that were acknowledged before this command arrived. */
    void confirm() {
        confirmed = true;
    }

    /** Returns whether the command waits for {@link #confirm}. */
    boolean needsConfirmation() {
        return changesNothing && !confirmed;
    }

    /**
     * Notes that the command was refused or has nothing to change. No transaction checks that verdict, so it stands
     * only if it was made on committed rows that are known to be current.
     *
     * @return whether it stands
     */
    boolean isVerdictFinal(boolean readOnlyCommittedRows) {
        changesNothing = true;
        return confirmed && readOnlyCommittedRows;
    }

    /** Ends the command if the store knows its request id, and returns whether it did. */
    boolean endIfRepeated(StoreView view) {
        RequestId id = requestId(view);
        switch (view.outcomeOf(id).orElse(null)) {
            case null -> {}
            case CommitOutcome.Done done ->
                result.complete(new CommandResult(
                        KindCatalog.parseKey(RequestLog.subject(view.keys(), id)),
                        done.revision(),
                        Optional.empty(),
                        true));
            case CommitOutcome.Unknown _
            when key.remote() && RequestLog.hasOnlyDigest(view.keys(), id) ->
                fail(CommandPreconditions.conflict(
                        "already_applied",
                        "A request with the id '%s' was already applied. Its answer is no longer kept."
                                .formatted(key.id())));
            case CommitOutcome failure -> failWith(failure);
        }
        return result.isDone();
    }

    /**
     * Ends the command, or leaves it to be planned again.
     *
     * @param shared whether the transaction held other commands too
     */
    void conclude(CommandPlan plan, CommitOutcome outcome, boolean shared) {
        switch (outcome) {
            case CommitOutcome.Done(long revision, boolean repeated)
            when plan.last() && !repeated ->
                result.complete(new CommandResult(Optional.of(plan.subject()), revision, plan.secret(), false));
            case CommitOutcome.Done _ when !plan.last() && parts < MAX_PARTS -> parts++;
            case CommitOutcome.Done _, CommitOutcome.Refused(StoreRefusal.Conflict _) -> {
                if (++attempts >= MAX_ATTEMPTS) {
                    fail(unavailable("concurrent changes kept conflicting"));
                }
            }
            case CommitOutcome.Refused _ when shared -> attempts = MAX_SHARED_ATTEMPTS;
            default -> failWith(outcome);
        }
    }

    /** Ends the command with a failure. Once a part is committed, that is never a plain refusal. */
    void fail(Throwable failure) {
        result.completeExceptionally(
                parts > 0 && failure instanceof ProblemException refusal
                        ? new ProblemException(refusal.problem().afterPartialChange())
                        : failure);
    }

    private void failWith(CommitOutcome outcome) {
        fail(
                switch (outcome) {
                    case CommitOutcome.Refused(StoreRefusal refusal) -> refused(refusal);
                    case CommitOutcome.NotLeader _ -> unavailable("this master is not the active one");
                    default -> new ProblemException(new Problem.Unknown(key.id()));
                });
    }

    static ProblemException unavailable(String why) {
        return new ProblemException(
                new Problem.Unavailable("Cannot change the cluster: " + why + ". " + Problem.NOTHING_DONE, SOON));
    }

    private static RuntimeException refused(StoreRefusal refusal) {
        return switch (refusal) {
            case StoreRefusal.Conflict _, StoreRefusal.StaleEpoch _ -> unavailable("a concurrent change conflicted");
            case StoreRefusal.TooLarge _, StoreRefusal.TooMany _ ->
                new ProblemException(new Problem.LimitReached("too_many_changes", refusal.message()));
            case StoreRefusal.NoSpace _ -> new ProblemException(new Problem.LimitReached("quota", refusal.message()));
            case StoreRefusal.RequestIdReused _ ->
                new ProblemException(new Problem.Conflict("request_id_reused", refusal.message()));
            case StoreRefusal.Malformed _ -> new IllegalStateException(refusal.message());
        };
    }
}
