package dev.covey.runtime.control;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Executes the effects that controllers request. The work must be idempotent or conditional, because the next leader
 * may repeat it.
 */
@FunctionalInterface
public interface EffectExecutor {
    /**
     * Starts an effect without blocking.
     *
     * @return a short result, or a {@link ProblemException} on failure
     */
    CompletionStage<String> start(Effect effect, EffectScope scope);

    /** Returns an executor that runs blocking work on the given threads. */
    static EffectExecutor blocking(Executor threads, Blocking work) {
        return (effect, scope) -> {
            CompletableFuture<String> end = new CompletableFuture<>();
            threads.execute(() -> {
                try {
                    end.complete(work.perform(effect, scope));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    end.completeExceptionally(e);
                } catch (Exception e) {
                    end.completeExceptionally(e);
                }
            });
            return end;
        };
    }

    /** Work that may block. */
    @FunctionalInterface
    interface Blocking {
        /**
         * Executes the effect and returns its result. Must call {@link EffectScope#confirmNow()} before each externally
         * visible step.
         */
        String perform(Effect effect, EffectScope scope) throws Exception;
    }

    /** Converts an effect's exception to a problem. */
    static Problem problem(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null
                && (cause instanceof java.util.concurrent.CompletionException
                        || cause instanceof java.util.concurrent.ExecutionException)) {
            cause = cause.getCause();
        }
        if (cause instanceof ProblemException refusal) {
            return refusal.problem();
        }
        String text = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return new Problem.Failed("effect_failed", text);
    }
}
