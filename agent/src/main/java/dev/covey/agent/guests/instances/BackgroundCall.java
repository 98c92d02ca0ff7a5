package dev.covey.agent.guests.instances;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The one slow call to the engine that an instance may have in progress, such as a shutdown. Not thread-safe. */
final class BackgroundCall {
    private final Executor background;
    private Optional<Pending> pending = Optional.empty();

    private record Pending(CompletableFuture<Optional<InstanceException>> failure, LifecycleStatus.Outcome meanwhile) {}

    /** A call that blocks. */
    @FunctionalInterface
    interface EngineCall {
        void run() throws InstanceException;
    }

    BackgroundCall(Executor background) {
        this.background = background;
    }

    void begin(LifecycleStatus.Outcome meanwhile, EngineCall call) {
        CompletableFuture<Optional<InstanceException>> failure = new CompletableFuture<>();
        pending = Optional.of(new Pending(failure, meanwhile));
        background.execute(() -> {
            try {
                call.run();
                failure.complete(Optional.empty());
            } catch (InstanceException e) {
                failure.complete(Optional.of(e));
            } catch (RuntimeException e) {
                failure.complete(Optional.of(new InstanceException(e.toString(), e)));
            }
        });
    }

    /** Returns whether a call has begun and {@link #finish} has not taken its result. */
    boolean isPending() {
        return pending.isPresent();
    }

    /** Returns what to report while a call runs; empty if none does. */
    Optional<LifecycleStatus.Outcome> running() {
        return pending.filter(call -> !call.failure().isDone()).map(Pending::meanwhile);
    }

    /** Takes the result of a call that has ended, and throws its failure. */
    void finish() throws InstanceException {
        Optional<InstanceException> failure = pending.orElseThrow().failure().join();
        pending = Optional.empty();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }
}
