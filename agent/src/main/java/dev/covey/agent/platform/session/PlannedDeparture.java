package dev.covey.agent.platform.session;

import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.wire.v1.AbsenceKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces a node's planned absence, and waits until the masters have prepared for it. Every wait has a bound, because
 * a node must also be able to stop without masters. One thread steps it.
 */
public final class PlannedDeparture {

    /** For the migration of all singletons. */
    private static final Duration EVACUATION = Duration.ofMinutes(5);

    /** For the masters to record an announcement, and to lengthen the leases that it puts at risk. */
    private static final Duration ANNOUNCEMENT = Duration.ofSeconds(15);

    /**
     * How long a machine that shuts down waits for a master that it does not have. Its singletons need the rest of
     * their leases to shut down, or the watchdog kills them.
     */
    private static final Duration RECONNECTION = Duration.ofSeconds(3);

    /** The same after it has lost the master during its evacuation. Distant masters need 5 seconds to change. */
    private static final Duration CHANGE_OF_MASTER = Duration.ofSeconds(7);

    private static final Logger LOG = LoggerFactory.getLogger(PlannedDeparture.class);

    private final StatusReporter report;
    private final BooleanSupplier connected;
    private final BooleanSupplier runsSingletons;
    private final Deque<DeparturePhase> phases = new ArrayDeque<>();
    private OptionalLong phaseBegan = OptionalLong.empty();
    private OptionalLong lastConnected = OptionalLong.empty();
    private Duration reconnectTimeout = ANNOUNCEMENT;
    private boolean evacuates;
    private boolean wasInTouch;
    private String logged = "";

    /** An action, and what to wait for afterwards. */
    private record DeparturePhase(Runnable action, Supplier<Optional<String>> obstacle, Duration timeout) {}

    /**
     * Creates a departure without phases.
     *
     * @param connected whether a master accepts this node's heartbeats
     * @param runsSingletons whether any singleton is assigned to this node
     */
    public PlannedDeparture(StatusReporter report, BooleanSupplier connected, BooleanSupplier runsSingletons) {
        this.report = report;
        this.connected = connected;
        this.runsSingletons = runsSingletons;
    }

    /**
     * Makes it the departure of the agent alone. {@code daemonsStop} tells whether the VPN core and HAProxy end too.
     */
    public PlannedDeparture ofAgent(boolean daemonsStop) {
        announce(daemonsStop ? AbsenceKind.AGENT_STOP : AbsenceKind.AGENT_RESTART, ANNOUNCEMENT);
        return this;
    }

    /**
     * Makes it the departure of the machine: singletons move away, and what remains shuts down.
     *
     * @param shutDownInstances blocks until the instances have stopped and their volumes are replicated
     */
    public PlannedDeparture ofMachine(Runnable shutDownInstances) {
        evacuates = true;
        announce(AbsenceKind.EVACUATION, EVACUATION);
        return ofCluster(shutDownInstances);
    }

    /** Like {@link #ofMachine}, when all machines leave, so that nothing can move away. */
    public PlannedDeparture ofCluster(Runnable shutDownInstances) {
        reconnectTimeout = RECONNECTION;
        announce(AbsenceKind.SHUTDOWN, ANNOUNCEMENT);
        phases.add(new DeparturePhase(
                shutDownInstances,
                () -> report.unacknowledged().map(_ -> "the masters to record its last report"),
                ANNOUNCEMENT));
        return this;
    }

    private void announce(AbsenceKind kind, Duration timeout) {
        phases.add(new DeparturePhase(() -> report.announce(kind), report::whyNotLeave, timeout));
    }

    /**
     * Takes the next step, and returns whether the node may leave now. Call it again soon otherwise.
     *
     * @param now the monotonic clock, in nanoseconds
     */
    public boolean advance(LongSupplier now) {
        while (!phases.isEmpty()) {
            DeparturePhase phase = phases.getFirst();
            if (phaseBegan.isEmpty()) {
                phase.action().run();
                phaseBegan = OptionalLong.of(now.getAsLong());
            }
            if (phase.obstacle()
                    .get()
                    .filter(what -> isWorthWaitingFor(what, phase, now.getAsLong()))
                    .isPresent()) {
                return false;
            }
            phases.removeFirst();
            phaseBegan = OptionalLong.empty();
        }
        return true;
    }

    /** Returns how long to wait for a master that is offline. That is worth it only for work that needs one. */
    private Duration offlineTimeout() {
        if (evacuates && wasInTouch) {
            return CHANGE_OF_MASTER;
        }
        return runsSingletons.getAsBoolean() ? reconnectTimeout : Duration.ZERO;
    }

    private boolean isWorthWaitingFor(String what, DeparturePhase phase, long now) {
        boolean inTouch = connected.getAsBoolean();
        lastConnected = OptionalLong.of(inTouch ? now : lastConnected.orElse(now));
        wasInTouch |= inTouch;
        boolean hopeless =
                !inTouch && now - lastConnected.getAsLong() >= offlineTimeout().toNanos();
        if (hopeless || now - phaseBegan.getAsLong() >= phase.timeout().toNanos()) {
            LOG.info("this node no longer waits for {}", what);
            return false;
        }
        if (!what.equals(logged)) {
            logged = what;
            LOG.info("before it leaves, this node waits for {}", what);
        }
        return true;
    }
}
