package dev.covey.master.cluster.membership.quorum;

import dev.covey.runtime.control.Effect;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.quorum.QuorumMembership;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies one change to the database's membership or leadership. The effect is idempotent: a change that has already
 * been made succeeds.
 */
public final class QuorumChangeEffect implements Effect {

    private static final Logger LOG = LoggerFactory.getLogger(QuorumChangeEffect.class);

    private final QuorumChange change;
    private final String epoch;
    private final int attempt;

    QuorumChangeEffect(QuorumChange change, String epoch, int attempt) {
        this.change = change;
        this.epoch = epoch;
        this.attempt = attempt;
    }

    @Override
    public String id() {
        return "quorum " + epoch + " " + attempt + " " + change.description();
    }

    @Override
    public String row() {
        return PendingQuorumChange.ROW;
    }

    /** Returns the executor for these effects. */
    public static EffectExecutor on(QuorumMembership quorum) {
        return (effect, scope) -> {
            QuorumChange change = ((QuorumChangeEffect) effect).change;
            return scope.confirm()
                    .thenCompose(ok -> change.on(quorum))
                    .whenComplete((ok, why) -> logOutcome(change, why))
                    .thenApply(ok -> "");
        };
    }

    /** Logs the outcome, since it affects fault tolerance. */
    private static void logOutcome(QuorumChange change, @Nullable Throwable why) {
        if (why == null) {
            LOG.info("masters: {}", change.description());
        } else {
            LOG.info("masters: cannot {} now: {}", change.description(), String.valueOf(why));
        }
    }

    @Override
    public String toString() {
        return id();
    }
}
