package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Holds a write while the active master changes, so that a client sees a pause and no error. Thread-safe; blocks.
 *
 * @param refusal makes the response for an attempt that was refused
 */
record FailoverRetry(StoreLeadership leadership, Clock clock, Function<Problem, ApiResponse> refusal) {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int UNAVAILABLE = 503;

    /**
     * Runs an attempt, which is empty if it reached no active master. If a forwarded request loses its answer and is
     * repeatable, this sends it again under its id. Only a success then replaces the unknown outcome: a refusal may be
     * the effect of an earlier attempt.
     */
    Optional<ApiResponse> run(boolean repeatable, Supplier<Optional<ApiResponse>> attempt) {
        boolean forwards = !leadership.leadershipState().isActive();
        try {
            return untilAvailable(attempt);
        } catch (ProblemException unknown) {
            if (!repeatable || !forwards) {
                throw unknown;
            }
            return Optional.of(untilAvailable(() -> unlessLost(attempt))
                    .filter(response -> response.status() < 300)
                    .orElseThrow(() -> unknown));
        }
    }

    /** A process that is ending closes its sockets one by one, so the next attempt can lose its answer too. */
    private Optional<ApiResponse> unlessLost(Supplier<Optional<ApiResponse>> attempt) {
        try {
            return answer(attempt);
        } catch (ProblemException lost) {
            return Optional.empty();
        }
    }

    /** Repeats what was refused with "nothing was done". Throws only for an unknown outcome. */
    private Optional<ApiResponse> untilAvailable(Supplier<Optional<ApiResponse>> attempt) {
        long since = clock.nanos();
        while (true) {
            LeadershipState before = leadership.leadershipState();
            Optional<ApiResponse> answer = answer(attempt);
            if (answer.filter(response -> response.status() != UNAVAILABLE).isPresent()
                    || clock.since(since).compareTo(TIMEOUT) > 0
                    || Thread.currentThread().isInterrupted()) {
                return answer;
            }
            TaskRunner.pause(PAUSE);
            if (answer.isPresent() && leadership.leadershipState().equals(before)) {
                return answer;
            }
        }
    }

    private Optional<ApiResponse> answer(Supplier<Optional<ApiResponse>> attempt) {
        try {
            return attempt.get();
        } catch (ProblemException e) {
            if (e.problem() instanceof Problem.Unknown) {
                throw e;
            }
            return Optional.of(refusal.apply(e.problem()));
        }
    }
}
