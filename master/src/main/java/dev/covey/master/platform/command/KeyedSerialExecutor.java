package dev.covey.master.platform.command;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Runs asynchronous tasks with the same key one at a time, so that commands do not conflict. Thread-safe. */
final class KeyedSerialExecutor {

    private static final int MAX_WAITING = 2000;

    private static final class Lane {
        CompletionStage<?> tail = CompletableFuture.completedStage(null);
        int waiting;
    }

    private final Map<String, Lane> lanes = new HashMap<>();

    <T> CompletionStage<T> submit(String name, Supplier<CompletionStage<T>> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        CompletionStage<?> before = enter(name, result);
        before.whenComplete((ok, failure) -> work.get().whenComplete((value, problem) -> {
            leave(name);
            settle(result, value, problem);
        }));
        return result;
    }

    private static <T> void settle(
            CompletableFuture<T> result, T value, @org.jspecify.annotations.Nullable Throwable problem) {
        if (problem == null) {
            result.complete(value);
        } else {
            result.completeExceptionally(problem);
        }
    }

    private synchronized CompletionStage<?> enter(String name, CompletionStage<?> next) {
        Lane lane = lanes.computeIfAbsent(name, _ -> new Lane());
        if (lane.waiting >= MAX_WAITING) {
            throw new ProblemException(new Problem.Unavailable(
                    "Too many changes are queued: " + MAX_WAITING + " are already waiting. Try again.",
                    Duration.ofSeconds(1)));
        }
        lane.waiting++;
        CompletionStage<?> before = lane.tail;
        lane.tail = next;
        return before;
    }

    private synchronized void leave(String name) {
        Lane lane = lanes.get(name);
        if (lane != null && --lane.waiting == 0) {
            lanes.remove(name);
        }
    }
}
