package dev.covey.master.address;

import dev.covey.model.VirtualIp;
import dev.covey.runtime.control.Effector;
import dev.covey.runtime.control.Scope;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.Tasks;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Holds the virtual IP while this master is the active one, so that no two machines ever have it.
 *
 * <p>The address is lent by the kernel for {@link #LIFETIME} and renewed only after a majority has
 * confirmed the leadership, at most {@link #STEP} after that was asked for; a renewal that came
 * later is undone at once. So a master that is frozen or cut off has lost it {@code STEP + LIFETIME
 * + KERNEL_DELAY} after its last confirmation, without running any code. The next one is elected
 * after that confirmation and takes the address {@link #TAKEOVER} after its election at the
 * earliest:
 *
 * <pre>STEP + LIFETIME + KERNEL_DELAY &lt; TAKEOVER</pre>
 *
 * <p>What is left is a process stopped between its last look at the clock and the kernel's answer:
 * it gives the address back as the first thing that it does when it goes on.
 */
public final class Tenure {

    /** How long the kernel keeps an address that is not renewed. */
    static final Duration LIFETIME = Duration.ofSeconds(3);

    /** The longest time from asking for a confirmation to the renewal that rests on it. */
    static final Duration STEP = Duration.ofSeconds(1);

    /** So much later than it says the kernel may end a lifetime: it looks once a second. */
    static final Duration KERNEL_DELAY = Duration.ofMillis(1500);

    /** How long a new holder waits for the kernel of the last one. */
    static final Duration TAKEOVER = Duration.ofSeconds(6);

    private static final Duration RENEWAL = Duration.ofSeconds(1);
    private static final Duration LOOK = Duration.ofMillis(200);

    /** A neighbour may take no news of an address within a second of the last. */
    private static final int ANNOUNCEMENTS = 4;

    private final HostAddresses host;
    private final Store store;
    private final Clock clock;

    /** Holds addresses on this machine as the store says. */
    public Tenure(HostAddresses host, Store store, Clock clock) {
        this.host = host;
        this.store = store;
        this.clock = clock;
    }

    /** Carries out {@link HoldEffect}s, each on a thread of its own until it is over. */
    public Effector effector(Executor threads) {
        return Effector.blocking(threads, (effect, scope) -> hold((HoldEffect) effect, scope));
    }

    private String hold(HoldEffect effect, Scope scope) throws InterruptedException {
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
                    tell(ip, scope, renewals);
                }
                pause(RENEWAL, over);
            }
        } finally {
            host.release(ip);
        }
        return "given up";
    }

    /** Whether it is held now: not if this took so long that another may take it soon. */
    private boolean renew(VirtualIp ip, Scope scope) throws InterruptedException {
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

    private void tell(VirtualIp ip, Scope scope, int renewals) {
        if (renewals <= ANNOUNCEMENTS) {
            host.announce(ip);
        }
        if (renewals == 1) {
            scope.tell(HoldEffect.HELD, ip.address() + " is held");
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
            Tasks.pause(LOOK);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }
}
