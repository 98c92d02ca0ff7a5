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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an agent connected to the active master. It tries to connect to the masters in turn, runs a session, and
 * reconnects when the session ends. One thread steps it; messages may arrive on any thread.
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

    /**
     * A crash closes all agents' connections at once. Until the other masters have elected one of them, each handshake
     * would end in a refusal, and take processor time from the election.
     */
    private static final ExponentialBackoff ELECTION_PAUSE =
            new ExponentialBackoff(Duration.ofMillis(300), Duration.ofMillis(300));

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
    private long connection;
    private @Nullable MasterStream stream;
    private @Nullable MasterSessionHandler handler;
    private List<DialTarget> round = List.of();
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
            if (entry.connection() == connection) {
                handle(entry, now);
            }
        }
        if (removed) {
            return FOR_EVER;
        }
        MasterSessionHandler current = handler;
        if (current == null) {
            return dialWhenDue(now);
        }
        return applyOutcome(current.step(now), now);
    }

    private void handle(InboxEntry entry, long now) {
        MasterSessionHandler current = handler;
        if (current == null) {
            return;
        }
        if (entry.message().isEmpty()) {
            boolean steady = isSteady(now);
            end(entry.why(), now);
            if (steady) {
                notBefore = now + ELECTION_PAUSE.after(0, dependencies.ids()).toNanos();
            }
        } else {
            applyOutcome(current.handle(entry.message().get(), now), now);
        }
    }

    private Duration applyOutcome(SessionOutcome outcome, long now) {
        return switch (outcome) {
            case SessionOutcome.Continue(Duration sleep) -> continueSession(sleep, now);
            case SessionOutcome.Close(String why) -> {
                end(why, now);
                yield Duration.ZERO;
            }
            case SessionOutcome.Redirect(String why) -> {
                disconnect(why, now);
                startRound(now);
                avoided = "";
                yield Duration.ZERO;
            }
            case SessionOutcome.Duplicate(String why) -> {
                disconnect(why, now);
                startRound(now + DUPLICATE_RETRY.toNanos());
                duplicate = Optional.of(why);
                LOG.error("{} {}", why, DUPLICATE_REMEDY);
                yield Duration.ZERO;
            }
            case SessionOutcome.Removed(String code, String why) -> {
                end(why, now);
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

    private Duration continueSession(Duration sleep, long now) {
        MasterSessionHandler current = handler;
        if (current != null && current.isLive() && !status.live()) {
            liveSince = now;
            duplicate = Optional.empty();
            status = new ConnectionStatus(true, status.master(), "");
            LOG.info("connected to master {}", status.master());
        }
        return sleep;
    }

    private Duration dialWhenDue(long now) {
        if (now < notBefore) {
            return Duration.ofNanos(notBefore - now);
        }
        if (round.isEmpty()) {
            round = book.dialTargets(avoided);
        }
        if (round.isEmpty()) {
            notBefore = now + pause().toNanos();
            status = new ConnectionStatus(false, "", "no master address is known");
            return Duration.ofNanos(notBefore - now);
        }
        DialTarget target = round.getFirst();
        round = round.subList(1, round.size());
        dial(target, now);
        return Duration.ZERO;
    }

    private void dial(DialTarget target, long now) {
        long id = ++connection;
        status = new ConnectionStatus(false, target.master(), status.why());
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
        stream = opened;
        handler = new MasterSessionHandler(dependencies, book, timeouts, target.master(), opened, now);
    }

    private void post(InboxEntry entry) {
        if (waiting.incrementAndGet() > MAX_WAITING) {
            // Disconnect from a master that floods the agent, and drop the message.
            waiting.decrementAndGet();
            MasterStream flooding = stream;
            if (flooding != null) {
                flooding.close();
            }
            return;
        }
        inbox.add(entry);
        wake.run();
    }

    private void end(String why, long now) {
        if (disconnect(why, now)) {
            failures = 0;
            startRound(now);
        } else if (round.isEmpty()) {
            notBefore = now + pause().toNanos();
        }
    }

    private void startRound(long now) {
        round = List.of();
        notBefore = now;
    }

    /** Closes the session and returns whether it had been stable. */
    private boolean disconnect(String why, long now) {
        MasterStream ended = stream;
        if (ended != null) {
            ended.close();
        }
        boolean steady = isSteady(now);
        stream = null;
        handler = null;
        connection++;
        status = new ConnectionStatus(false, status.master(), why);
        // Connecting to a dead machine takes a full timeout, so try the others first.
        avoided = status.master();
        LOG.info("no session with master {}: {}", status.master(), why);
        return steady;
    }

    private boolean isSteady(long now) {
        return status.live() && now - liveSince > STEADY.toNanos();
    }

    private Duration pause() {
        return RECONNECT_BACKOFF.after(failures++, dependencies.ids());
    }

    /** Closes the session and stops reconnecting. */
    public void stop(long now) {
        end("the agent is stopping", now);
        removed = true;
    }
}
