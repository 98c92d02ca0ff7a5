package dev.covey.runtime.control;

import dev.covey.model.Epoch;
import dev.covey.runtime.store.StoreRow;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the effects that the engine has started until their results are handled. Not thread-safe. */
final class RunningEffects {
    private static final Logger LOG = LoggerFactory.getLogger(RunningEffects.class);
    private static final int MAX_RUNNING = 64;

    private final Epoch epoch;
    private final ControllerEngine.Dependencies dependencies;
    private final long begun;
    private final EngineInbox inbox;
    private final BooleanSupplier over;
    private final Set<String> ids = new HashSet<>();

    /** Creates a tracker for the leader term that started at revision {@code begun}. */
    RunningEffects(
            Epoch epoch,
            ControllerEngine.Dependencies dependencies,
            long begun,
            EngineInbox inbox,
            BooleanSupplier over) {
        this.epoch = epoch;
        this.dependencies = dependencies;
        this.begun = begun;
        this.inbox = inbox;
        this.over = over;
    }

    /**
     * Starts an effect unless it is already running.
     *
     * @return false if too many are running; retry later
     */
    boolean start(Effect effect, WorkItem work) {
        if (ids.contains(effect.id())) {
            return true;
        }
        if (ids.size() >= MAX_RUNNING) {
            return false;
        }
        long written = dependencies
                .store()
                .view()
                .get(effect.row())
                .map(StoreRow::modRevision)
                .orElse(0L);
        if (written <= begun) {
            LOG.error("{} requested {}, but did not write '{}' first", work, effect.id(), effect.row());
            return true;
        }
        ids.add(effect.id());
        perform(effect, work);
        return true;
    }

    private void perform(Effect effect, WorkItem work) {
        EffectScope scope = new EffectScope(
                epoch,
                dependencies.store().leadership(),
                over,
                (stage, line) -> postUpdate(work, new EffectUpdate.Progress(effect, stage, line)));
        dependencies
                .executor()
                .start(effect, scope)
                .whenComplete((result, failure) -> postUpdate(work, end(effect, result, failure)));
    }

    private void postUpdate(WorkItem work, EffectUpdate update) {
        inbox.add(new EngineMessage.EffectReported(work, update));
    }

    private static EffectUpdate end(Effect effect, String result, Throwable failure) {
        return failure == null
                ? new EffectUpdate.Done(effect, result)
                : new EffectUpdate.Failed(effect, EffectExecutor.problem(failure));
    }

    /** Forgets effects whose results a committed plan has handled, so that they can start again. */
    void markHandled(List<EffectUpdate> news) {
        for (EffectUpdate one : news) {
            if (!(one instanceof EffectUpdate.Progress)) {
                ids.remove(one.effect().id());
            }
        }
    }
}
