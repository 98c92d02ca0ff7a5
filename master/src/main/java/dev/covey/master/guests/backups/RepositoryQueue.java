package dev.covey.master.guests.backups;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lets a job wait for the other operations on its repository. The order follows from the stored operations, so every
 * master finds the same. A restore is urgent and only reads, so it never waits. For the job's thread.
 */
record RepositoryQueue(JobContext job, BackupRepository repository, Consumer<Duration> pause) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** A retry changes an operation's row, and so puts it last. */
    private static final Comparator<Resource<OperationSpec, OperationStatus>> ORDER =
            Comparator.<Resource<OperationSpec, OperationStatus>>comparingLong(Resource::revision)
                    .thenComparing(Resource::id);

    /** Waits until all backups, checks and deletions have ended that were asked for earlier. */
    void awaitTurn() throws InterruptedException {
        var own = job.resources().require(CoreKinds.OPERATION, job.operation());
        awaitNone(other -> !isRestore(other) && ORDER.compare(other, own) < 0);
    }

    /** Waits until data may be deleted, which also moves the data that stays. */
    void awaitRestores() throws InterruptedException {
        awaitNone(RepositoryQueue::isRestore);
    }

    private static boolean isRestore(Resource<OperationSpec, OperationStatus> operation) {
        return operation.spec().type().endsWith("-restore");
    }

    private void awaitNone(Predicate<Resource<OperationSpec, OperationStatus>> blocks) throws InterruptedException {
        for (boolean first = true; ; first = false) {
            Optional<String> other =
                    repository.unfinished(job.resources(), blocks).map(Resource::name);
            if (other.isEmpty()) {
                return;
            }
            if (first) {
                job.log("Waiting for operation '%s', which uses the repository.".formatted(other.get()));
            }
            pause.accept(POLL_INTERVAL);
            job.step();
        }
    }
}
