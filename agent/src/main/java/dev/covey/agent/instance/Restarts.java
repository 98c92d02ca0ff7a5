package dev.covey.agent.instance;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Instances that somebody wants to be started again. Safe from any thread. */
public final class Restarts {

    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(15);

    private final Map<String, CompletableFuture<String>> asked = new ConcurrentHashMap<>();
    private volatile Runnable wake = () -> {};

    /** Calls this when one is asked for. */
    public void onAsked(Runnable runnable) {
        wake = runnable;
    }

    /** Has an instance stopped and started; returns once that begins. */
    void restart(String instance) throws EngineException {
        var begun = asked.computeIfAbsent(instance, _ -> new CompletableFuture<>());
        wake.run();
        try {
            String why = begun.get(BEGUN_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
            if (!why.isEmpty()) {
                throw new EngineException(why);
            }
        } catch (TimeoutException e) {
            throw new EngineException(
                    "The worker is busy. Check the instance again in a moment.", e);
        } catch (ExecutionException e) {
            throw new EngineException(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException("This worker is shutting down.", e);
        }
    }

    /** Takes one on, if it is asked for: to be told why it cannot be, or nothing. */
    Optional<CompletableFuture<String>> take(String instance) {
        return Optional.ofNullable(asked.remove(instance));
    }
}
