package dev.covey.master.platform.operations;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.store.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Maps operation types to their jobs. Immutable. */
public final class JobRegistry {
    private final Map<String, OperationJob> byType;

    /** Creates a registry of jobs with distinct types. */
    public JobRegistry(List<OperationJob> jobs) {
        this.byType = jobs.stream().collect(Collectors.toMap(OperationJob::type, Function.identity()));
    }

    /** The job for a type of operation. */
    public Optional<OperationJob> of(String type) {
        return Optional.ofNullable(byType.get(type));
    }

    /** Returns an executor that runs each operation on its own thread. */
    public EffectExecutor effector(Executor threads, Store store) {
        return EffectExecutor.blocking(threads, (effect, scope) -> {
            OperationEffect operation = (OperationEffect) effect;
            OperationJob job = of(operation.spec().type())
                    .orElseThrow(() -> unknown(operation.spec().type()));
            return job.run(new JobContext(operation, scope, store));
        });
    }

    private static ProblemException unknown(String type) {
        return new ProblemException(
                new Problem.Conflict("unknown_type", "This version does not support the operation '" + type + "'."));
    }
}
