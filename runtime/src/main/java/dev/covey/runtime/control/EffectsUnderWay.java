package dev.covey.runtime.control;

import dev.covey.model.Epoch;
import dev.covey.runtime.store.Row;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the effects that the engine has started until their results are handled. Not thread-safe.
 */
final class EffectsUnderWay {
    private static final Logger LOG = LoggerFactory.getLogger(EffectsUnderWay.class);
    private static final int MOST = 64;

    private final Epoch epoch;
    private final Engine.Ports ports;
    private final long begun;
    private final Inbox inbox;
    private final BooleanSupplier over;
    private final Set<String> ids = new HashSet<>();

    /** Creates a tracker for the leader term that started at revision {@code begun}. */
    EffectsUnderWay(
            Epoch epoch, Engine.Ports ports, long begun, Inbox inbox, BooleanSupplier over) {
        this.epoch = epoch;
        this.ports = ports;
        this.begun = begun;
        this.inbox = inbox;
        this.over = over;
    }

    /**
     * Starts an effect unless it is already running.
     *
     * @return false if too many are running; retry later
     */
    boolean start(Effect effect, Work work) {
        if (ids.contains(effect.id())) {
            return true;
        }
        if (ids.size() >= MOST) {
            return false;
        }
        long written = ports.store().view().get(effect.row()).map(Row::modRevision).orElse(0L);
        if (written <= begun) {
            LOG.error(
                    "{} requested {}, but did not write '{}' first",
                    work,
                    effect.id(),
                    effect.row());
            return true;
        }
        ids.add(effect.id());
        carryOut(effect, work);
        return true;
    }

    private void carryOut(Effect effect, Work work) {
        Scope scope =
                new Scope(
                        epoch,
                        ports.store().leadership(),
                        over,
                        (stage, line) -> tell(work, new News.Progress(effect, stage, line)));
        ports.effector()
                .start(effect, scope)
                .whenComplete((result, failure) -> tell(work, end(effect, result, failure)));
    }

    private void tell(Work work, News news) {
        inbox.add(new Note.Heard(work, news));
    }

    private static News end(Effect effect, String result, Throwable failure) {
        return failure == null
                ? new News.Done(effect, result)
                : new News.Failed(effect, Effector.problem(failure));
    }

    /** Forgets effects whose results a committed plan has handled, so that they can start again. */
    void dealtWith(List<News> news) {
        for (News one : news) {
            if (!(one instanceof News.Progress)) {
                ids.remove(one.effect().id());
            }
        }
    }
}
