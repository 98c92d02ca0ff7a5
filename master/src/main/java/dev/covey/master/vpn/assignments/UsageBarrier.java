package dev.covey.master.vpn.assignments;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Lets a request wait until the traffic that the workers have carried so far is in the counters. Thread-safe. */
public final class UsageBarrier {

    /** A cluster that is slower than this cannot count anyway. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private volatile Consumer<Runnable> ledger = Runnable::run;

    /** Connects the ledger of a new leader term, which runs its argument when it has caught up. */
    void attach(Consumer<Runnable> current) {
        ledger = current;
    }

    /** Runs an action once that traffic is counted. Never waits. */
    public void then(Runnable action) {
        ledger.accept(action);
    }

    /** Blocks for a little over a second if workers serve users. */
    public void await() {
        CountDownLatch counted = new CountDownLatch(1);
        then(counted::countDown);
        try {
            var _ = counted.await(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
