package dev.covey.master.cluster.addresses;

import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.control.EffectScope;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Holds the virtual IP on the active master, ensuring that two machines never hold it at once.
 *
 * <p>The kernel leases the address for {@link #LIFETIME}. The lease is renewed only after a majority confirms
 * leadership, and within {@link #STEP} of requesting that confirmation; a late renewal is undone immediately. A frozen
 * or partitioned master therefore loses the address {@code STEP + LIFETIME + KERNEL_DELAY} after its last confirmation
 * without running any code. Its successor is elected after that confirmation and waits {@link #TAKEOVER}:
 *
 * <pre>STEP + LIFETIME + KERNEL_DELAY &lt; TAKEOVER</pre>
 *
 * <p>One race remains: a process paused between reading the clock and the kernel's reply. It releases the address as
 * soon as it resumes.
 */
public final class VirtualIpHolder {

    /** How long the kernel keeps an address that is not renewed. */
    static final Duration LIFETIME = Duration.ofSeconds(3);

    /** Maximum time between requesting a leadership confirmation and renewing the lease. */
    static final Duration STEP = Duration.ofSeconds(1);

    /** How late the kernel may expire an address; it checks once per second. */
    static final Duration KERNEL_DELAY = Duration.ofMillis(1500);

    /** How long a new holder waits for the previous holder's lease to expire. */
    static final Duration TAKEOVER = Duration.ofSeconds(6);

    private static final Duration RENEWAL = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** Announcements repeat because neighbours may ignore updates less than a second apart. */
    private static final int ANNOUNCEMENTS = 4;

    private final HostAddresses host;
    private final Store store;
    private final Clock clock;

    /** Creates a holder for the virtual IP configured in the store. */
    public VirtualIpHolder(HostAddresses host, Store store, Clock clock) {
        this.host = host;
        this.store = store;
        this.clock = clock;
    }

    /** Returns an executor that runs each {@link HoldVirtualIpEffect} on its own thread. */
    public EffectExecutor effector(Executor threads) {
        return EffectExecutor.blocking(threads, (effect, scope) -> hold((HoldVirtualIpEffect) effect, scope));
    }

    private String hold(HoldVirtualIpEffect effect, EffectScope scope) throws InterruptedException {
        VirtualIp ip = effect.ip();
        BooleanSupplier over = () -> scope.stopped() || !isWanted(ip);
        if (effect.waits()) {
            pause(TAKEOVER, over);
        }
        if (over.getAsBoolean()) {
            return "not taken";
        }
        host.check(ip);
        try {
            for (int renewals = 0; !over.getAsBoolean(); ) {
                if (renew(ip, scope)) {
                    renewals++;
                    announceIfDue(ip, scope, renewals);
                }
                pause(RENEWAL, over);
            }
        } finally {
            host.release(ip);
        }
        return "given up";
    }

    /** Renews the lease; returns false if that took too long to be safe. */
    private boolean renew(VirtualIp ip, EffectScope scope) throws InterruptedException {
        long asked = clock.nanos();
        scope.confirmNow();
        if (clock.since(asked).compareTo(STEP) >= 0) {
            return false;
        }
        host.hold(ip, LIFETIME);
        boolean late = clock.since(asked).compareTo(STEP) >= 0;
        if (late) {
            host.release(ip);
        }
        return !late;
    }

    private void announceIfDue(VirtualIp ip, EffectScope scope, int renewals) {
        if (renewals <= ANNOUNCEMENTS) {
            host.announce(ip);
        }
        if (renewals == 1) {
            scope.reportProgress(HoldVirtualIpEffect.HELD, ip.address() + " is held");
        }
    }

    private boolean isWanted(VirtualIp ip) {
        return new Resources(store.view())
                .ownCluster()
                .flatMap(c -> c.spec().stableAddress().virtualIp())
                .filter(ip::equals)
                .isPresent();
    }

    private void pause(Duration time, BooleanSupplier over) throws InterruptedException {
        long began = clock.nanos();
        while (clock.since(began).compareTo(time) < 0 && !over.getAsBoolean()) {
            TaskRunner.pause(POLL_INTERVAL);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }
}
