package dev.covey.master.command;

import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.store.Store;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs commands against the store on the active master. Thread-safe and non-blocking. Stages fail
 * with a {@link ProblemException}.
 */
public final class Commands {

    private final Store store;
    private final InstantSource time;
    private final IdGenerator ids;
    private final ResourceCache cache;
    private final Lanes lanes = new Lanes();

    /**
     * Creates a runner.
     *
     * @param time cluster time
     * @param cache the cache shared by all readers of this store
     */
    public Commands(Store store, InstantSource time, IdGenerator ids, ResourceCache cache) {
        this.store = store;
        this.time = time;
        this.ids = ids;
        this.cache = cache;
    }

    /** Evaluates a function against the latest confirmed state without changing anything. */
    public <T> CompletionStage<T> ask(Actor actor, Function<Moment, T> question) {
        Judging judging = new Judging(time, ids, cache);
        return store.confirmedView().thenApply(view -> question.apply(judging.moment(view, actor)));
    }

    /**
     * Applies a command at most once. It is planned again after a conflict, but never once it may
     * have been applied.
     */
    public CompletionStage<Done> run(Actor actor, Asked asked, Command command) {
        Attempt attempt =
                new Attempt(store, new Judging(time, ids, cache), actor, asked, command);
        return command.lane()
                .map(lane -> lanes.inTurn(lane, attempt::begin))
                .orElseGet(attempt::begin);
    }
}
