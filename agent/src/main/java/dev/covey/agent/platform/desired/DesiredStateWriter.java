package dev.covey.agent.platform.desired;

import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Item;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves each change of the desired state to disk, and then lets its follower, a reconciler, apply the change. One
 * thread steps it.
 */
public final class DesiredStateWriter implements StepLoop.Step {
    /** A reconciler that needs each change, because the items are too many to compare in every step. */
    public interface Follower extends StepLoop.Step {
        /** Takes the changes that its next step must apply. The first call has all items. */
        void take(DesiredState.Changes changes);
    }

    private static final Logger LOG = LoggerFactory.getLogger(DesiredStateWriter.class);
    private static final String SOURCE = "worker";
    private static final Duration MAX_SLEEP = Duration.ofSeconds(60);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);
    private static final Duration REWRITE_PAUSE = Duration.ofSeconds(5);
    private static final long SAVE_TIME_NANOS = Duration.ofMinutes(10).toNanos();

    private final DesiredState desired;
    private final DesiredStateStore store;
    private final ClusterTimeEstimate time;
    private final StatusReporter report;
    private volatile Optional<Follower> wanted = Optional.empty();
    private Optional<Follower> follower = Optional.empty();
    private long timeSavedAt;
    private OptionalLong outdatedSince = OptionalLong.empty();
    private Optional<DesiredState.Changes> unsaved = Optional.empty();

    /** Creates a writer for a desired state that was loaded from {@code store}, and resumes the saved cluster time. */
    public DesiredStateWriter(
            DesiredState desired, DesiredStateStore store, ClusterTimeEstimate time, StatusReporter report) {
        this.desired = desired;
        this.store = store;
        this.time = time;
        this.report = report;
        store.time().ifPresent(time::resume);
    }

    /** Sets the only follower, from the next step on. Any thread may call it. */
    public DesiredStateWriter followedBy(Follower reconciler) {
        wanted = Optional.of(reconciler);
        return this;
    }

    @Override
    public Duration step(long now) {
        if (follower.isEmpty() && wanted.isPresent()) {
            follower = wanted;
            desired.markAllChanged();
        }
        desired.drain().ifPresent(changes -> {
            follower.ifPresent(reconciler -> reconciler.take(changes));
            unsaved = Optional.of(unsaved.map(before -> joined(before, changes)).orElse(changes));
        });
        save(now);
        Duration own = unsaved.isPresent() ? RETRY_PAUSE : outdatedSince.isPresent() ? untilRewrite(now) : MAX_SLEEP;
        Duration other = follower.map(reconciler -> reconciler.step(now)).orElse(MAX_SLEEP);
        return Collections.max(List.of(Duration.ofMillis(1), Collections.min(List.of(own, other))));
    }

    private static DesiredState.Changes joined(DesiredState.Changes before, DesiredState.Changes after) {
        Map<String, Optional<Item>> items = new HashMap<>(before.items());
        items.putAll(after.items());
        return new DesiredState.Changes(items, after.hash(), after.epoch());
    }

    /**
     * Deleted credentials leave the disk only when the log is rewritten. The cost of a rewrite grows with the state, so
     * the rewrite waits five seconds plus one millisecond for each item. The users are thus disconnected first, and
     * further deletions share the same rewrite.
     */
    private void rewriteWhenDue(long now) throws IOException {
        if (outdatedSince.isEmpty()) {
            outdatedSince = store.holdsOutdatedItems() ? OptionalLong.of(now) : OptionalLong.empty();
        } else if (!untilRewrite(now).isPositive()) {
            outdatedSince = OptionalLong.of(now); // for the next attempt, should this one fail
            store.rewrite(time.mark());
            outdatedSince = OptionalLong.empty();
        }
    }

    private Duration untilRewrite(long now) {
        return REWRITE_PAUSE.plusMillis(desired.size()).minusNanos(now - outdatedSince.orElseThrow());
    }

    private void save(long now) {
        try {
            if (unsaved.isPresent()) {
                store.save(unsaved.get(), time.mark());
                unsaved = Optional.empty();
                timeSavedAt = now;
            } else if (now - timeSavedAt > SAVE_TIME_NANOS) {
                store.saveTime(time.mark());
                timeSavedAt = now;
            }
            rewriteWhenDue(now);
            report.warnings(SOURCE, damage());
        } catch (IOException e) {
            LOG.error("cannot save the desired state", e);
            report.warnings(
                    SOURCE,
                    List.of("The node cannot save its assignments ("
                            + e.getMessage()
                            + ") and would use outdated ones after a restart. Check the"
                            + " disk."));
        }
    }

    private List<String> damage() {
        return store.damaged()
                ? List.of("The node's assignment file was damaged, so it used older assignments until"
                        + " it reached a master. Check the disk.")
                : List.of();
    }
}
