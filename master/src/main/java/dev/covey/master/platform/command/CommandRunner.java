package dev.covey.master.platform.command;

import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs commands against the store on the active master, one transaction at a time. Commands that arrive during a commit
 * share the next transaction (decision 48). Thread-safe and non-blocking. The returned completion stages fail with a
 * {@link ProblemException}, and actions that depend on those stages must not block.
 */
public final class CommandRunner {

    private static final int MAX_WAITING = 2000;
    private static final int MAX_GROUP = 128;

    /**
     * This soon after a commit, the next is sent without asking the quorum first. Asking lets a cluster without quorum
     * answer that nothing was done, where a commit would have an unknown outcome.
     */
    private static final Duration QUORUM_ASSUMED = Duration.ofMillis(20);

    private final Store store;
    private final InstantSource time;
    private final IdGenerator ids;
    private final ResourceCache cache;
    private final List<DataLossRule> rules;
    private final Deque<CommandAttempt> waiting = new ArrayDeque<>();
    private boolean running;
    private volatile Instant committedAt = Instant.EPOCH;

    /** Creates a runner for Covey's own commands, which need no confirmation. */
    public CommandRunner(Store store, InstantSource time, IdGenerator ids, ResourceCache cache) {
        this(store, time, ids, cache, List.of());
    }

    /**
     * Creates a runner.
     *
     * @param time cluster time
     * @param cache the cache shared by all readers of this store
     * @param rules recognize the changes that need a confirmation
     */
    public CommandRunner(
            Store store, InstantSource time, IdGenerator ids, ResourceCache cache, List<DataLossRule> rules) {
        this.rules = List.copyOf(rules);
        this.store = store;
        this.time = time;
        this.ids = ids;
        this.cache = cache;
    }

    /** Evaluates a function against the latest confirmed state without changing anything. It needs no confirmation. */
    public <T> CompletionStage<T> dryRun(CommandActor actor, Function<CommandContext, T> question) {
        return store.confirmedView()
                .thenApply(view -> question.apply(new CommandContext(
                        new Resources(view, cache), time.instant(), ids, actor, new DataLossGuard(rules, true))));
    }

    /**
     * Applies a command at most once. It is planned again after a conflict, but never once it may have been applied.
     */
    public CompletionStage<CommandResult> run(CommandActor actor, IdempotencyKey key, Command command) {
        return run(actor, key, command, false);
    }

    /**
     * Applies a command at most once.
     *
     * @param destroyData whether the caller has confirmed that it may destroy data
     */
    public CompletionStage<CommandResult> run(
            CommandActor actor, IdempotencyKey key, Command command, boolean destroyData) {
        CommandAttempt attempt = new CommandAttempt(actor, key, command, new DataLossGuard(rules, destroyData));
        if (enqueue(attempt)) {
            drain();
        }
        return attempt.result;
    }

    /** Returns whether the caller must start {@link #drain}. */
    private synchronized boolean enqueue(CommandAttempt attempt) {
        if (waiting.size() >= MAX_WAITING) {
            attempt.fail(CommandAttempt.unavailable(MAX_WAITING + " changes are already waiting"));
            return false;
        }
        waiting.add(attempt);
        boolean idle = !running;
        running = true;
        return idle;
    }

    private void drain() {
        for (List<CommandAttempt> next = take(); !next.isEmpty(); next = take()) {
            CompletableFuture<?> round = round(next).toCompletableFuture();
            if (!round.isDone()) {
                var _ = round.whenComplete((_, _) -> drain());
                return;
            }
        }
    }

    private synchronized List<CommandAttempt> take() {
        List<CommandAttempt> taken = new ArrayList<>();
        while (taken.size() < MAX_GROUP && !waiting.isEmpty()) {
            taken.add(waiting.remove());
        }
        running = !taken.isEmpty();
        return taken;
    }

    /** Commits as many of the commands as fit together, and queues those again that have not ended. */
    private CompletionStage<?> round(List<CommandAttempt> attempts) {
        return CompletableFuture.completedStage(attempts)
                .thenCompose(this::view)
                .thenCompose(view -> commit(view, attempts))
                .handle((group, failure) -> {
                    if (failure == null) {
                        requeue(attempts, group);
                    } else {
                        attempts.forEach(attempt -> attempt.fail(explained(failure)));
                    }
                    return true;
                });
    }

    /** A transaction checks what it has read, so the local view will do for commands that change something. */
    private CompletionStage<StoreView> view(List<CommandAttempt> attempts) {
        boolean recent = Duration.between(committedAt, time.instant()).abs().compareTo(QUORUM_ASSUMED) < 0
                || store.leadership().hasRecentQuorum();
        if (recent && attempts.stream().noneMatch(CommandAttempt::needsConfirmation)) {
            return CompletableFuture.completedStage(store.view());
        }
        return store.confirmedView().thenApply(view -> {
            attempts.forEach(CommandAttempt::confirm);
            return view;
        });
    }

    private CompletionStage<GroupCommit> commit(StoreView view, List<CommandAttempt> attempts) {
        GroupCommit group = new GroupCommit(view, cache, time.instant(), ids);
        for (CommandAttempt attempt : attempts) {
            if (!group.offer(attempt)) {
                break;
            }
        }
        if (group.isEmpty()) {
            return CompletableFuture.completedStage(group);
        }
        return store.commit(group.transaction()).thenApply(outcome -> {
            boolean committed = outcome instanceof CommitOutcome.Done done && !done.repeated();
            committedAt = committed ? time.instant() : Instant.EPOCH;
            if (committed) {
                attempts.forEach(CommandAttempt::confirm);
            }
            group.conclude(outcome);
            return group;
        });
    }

    /** Commands that have had their turn go to the end of the queue. */
    private synchronized void requeue(List<CommandAttempt> attempts, GroupCommit group) {
        List<CommandAttempt> open =
                attempts.stream().filter(each -> !each.result.isDone()).toList();
        open.reversed().stream().filter(each -> !group.contains(each)).forEach(waiting::addFirst);
        open.stream().filter(group::contains).forEach(waiting::addLast);
    }

    private static Throwable explained(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof UnavailableException
                ? CommandAttempt.unavailable(String.valueOf(cause.getMessage()))
                : cause;
    }
}
