package dev.covey.agent.guests.instances;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Hands users' requests to restart an instance over to the {@link InstanceReconciler}. Thread-safe. */
public final class RestartRequests {

    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(15);

    private final Map<String, CompletableFuture<String>> pending = new ConcurrentHashMap<>();
    private volatile Runnable wake = () -> {};

    /** Registers a listener that runs when a restart is requested. */
    public void onRequested(Runnable runnable) {
        wake = runnable;
    }

    /** Requests a restart and returns once it has begun. */
    void restart(String instance) throws InstanceException {
        var begun = pending.computeIfAbsent(instance, _ -> new CompletableFuture<>());
        wake.run();
        try {
            String why = begun.get(BEGUN_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
            if (!why.isEmpty()) {
                throw new InstanceException(why);
            }
        } catch (TimeoutException e) {
            throw new InstanceException("The worker is busy. Check the instance again in a moment.", e);
        } catch (ExecutionException e) {
            throw new InstanceException(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InstanceException("This worker is shutting down.", e);
        }
    }

    /** Takes a pending request. Complete it with the reason for rejecting it, or with an empty string. */
    Optional<CompletableFuture<String>> take(String instance) {
        return Optional.ofNullable(pending.remove(instance));
    }

    boolean isPending(String instance) {
        return pending.containsKey(instance);
    }
}
