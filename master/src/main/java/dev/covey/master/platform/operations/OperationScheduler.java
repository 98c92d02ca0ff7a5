package dev.covey.master.platform.operations;

import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Starts a {@link RecurringOperation} whenever it is due. */
public record OperationScheduler(RecurringOperation recurring) implements Controller {

    /** Timers are monotonic, so a longer wait could miss a change of cluster time. */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    @Override
    public String name() {
        return recurring.name();
    }

    @Override
    public Set<String> inputs() {
        Set<String> inputs = new TreeSet<>(recurring.inputs());
        inputs.add(Key.specPrefix(CoreKinds.OPERATION));
        inputs.add(Key.statusPrefix(CoreKinds.OPERATION));
        return inputs;
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(CoreKinds.OPERATION));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return recurring.keys(resources.view());
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        if (!keys(context.untrackedResources()).contains(key)) {
            return ReconcilePlan.NOTHING;
        }
        Optional<RecurringOperation.Run> next = recurring.next(key, context);
        Duration left =
                next.map(run -> Duration.between(context.time(), run.at())).orElse(MAX_WAIT);
        if (left.isPositive()) {
            return ReconcilePlan.later(left.compareTo(MAX_WAIT) < 0 ? left : MAX_WAIT);
        }
        RecurringOperation.Run run = next.orElseThrow();
        return ReconcilePlan.of(
                run.operation().begin(context, run.cause()), run.operation().type() + " is due");
    }
}
