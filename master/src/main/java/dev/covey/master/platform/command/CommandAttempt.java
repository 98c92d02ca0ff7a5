package dev.covey.master.platform.command;

import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.RequestId;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Plans and commits one command, with a bounded number of retries when what it read has changed. */
final class CommandAttempt {

    private static final int MAX_ATTEMPTS = 64;
    private static final Duration SOON = Duration.ofSeconds(1);

    private final Store store;
    private final CommandTransactionFactory factory;
    private final CommandActor actor;
    private final IdempotencyKey key;
    private final Command command;
    private long since = -1;
    private int attempts;

    CommandAttempt(
            Store store, CommandTransactionFactory factory, CommandActor actor, IdempotencyKey key, Command command) {
        this.store = store;
        this.factory = factory;
        this.actor = actor;
        this.key = key;
        this.command = command;
    }

    CompletionStage<CommandResult> begin() {
        return store.confirmedView().thenCompose(this::planAndCommit).exceptionallyCompose(CommandAttempt::failed);
    }

    private CompletionStage<CommandResult> planAndCommit(StoreView view) {
        since = since < 0 ? view.revision() : since;
        RequestId id = RequestId.of(actor.name(), key.id(), key.body(), since);
        Optional<CommitOutcome> earlier = view.outcomeOf(id);
        if (earlier.isPresent()) {
            return concluded(earlier.get(), Optional.empty());
        }
        CommandContext context = factory.newContext(view, actor);
        CommandPlan plan = context.plan(command);
        if (plan.builder().isEmpty()) {
            return done(new CommandResult(present(plan), view.revision(), Optional.empty(), false));
        }
        StoreTransaction transaction = factory.transaction(context, command, plan);
        return store.commit(plan.last() ? transaction.withId(id) : transaction)
                .thenCompose(outcome -> concluded(outcome, Optional.of(plan)));
    }

    private CompletionStage<CommandResult> concluded(CommitOutcome outcome, Optional<CommandPlan> planned) {
        return switch (outcome) {
            case CommitOutcome.Done _ when planned.isPresent() && !planned.get().last() -> again();
            case CommitOutcome.Done(long revision, boolean repeated)
            when planned.isEmpty() || repeated ->
                done(RepeatedRequestLookup.done(store.view(), command.kind(), revision));
            case CommitOutcome.Done(long revision, boolean _) ->
                done(new CommandResult(
                        present(planned.orElseThrow()),
                        revision,
                        planned.orElseThrow().secret(),
                        false));
            case CommitOutcome.Refused(StoreRefusal.Conflict _) when planned.isPresent() -> again();
            case CommitOutcome.Refused(StoreRefusal refusal) -> throw refused(refusal);
            case CommitOutcome.NotLeader _ -> throw unavailable("this master is not the active one");
            case CommitOutcome.Unknown _ -> throw new ProblemException(new Problem.Unknown(key.id()));
        };
    }

    private CompletionStage<CommandResult> again() {
        attempts++;
        if (attempts >= MAX_ATTEMPTS) {
            throw unavailable("concurrent changes kept conflicting");
        }
        return begin();
    }

    private static Optional<Key> present(CommandPlan plan) {
        return Optional.of(plan.subject());
    }

    private static CompletionStage<CommandResult> done(CommandResult result) {
        return CompletableFuture.completedStage(result);
    }

    private static CompletionStage<CommandResult> failed(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return CompletableFuture.failedStage(
                cause instanceof UnavailableException ? unavailable(String.valueOf(cause.getMessage())) : cause);
    }

    private static ProblemException unavailable(String why) {
        return new ProblemException(
                new Problem.Unavailable("Cannot change the cluster: " + why + ". Nothing was done.", SOON));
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
