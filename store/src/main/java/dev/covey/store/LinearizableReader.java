package dev.covey.store;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.UnavailableException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Confirms with a quorum that the mirror is current. Callers that arrive during one round share the next. Thread-safe.
 */
final class LinearizableReader {

    private static final Duration RETRY = Duration.ofMillis(50);

    /** Reads wait this long for an election. After that they fail at once until there is a leader. */
    private static final Duration ELECTION_GRACE = Duration.ofMillis(1500);

    private final LocalMember local;
    private final TaskRunner tasks;
    private final Clock clock;
    private @Nullable Round running;
    private @Nullable CompletableFuture<KeySpace> queued;
    private long ledAt;
    private boolean closed;

    private record Round(CompletableFuture<KeySpace> result, long startedAt) {}

    LinearizableReader(LocalMember local, TaskRunner tasks, Clock clock) {
        this.local = local;
        this.tasks = tasks;
        this.clock = clock;
        this.ledAt = clock.nanos();
    }

    /** Completes with keys that hold every earlier write, or with {@link UnavailableException}. */
    synchronized CompletableFuture<KeySpace> read() {
        if (isLeaderless()) {
            return CompletableFuture.failedFuture(noQuorum());
        }
        CompletableFuture<KeySpace> result = queued == null ? new CompletableFuture<>() : queued;
        queued = result;
        if (running == null) {
            nextRound();
        }
        return result;
    }

    private synchronized void nextRound() {
        Round round = queued == null ? null : new Round(queued, clock.nanos());
        running = round;
        queued = null;
        if (round != null) {
            var _ = round.result().whenComplete((_, _) -> nextRound());
            attempt(round.result());
        }
    }

    private void attempt(CompletableFuture<KeySpace> result) {
        var _ = local.client
                .linearizableRevision()
                .thenCompose(local.mirror::reach)
                .whenComplete((keys, failure) -> {
                    if (failure == null) {
                        result.complete(keys);
                    } else if (!result.isDone()) {
                        tasks.after(RETRY, () -> attempt(result));
                    }
                });
    }

    /** Ends a round that cannot succeed. Call it regularly. */
    synchronized void expire() {
        if (local.leader().isPresent()) {
            ledAt = clock.nanos();
        }
        if (running != null
                && (isLeaderless()
                        || clock.since(running.startedAt())
                                        .compareTo(
                                                local.record.electionTimeout().multipliedBy(3))
                                > 0)) {
            running.result().completeExceptionally(noQuorum());
        }
    }

    /** Fails all reads, now and later. */
    synchronized void close() {
        closed = true;
        while (running != null && !running.result().isDone()) {
            expire();
        }
    }

    private boolean isLeaderless() {
        return closed || (local.leader().isEmpty() && clock.since(ledAt).compareTo(ELECTION_GRACE) > 0);
    }

    private static UnavailableException noQuorum() {
        return new UnavailableException("a majority of the masters is not reachable");
    }
}
