package dev.covey.master.platform.operations;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.OperationStatus.State;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The outcome of a recurring operation's latest run, and when the next may start.
 *
 * @param runs the matching operations, oldest first
 */
public record OperationHistory(List<Resource<OperationSpec, OperationStatus>> runs) {

    /** Returns the history of the matching operations. */
    public static OperationHistory of(Resources resources, Predicate<Resource<OperationSpec, OperationStatus>> of) {
        return new OperationHistory(resources.list(CoreKinds.OPERATION).stream()
                .filter(of)
                .sorted(Comparator.comparing(OperationHistory::begun))
                .toList());
    }

    /** Returns the latest run. */
    public Optional<Resource<OperationSpec, OperationStatus>> newest() {
        return runs.isEmpty() ? Optional.empty() : Optional.of(runs.getLast());
    }

    /** Returns when the latest run began. */
    public Optional<Instant> lastBegun() {
        return newest().map(OperationHistory::begun);
    }

    /** Returns how many runs have failed in this stage since a time and since the last success. */
    public long failuresIn(String stage, Instant since) {
        return runs.reversed().stream()
                .takeWhile(run -> state(run) != State.SUCCEEDED && !begun(run).isBefore(since))
                .flatMap(run -> run.status().stream())
                .flatMap(status -> status.stages().stream())
                .filter(each -> each.name().equals(stage) && each.state() == State.FAILED)
                .count();
    }

    /** Returns an operation of this type that is pending, waiting for its code, or running. */
    public static Optional<Resource<OperationSpec, OperationStatus>> unfinished(Resources resources, String type) {
        return of(
                        resources,
                        each -> each.spec().type().equals(type) && !state(each).ended())
                .newest();
    }

    /** The id of the newest; empty if there was none. */
    public String before() {
        return newest().map(Resource::id).orElse("");
    }

    private static Instant begun(Resource<OperationSpec, OperationStatus> operation) {
        return operation.meta().createdAt();
    }

    private static State state(Resource<OperationSpec, OperationStatus> operation) {
        return operation
                .status()
                .filter(s -> s.attempt() == operation.spec().attempt())
                .map(OperationStatus::state)
                .orElse(State.PENDING);
    }

    /** Why the newest failed; empty if it did not. */
    public Optional<String> failure() {
        return newest().filter(operation -> state(operation) == State.FAILED)
                .flatMap(Resource::status)
                .map(OperationStatus::result);
    }

    /**
     * Returns when the next run starts, possibly in the past; empty while one is running.
     *
     * @param since when it was last requested; earlier failures are ignored
     * @param due the start time if nothing had failed
     * @param pause between attempts
     */
    public Optional<Instant> next(Instant since, Instant due, Duration pause) {
        if (newest().filter(operation -> !state(operation).ended()).isPresent()) {
            return Optional.empty();
        }
        return newest().filter(operation -> state(operation) != State.SUCCEEDED)
                .map(OperationHistory::begun)
                .filter(begun -> !begun.isBefore(since))
                .map(begun -> begun.plus(pause))
                .filter(due::isBefore)
                .or(() -> Optional.of(due));
    }
}
