package dev.covey.runtime.control;

import dev.covey.model.Epoch;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.StoreLeadership;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Lets a running effect confirm leadership and report progress. Thread-safe. */
public final class EffectScope {
    /** The problem code for unconfirmed leadership, which does not mean that the effect itself failed. */
    public static final String UNCONFIRMED = "reign_unconfirmed";

    private static final Duration MAX_CONFIRMATION = Duration.ofSeconds(5);

    private final Epoch epoch;
    private final StoreLeadership leadership;
    private final BooleanSupplier stopped;
    private final BiConsumer<String, String> progress;

    EffectScope(Epoch epoch, StoreLeadership leadership, BooleanSupplier stopped, BiConsumer<String, String> progress) {
        this.epoch = epoch;
        this.leadership = leadership;
        this.stopped = stopped;
        this.progress = progress;
    }

    /** Returns the effect's epoch. Its targets should reject lower epochs. */
    public Epoch epoch() {
        return epoch;
    }

    /** Returns whether the leader term is over, in which case the effect should stop as soon as it safely can. */
    public boolean stopped() {
        return stopped.getAsBoolean();
    }

    /**
     * Succeeds if the leader term was still current at some point after the call. Call it before each external step.
     */
    public CompletionStage<Void> confirm() {
        return leadership.confirm().thenRun(this::refuseWhenOver);
    }

    /** Waits for {@link #confirm()}, at most five seconds. */
    public void confirmNow() throws InterruptedException {
        try {
            confirm().toCompletableFuture().get(MAX_CONFIRMATION.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw over();
        }
    }

    /**
     * Reports progress.
     *
     * @param stage the new or current stage; empty for none
     * @param line a human-readable line without secrets
     */
    public void reportProgress(String stage, String line) {
        progress.accept(stage, line);
    }

    private void refuseWhenOver() {
        Optional<Epoch> present = Optional.of(leadership.leadershipState()).flatMap(LeadershipState::epoch);
        if (stopped() || !present.equals(Optional.of(epoch))) {
            throw over();
        }
    }

    private ProblemException over() {
        return new ProblemException(new Problem.Conflict(
                UNCONFIRMED,
                "Cannot confirm that this is still the active master of epoch "
                        + epoch
                        + ". The next active master will continue."));
    }
}
