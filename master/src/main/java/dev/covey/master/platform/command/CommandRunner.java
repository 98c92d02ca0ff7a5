package dev.covey.master.platform.command;

import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.store.Store;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs commands against the store on the active master. Thread-safe and non-blocking. Stages fail with a
 * {@link ProblemException}.
 */
public final class CommandRunner {

    private final Store store;
    private final InstantSource time;
    private final IdGenerator ids;
    private final ResourceCache cache;
    private final KeyedSerialExecutor executor = new KeyedSerialExecutor();

    /**
     * Creates a runner.
     *
     * @param time cluster time
     * @param cache the cache shared by all readers of this store
     */
    public CommandRunner(Store store, InstantSource time, IdGenerator ids, ResourceCache cache) {
        this.store = store;
        this.time = time;
        this.ids = ids;
        this.cache = cache;
    }

    /** Evaluates a function against the latest confirmed state without changing anything. */
    public <T> CompletionStage<T> dryRun(CommandActor actor, Function<CommandContext, T> question) {
        CommandTransactionFactory factory = new CommandTransactionFactory(time, ids, cache);
        return store.confirmedView().thenApply(view -> question.apply(factory.newContext(view, actor)));
    }

    /**
     * Applies a command at most once. It is planned again after a conflict, but never once it may have been applied.
     */
    public CompletionStage<CommandResult> run(CommandActor actor, IdempotencyKey key, Command command) {
        CommandAttempt attempt =
                new CommandAttempt(store, new CommandTransactionFactory(time, ids, cache), actor, key, command);
        return command.serializationKey()
                .map(lane -> executor.submit(lane, attempt::begin))
                .orElseGet(attempt::begin);
    }
}
