package dev.covey.agent.platform.session;

import dev.covey.agent.platform.session.MasterAddressBook.DialTarget;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.task.ExponentialBackoff;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.SetHash;
import dev.covey.wire.client.MasterDialer;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.client.MasterStreamListener;
import dev.covey.wire.v1.FromMaster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an agent connected to the active master. It tries to connect to the masters in turn, runs a session, and
 * reconnects when the session ends. One thread steps it; messages may arrive on any thread.
 *
 * <p>An attempt has a head start, and then continues in parallel with the next one, as in RFC 8305. An address that has
 * timed out before gets no head start. Otherwise the timeouts of dead masters would add up, and a new active master
 * would declare this node lost before its turn came.
 */
public final class MasterConnector implements StepLoop.Step {

    /** Tells a person how a copy of a node's disk becomes a node of its own. */
    public static final String DUPLICATE_REMEDY =
            "To make it a node of its own, stop it ('systemctl stop covey') and run 'covey join"
                    + " STRING --leave-current --node-name NAME --service' with a string from"
                    + " 'covey join-info'. If it replaces the other machine, stop that one and"
                    + " restart this one.";

    /** A copy rarely asks again, or it would take the node's place at each failover. */
    private static final Duration DUPLICATE_RETRY = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(MasterConnector.class);
    private static final int MAX_WAITING = 4_096;
    private static final Duration STEADY = Duration.ofSeconds(2);
    private static final ExponentialBackoff RECONNECT_BACKOFF =
            new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(5));

    /** A network partition may end just before the leases of this node's singletons do. */
    private static final ExponentialBackoff BACKOFF_WITH_LEASES =
            new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(1));

    /**
     * A crash closes all agents' connections at once. Until the other masters have elected one of them, each handshake
     * would end in a refusal, and take processor time from the election.
     */
    private static final ExponentialBackoff ELECTION_PAUSE =
            new ExponentialBackoff(Duration.ofMillis(300), Duration.ofMillis(300));

    /** An attempt that takes this long to fail has timed out, here or in the network. */
    private static final Duration TIMED_OUT = Duration.ofMillis(1_500);

    private static final Duration FOR_EVER = Duration.ofHours(1);

    private final MasterDialer dialer;
    private final MasterAddressBook book;
    private final MasterSessionHandler.Dependencies dependencies;
    private final RemovalListener removal;
    private final SessionTimeouts timeouts;
    private final ConcurrentLinkedQueue<InboxEntry> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();

    private volatile Runnable wake = () -> {};
    private volatile ConnectionStatus status = new ConnectionStatus(false, "", "no master dialled yet");
    private volatile Optional<String> duplicate = Optional.empty();

    /** At most one for each master, and only one in all once a master has welcomed the agent. Any thread reads it. */
    private final List<Connection> connections = new CopyOnWriteArrayList<>();

    /** The addresses whose last attempt timed out, in the order in which that happened. */
    private final List<DialTarget> unresponsive = new ArrayList<>();

    private long lastConnectionId;
    private List<DialTarget> round = List.of();
    private boolean roundBegun;
    private String avoided = "";
    private int failures;
    private long notBefore = Long.MIN_VALUE;
    private long liveSince;
    private boolean removed;

    /**
     * The connection state, for display.
     *
     * @param live whether a master accepts this node's heartbeats
     * @param master the master that the agent last tried to connect to
     * @param why the reason that the last session ended; empty while connected
     */
    public record ConnectionStatus(boolean live, String master, String why) {}

    /** Notified once when the cluster permanently removes this node. Must not block. */
    @FunctionalInterface
    public interface RemovalListener {
        /** Handles the removal, given the refusal's code and its explanation for the user. */
        void removed(String code, String message);
    }

    /** A session or an attempt to open one. An attempt in the background never holds up the next one. */
    private record Connection(
            long id,
            DialTarget target,
            MasterStream stream,
            MasterSessionHandler handler,
            long dialledAt,
            boolean background) {
        String master() {
            return target.master();
        }
    }

    private record InboxEntry(long connection, Optional<FromMaster> message, String why) {}

    /** Creates a connector. It connects on its first step. */
    public MasterConnector(
            MasterDialer dialer,
            MasterAddressBook book,
            MasterSessionHandler.Dependencies dependencies,
            RemovalListener removal) {
        this.dialer = dialer;
        this.book = book;
        this.dependencies = dependencies;
        this.removal = removal;
        this.timeouts = new SessionTimeouts(() -> dependencies.report().hasAlert(HostAlert.Cause.CPU_STARVED));
    }

    /** Registers a listener that runs when work arrives before the next step is due. */
    public void onWork(Runnable runnable) {
        wake = runnable;
    }

    /** Returns the current connection state. Thread-safe. */
    public ConnectionStatus status() {
        return status;
    }

    /** Returns why the cluster rejects this machine as a copy, if it does. Thread-safe. */
    public Optional<String> duplicate() {
        return duplicate;
    }

    @Override
    public Duration step(long now) {
        for (int left = waiting.get(); left > 0; left--) {
            InboxEntry entry = inbox.poll();
            if (entry == null) {
                break;
            }
            waiting.decrementAndGet();
            connection(entry.connection()).ifPresent(connection -> handle(connection, entry, now));
        }
        if (removed) {
            return FOR_EVER;
        }
        Duration untilNextAttempt = connections.stream()
                .map(connection -> headStartLeft(connection, now))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        List<Duration> sleeps = new ArrayList<>();
        for (Connection connection : connections) {
            sleeps.add(applyOutcome(connection, connection.handler().step(now), now));
        }
        sleeps.add(untilNextAttempt.isPositive() ? untilNextAttempt : dialWhenDue(now));
        return Collections.min(sleeps);
    }

    private Duration headStartLeft(Connection connection, long now) {
        if (status.live()) {
            return FOR_EVER;
        }
        if (connection.background()
                && !(connection.stream().isConnected() && timeouts.isNamedActive(connection.master()))) {
            return Duration.ZERO;
        }
        return isAwaitedAlone(connection.master()) ? FOR_EVER : timeouts.min().minusNanos(now - connection.dialledAt());
    }

    private boolean isAwaitedAlone(String master) {
        return !book.hasSeveralMasters() || timeouts.expectsDelay(master);
    }

    private Optional<Connection> connection(long id) {
        return connections.stream().filter(open -> open.id() == id).findFirst();
    }

    private Optional<Connection> connectionTo(String master) {
        return connections.stream().filter(open -> open.master().equals(master)).findFirst();
    }

    private void handle(Connection connection, InboxEntry entry, long now) {
        if (entry.message().isEmpty()) {
            boolean steady = isSteady(now);
            end(connection, entry.why(), now);
            if (steady) {
                notBefore = now + ELECTION_PAUSE.after(0, dependencies.ids()).toNanos();
            }
        } else {
            applyOutcome(connection, connection.handler().handle(entry.message().get(), now), now);
        }
    }

    private Duration applyOutcome(Connection connection, SessionOutcome outcome, long now) {
        return switch (outcome) {
            case SessionOutcome.Continue(Duration sleep) -> continueSession(connection, sleep, now);
            case SessionOutcome.Close(String why) -> {
                end(connection, why, now);
                yield Duration.ZERO;
            }
            case SessionOutcome.Redirect(String why) -> {
                redirect(connection, why);
                startRound(now);
                avoided = "";
                yield Duration.ZERO;
            }
            case SessionOutcome.Duplicate(String why) -> {
                disconnect(connection.master(), why);
                startRound(now + DUPLICATE_RETRY.toNanos());
                duplicate = Optional.of(why);
                LOG.error("{} {}", why, DUPLICATE_REMEDY);
                yield Duration.ZERO;
            }
            case SessionOutcome.Removed(String code, String why) -> {
                disconnect(connection.master(), why);
                removed = true;
                // A removed node never learns of revoked users, so it must not serve after a
                // restart.
                dependencies.desired().replace(Map.of(), SetHash.EMPTY);
                LOG.error("this node was removed from its cluster: {}", why);
                removal.removed(code, why);
                yield FOR_EVER;
            }
        };
    }

    private Duration continueSession(Connection connection, Duration sleep, long now) {
        if (connection.handler().isLive() && !status.live()) {
            connections.stream().filter(other -> other.id() != connection.id()).forEach(this::close);
            unresponsive.clear();
            liveSince = now;
            duplicate = Optional.empty();
            status = new ConnectionStatus(true, connection.master(), "");
            LOG.info("connected to master {}", status.master());
        }
        return sleep;
    }

    private Duration dialWhenDue(long now) {
        if (round.isEmpty() && roundBegun) {
            startRound(now + pause().toNanos());
        }
        if (now < notBefore) {
            return Duration.ofNanos(notBefore - now);
        }
        if (!roundBegun) {
            roundBegun = true;
            // Unresponsive addresses come last, and those of one master take turns.
            round = book.dialTargets(avoided).stream()
                    .sorted(Comparator.comparingInt(unresponsive::indexOf))
                    .toList();
        }
        if (round.isEmpty()) {
            status = new ConnectionStatus(false, "", "no master address is known");
            return Duration.ZERO;
        }
        DialTarget target = round.getFirst();
        round = round.subList(1, round.size());
        boolean background = unresponsive.contains(target) && !isAwaitedAlone(target.master());
        Optional<Connection> earlier = connectionTo(target.master());
        // A master keeps only a node's latest session, so two attempts could end each other.
        if (earlier.isEmpty()
                || (earlier.get().background()
                        && !background
                        && !earlier.get().stream().isConnected())) {
            earlier.ifPresent(this::close);
            dial(target, background, now);
        }
        return Duration.ZERO;
    }

    private void dial(DialTarget target, boolean background, long now) {
        long id = ++lastConnectionId;
        if (!background) {
            status = new ConnectionStatus(false, target.master(), status.why());
        }
        MasterStream opened = dialer.dial(target.master(), target.address(), new MasterStreamListener() {
            @Override
            public void onMessage(FromMaster message) {
                post(new InboxEntry(id, Optional.of(message), ""));
            }

            @Override
            public void closed(String why) {
                post(new InboxEntry(id, Optional.empty(), why));
            }
        });
        MasterSessionHandler handler =
                new MasterSessionHandler(dependencies, book, timeouts, target.master(), opened, now);
        connections.add(new Connection(id, target, opened, handler, now, background));
    }

    private void post(InboxEntry entry) {
        if (waiting.incrementAndGet() > MAX_WAITING) {
            // Disconnect from a master that floods the agent, and drop the message.
            waiting.decrementAndGet();
            connection(entry.connection())
                    .ifPresent(flooding -> flooding.stream().close());
            return;
        }
        inbox.add(entry);
        wake.run();
    }

    /** Closes one connection, and decides when the next attempt starts. */
    private void end(Connection connection, String why, long now) {
        boolean steady = isSteady(now);
        Duration waited = status.live() ? Duration.ZERO : Duration.ofNanos(now - connection.dialledAt());
        close(connection);
        noteEnd(connection.master(), why);
        unresponsive.remove(connection.target());
        if (waited.compareTo(TIMED_OUT) >= 0) {
            unresponsive.add(connection.target());
        }
        if (steady) {
            failures = 0;
            startRound(now);
        } else if (waited.compareTo(RECONNECT_BACKOFF.longest()) >= 0) {
            // The timeout has served as the pause.
            notBefore = now;
        }
    }

    private void startRound(long now) {
        round = List.of();
        roundBegun = false;
        notBefore = now;
    }

    /** A handshake that is under way goes on, because it may be with the active master. */
    private void redirect(Connection refused, String why) {
        connections.stream()
                .filter(each -> each.id() == refused.id() || !each.stream().isConnected())
                .forEach(this::close);
        unresponsive.clear();
        noteEnd(refused.master(), why);
    }

    /** Closes all connections, and forgets which addresses were unresponsive. */
    private void disconnect(String master, String why) {
        connections.forEach(this::close);
        unresponsive.clear();
        noteEnd(master, why);
    }

    private void close(Connection connection) {
        connections.remove(connection);
        connection.stream().close();
    }

    private void noteEnd(String master, String why) {
        status = new ConnectionStatus(false, master, why);
        // Connecting to a dead machine takes a full timeout, so try the others first.
        avoided = master;
        LOG.info("no session with master {}: {}", master, why);
    }

    private boolean isSteady(long now) {
        return status.live() && now - liveSince > STEADY.toNanos();
    }

    private Duration pause() {
        boolean hurry = !connections.isEmpty() && dependencies.leases().holdsAny();
        return (hurry ? BACKOFF_WITH_LEASES : RECONNECT_BACKOFF).after(failures++, dependencies.ids());
    }
}
