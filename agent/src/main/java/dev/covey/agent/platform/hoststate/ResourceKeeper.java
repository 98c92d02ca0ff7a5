package dev.covey.agent.platform.hoststate;

import dev.covey.model.DisplayNames;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one resource of a feature in its wanted state, until the feature replaces or releases it. Thread-safe; a call
 * that changes the resource waits for a repair in progress.
 */
public final class ResourceKeeper {

    static final String ENGINE_SILENT = "Its container engine has not answered";
    private static final Logger LOG = LoggerFactory.getLogger(ResourceKeeper.class);

    /** A single failure may come from a container that has just stopped. */
    private static final int FAILURES_UNTIL_DEGRADED = 2;

    private static final Duration MAX_PAUSE = Duration.ofSeconds(8);

    /** The masters truncate a longer text, which would lose the remedy at its end. */
    private static final int MAX_PROBLEM_LENGTH = 300;

    /** A check or a change that takes longer has failed. It is shorter than the time limit of a program. */
    static final Duration OVERDUE = Duration.ofSeconds(20);

    private final HostState host;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable HostResource resource;

    /** Since when every check has found the keeper busy, in monotonic nanoseconds. */
    private volatile OptionalLong busySince = OptionalLong.empty();

    /** The change counter at the last comparison, if that found no drift. */
    private OptionalLong intactAt = OptionalLong.empty();

    /** Whether the resource was ever in its wanted state, so that a drift is the work of another program. */
    private boolean wasIntact;

    private int failures;
    private long retryAt;

    ResourceKeeper(HostState host) {
        this.host = host;
    }

    /**
     * Applies a resource now, unless it equals the present one, and keeps it.
     *
     * @throws IOException if it cannot be applied. The previous resource is then still kept
     */
    public void apply(HostResource wanted) throws IOException {
        if (wanted.equals(resource)) {
            return;
        }
        lock.lock();
        try {
            wanted.apply();
            keep(wanted, true);
            host.solved(this);
        } finally {
            lock.unlock();
        }
    }

    /** Keeps a resource that is probably in its wanted state already. The next check applies it if it is not. */
    public void watch(HostResource wanted) {
        if (wanted.equals(resource)) {
            return;
        }
        lock.lock();
        try {
            keep(wanted, false);
        } finally {
            lock.unlock();
        }
    }

    private void keep(HostResource wanted, boolean applied) {
        resource = wanted;
        intactAt = OptionalLong.empty();
        wasIntact = applied;
        failures = 0;
        host.add(this);
    }

    /** Stops keeping the resource, and leaves the machine as it is. */
    public void release() {
        lock.lock();
        try {
            resource = null;
            host.remove(this);
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the resource has drifted and cannot be repaired. */
    public boolean isBroken() {
        return host.hasProblem(this);
    }

    void check(long now) {
        if (!lock.tryLock()) {
            noteBusy(now); // the last check still runs, or the feature is changing the resource
            return;
        }
        busySince = OptionalLong.empty();
        try {
            HostResource kept = resource;
            if (kept != null && !host.isClosed() && (failures == 0 || now - retryAt >= 0)) {
                compareAndRepair(kept, now);
            }
        } finally {
            lock.unlock();
        }
    }

    private void noteBusy(long now) {
        long since = busySince.orElse(now);
        busySince = OptionalLong.of(since);
        HostResource kept = resource;
        if (kept != null && now - since >= OVERDUE.toNanos() && !isBroken()) {
            String what = kept.asksEngine() ? ENGINE_SILENT : "A check of its rules, routes and limits has not ended";
            host.failed(this, "%s in %d s. Run 'covey doctor' on that node.".formatted(what, OVERDUE.toSeconds()));
        }
    }

    /** See {@link HostState#requireFilters}. */
    void requireIfFilter(long now) throws IOException, InterruptedException {
        HostResource known = resource;
        if (known == null || !known.isFilter()) {
            return;
        }
        if (isBroken() || !lock.tryLock(OVERDUE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException("Its packet filter cannot be verified. " + known.remedy());
        }
        try {
            HostResource kept = resource;
            if (kept != null) {
                compareAndRepair(kept, now);
                if (intactAt.isEmpty()) {
                    throw new IOException("Its packet filter cannot be restored. " + kept.remedy());
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private void compareAndRepair(HostResource kept, long now) {
        // Read before the comparison, so that a change during it causes another one.
        OptionalLong counter = OptionalLong.of(kept.changeCounter(now));
        if (counter.equals(intactAt)) {
            host.solved(this);
            return;
        }
        intactAt = OptionalLong.empty();
        Optional<String> drift = Optional.empty();
        try {
            drift = kept.drift();
            if (drift.isPresent()) {
                repair(kept, drift.get());
            }
            intactAt = counter;
            wasIntact = true;
            failures = 0;
            host.solved(this);
        } catch (IOException e) {
            noteFailure(drift.map(text -> text + " ").orElse("") + e.getMessage(), kept.remedy(), now);
        }
    }

    private void repair(HostResource kept, String drift) throws IOException {
        kept.apply();
        if (kept.drift().isPresent()) {
            throw new IOException("The repair had no effect.");
        }
        if (wasIntact) {
            LOG.warn("repaired a change by another program: {}", drift);
            host.repaired(drift);
        }
    }

    private void noteFailure(String cause, String remedy, long now) {
        failures++;
        // A little less than whole intervals, or the check that is due would find it too early.
        retryAt = now + Math.min(HostState.INTERVAL.toNanos() * failures, MAX_PAUSE.toNanos()) * 9 / 10;
        if (failures == FAILURES_UNTIL_DEGRADED) {
            LOG.warn("this node is degraded: {} {}", cause, remedy);
            String firstLine = cause.lines().findFirst().orElse("").replaceFirst("\\.?$", ".");
            host.failed(
                    this, DisplayNames.abbreviated(firstLine, MAX_PROBLEM_LENGTH - remedy.length() - 2) + " " + remedy);
        }
    }
}
