package dev.covey.master.platform.auth;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.net.ClientNetwork;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs password hashes one at a time on a thread of its own, so that they neither occupy request threads nor multiply
 * their memory. The task with the lowest rank runs first. A full queue drops the task with the highest rank.
 * Thread-safe.
 */
public final class PasswordHashingPool {

    /** The rank of a trusted caller; it precedes all others, which are 0 or more. */
    public static final int FIRST = Integer.MIN_VALUE;

    static final int MAX_QUEUED = 16;

    private static final Duration MAX_WAIT = Duration.ofSeconds(15);

    /** This limits all guessers together to five tries a second and a part of one processor. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(200);

    private final Executor platformThreads;
    private final List<Job> queue = new ArrayList<>();
    private boolean working;

    private record Job(Optional<ClientNetwork> network, int rank, FutureTask<?> task) {}

    /** Takes one thread from an executor for as long as there is work. */
    public PasswordHashingPool(Executor platformThreads) {
        this.platformThreads = platformThreads;
    }

    /** Runs work for an authenticated caller, ahead of unauthenticated clients, and waits for its result. */
    public <T> T run(Supplier<T> work) {
        return await(submit(Optional.empty(), FIRST, work));
    }

    /**
     * Runs work and waits for its result. Each queued job of the same network adds one to the rank.
     *
     * @throws ProblemException what the work throws, or {@code too_many_logins} if it is dropped
     */
    public <T> T run(ClientNetwork network, int rank, Supplier<T> work) {
        return await(submit(Optional.of(network), rank, work));
    }

    synchronized <T> Future<T> submit(Optional<ClientNetwork> network, int rank, Supplier<T> work) {
        FutureTask<T> task = new FutureTask<>(work::get);
        int queued = (int)
                queue.stream().filter(job -> job.network().equals(network)).count();
        queue.add(new Job(network, rank + queued, task));
        queue.sort(Comparator.comparingInt(Job::rank));
        if (queue.size() > MAX_QUEUED) {
            queue.removeLast().task().cancel(false);
        }
        if (!working) {
            working = true;
            platformThreads.execute(this::work);
        }
        return task;
    }

    private void work() {
        for (Optional<Job> job = next(); job.isPresent(); job = next()) {
            FutureTask<?> task = job.get().task();
            task.run();
            if (task.state() == Future.State.FAILED) {
                TaskRunner.pause(PAUSE_AFTER_FAILURE);
            }
        }
    }

    private synchronized Optional<Job> next() {
        working = !queue.isEmpty();
        return working ? Optional.of(queue.removeFirst()) : Optional.empty();
    }

    private static <T> T await(Future<T> result) {
        try {
            return result.get(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw busy();
        } catch (CancellationException | TimeoutException e) {
            throw busy();
        } finally {
            result.cancel(false);
        }
    }

    private static ProblemException busy() {
        return new ProblemException(new Problem.LimitReached(
                "too_many_logins", "Too many logins are being checked. Try again in a few seconds."));
    }
}
