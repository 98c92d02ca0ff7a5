package dev.covey.node.bootstrap;

import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Runs calls in parallel and collects their results. */
final class ParallelCalls {

    private ParallelCalls() {}

    /** A call and its fallback result on timeout. */
    record Call<T>(Supplier<T> ask, T otherwise) {}

    /** Returns the results in call order, waiting at most the given total time. */
    static <T> List<T> answers(TaskRunner tasks, List<Call<T>> questions, Duration longest) {
        List<CompletableFuture<T>> running = new ArrayList<>();
        for (Call<T> call : questions) {
            CompletableFuture<T> answer = new CompletableFuture<>();
            tasks.execute(() -> {
                try {
                    answer.complete(call.ask().get());
                } catch (RuntimeException e) {
                    answer.completeExceptionally(e);
                }
            });
            running.add(answer);
        }
        awaitAll(running, longest);
        List<T> answers = new ArrayList<>();
        for (int i = 0; i < questions.size(); i++) {
            answers.add(running.get(i).getNow(questions.get(i).otherwise()));
        }
        return answers;
    }

    /** Waits for all calls. A failure is thrown later, when its result is read. */
    private static <T> void awaitAll(List<CompletableFuture<T>> running, Duration longest) {
        try {
            CompletableFuture.allOf(running.toArray(CompletableFuture[]::new))
                    .get(longest.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // Use the results that have arrived.
        }
    }
}
