package dev.covey.simulation.master;

import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Runs a real job, which blocks, under virtual time. The job has a thread of its own, but either that thread or the
 * simulation's runs, never both. The job gives up its turn when it pauses or commits, and gets the next turn from its
 * master's process. So it freezes and ends with that process.
 */
public final class JobThread {
    private final JobHost host;
    private final Semaphore jobsTurn = new Semaphore(0);
    private final Semaphore simulationsTurn = new Semaphore(0);
    private final CompletableFuture<String> result = new CompletableFuture<>();
    private boolean abandoned;

    /** Unwinds the thread of a job that will get no further turn. */
    private static final class AbandonedError extends Error {
        private static final long serialVersionUID = 1;
    }

    JobThread(JobHost host) {
        this.host = host;
    }

    void start(Callable<String> job) {
        Thread.ofVirtual().name("job").start(() -> {
            try {
                awaitTurn();
                result.complete(job.call());
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            } finally {
                simulationsTurn.release();
            }
        });
        resumeAfter(Duration.ZERO);
    }

    /** Returns the job's result, or throws its failure or a {@link JobUnfinishedError}. */
    String result() throws Exception {
        return switch (result.state()) {
            case SUCCESS -> result.resultNow();
            case RUNNING, CANCELLED -> throw new JobUnfinishedError();
            case FAILED ->
                throw result.exceptionNow() instanceof Exception e ? e : new ExecutionException(result.exceptionNow());
        };
    }

    /** Ends the thread once the simulation is over. Until then, a dead master's job must not even clean up. */
    void abandon() {
        abandoned = true;
        if (!result.isDone()) {
            resume();
        }
    }

    /** Returns the master that runs the job. */
    public JobHost host() {
        return host;
    }

    /** Lets virtual time pass. For the job's thread. */
    public void pause(Duration time) {
        resumeAfter(host.body().clock().truly(time));
        yieldTurn();
    }

    /** Returns a runner for this job alone, whose commands have ended when it returns. For the job's thread. */
    public JobCommandRunner commands() {
        return new JobCommandRunner(
                new CommandRunner(new WaitingStore(), host.time(), host.body().ids(), host.cache()));
    }

    private void resumeAfter(Duration delay) {
        host.process().later(delay, this::resume);
    }

    private void resume() {
        host.store().withoutWaiting(() -> {
            jobsTurn.release();
            simulationsTurn.acquireUninterruptibly();
        });
    }

    private void yieldTurn() {
        requireWanted();
        simulationsTurn.release();
        awaitTurn();
    }

    private void awaitTurn() {
        jobsTurn.acquireUninterruptibly();
        requireWanted();
    }

    private void requireWanted() {
        if (abandoned) {
            throw new AbandonedError();
        }
    }

    /** The master's store, with commits that return only when their outcome is known or overdue. */
    private final class WaitingStore implements Store {
        @Override
        public StoreView view() {
            return host.store().view();
        }

        @Override
        public CompletionStage<StoreView> confirmedView() {
            return host.store().confirmedView();
        }

        @Override
        public CompletionStage<CommitOutcome> commit(StoreTransaction transaction) {
            CompletionStage<CommitOutcome> outcome = host.store().commit(transaction);
            var _ = outcome.whenComplete((_, _) -> resumeAfter(Duration.ZERO));
            yieldTurn();
            return outcome;
        }

        @Override
        public StoreWatch watch(KeyRange keys, long after, Consumer<WatchBatch> consumer) {
            return host.store().watch(keys, after, consumer);
        }

        @Override
        public StoreLeadership leadership() {
            return host.store();
        }
    }
}
