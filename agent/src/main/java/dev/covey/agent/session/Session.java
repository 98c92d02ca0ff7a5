package dev.covey.agent.session;

import dev.covey.agent.session.MasterBook.Door;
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
 * Keeps an agent connected to the active master. It dials the masters in turn, runs a session, and
 * reconnects when the session ends. One thread steps it; messages may arrive on any.
 */
public final class Session implements StepLoop.Step {

    /** Tells a person how a copy of a node's disk becomes a node of its own. */
    public static final String DUPLICATE_REMEDY =
            "To make it a node of its own, stop it ('systemctl stop covey') and run 'covey join"
                    + " STRING --leave-current --node-name NAME --service' with a string from"
                    + " 'covey join-info'. If it replaces the other machine, stop that one and"
                    + " restart this one.";

    /** A copy rarely asks again, or it would take the node's place at each failover. */
    private static final Duration DUPLICATE_RETRY = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final int MOST_WAITING = 4_096;
    private static final Duration STEADY = Duration.ofSeconds(2);
    private static final ExponentialBackoff AGAIN = new ExponentialBackoff(Duration.ofMillis(100), Duration.ofSeconds(5));
    private static final Duration FOR_EVER = Duration.ofHours(1);

    private final MasterDialer dialer;
    private final MasterBook book;
    private final Talk.Parts parts;
    private final Removal removal;
    private final ConcurrentLinkedQueue<Heard> inbox = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();

    private volatile Runnable wake = () -> {};
    private volatile Standing standing = new Standing(false, "", "no master dialled yet");
    private volatile Optional<String> duplicate = Optional.empty();
    private long connection;
    private @Nullable MasterStream stream;
    private @Nullable Talk talk;
    private List<Door> round = List.of();
    private String avoided = "";
    private int failures;
    private long notBefore = Long.MIN_VALUE;
    private long liveSince;
    private boolean removed;

    /**
     * The connection state, for display.
     *
     * @param live whether a master accepts this node's heartbeats
     * @param master the master dialled last
     * @param why the reason that the last session ended; empty while connected
     */
    public record Standing(boolean live, String master, String why) {}

    /** Notified once when the cluster permanently removes this node. Must not block. */
    @FunctionalInterface
    public interface Removal {
        /** Handles the removal; {@code message} explains it to the user. */
        void removed(String message);
    }

    private record Heard(long connection, Optional<FromMaster> message, String why) {}

    /** Creates a connector. It dials on its first step. */
    public Session(MasterDialer dialer, MasterBook book, Talk.Parts parts, Removal removal) {
        this.dialer = dialer;
        this.book = book;
        this.parts = parts;
        this.removal = removal;
    }

    /** Registers a listener that runs when work arrives before the next step is due. */
    public void onWork(Runnable runnable) {
        wake = runnable;
    }

    /** Returns the current connection state. Thread-safe. */
    public Standing standing() {
        return standing;
    }

    /** Returns why the cluster rejects this machine as a copy, if it does. Thread-safe. */
    public Optional<String> duplicate() {
        return duplicate;
    }

    @Override
    public Duration step(long now) {
        for (int left = waiting.get(); left > 0; left--) {
            Heard heard = inbox.poll();
            if (heard == null) {
                break;
            }
            waiting.decrementAndGet();
            if (heard.connection() == connection) {
                hear(heard, now);
            }
        }
        if (removed) {
            return FOR_EVER;
        }
        Talk current = talk;
        if (current == null) {
            return dialWhenDue(now);
        }
        return go(current.step(now), now);
    }

    private void hear(Heard heard, long now) {
        Talk current = talk;
        if (current == null) {
            return;
        }
        if (heard.message().isEmpty()) {
            end(heard.why(), now);
        } else {
            go(current.hear(heard.message().get(), now), now);
        }
    }

    private Duration go(Verdict verdict, long now) {
        return switch (verdict) {
            case Verdict.GoOn(Duration sleep) -> goOn(sleep, now);
            case Verdict.End(String why) -> {
                end(why, now);
                yield Duration.ZERO;
            }
            case Verdict.AskAnother(String why) -> {
                hangUp(why, now);
                startRound(now);
                avoided = "";
                yield Duration.ZERO;
            }
            case Verdict.Duplicate(String why) -> {
                hangUp(why, now);
                startRound(now + DUPLICATE_RETRY.toNanos());
                duplicate = Optional.of(why);
                LOG.error("{} {}", why, DUPLICATE_REMEDY);
                yield Duration.ZERO;
            }
            case Verdict.Removed(String why) -> {
                end(why, now);
                removed = true;
                // A removed node never learns of revoked users, so it must not serve after a
                // restart.
                parts.desired().replace(Map.of(), SetHash.EMPTY);
                LOG.error("this node was removed from its cluster: {}", why);
                removal.removed(why);
                yield FOR_EVER;
            }
        };
    }

    private Duration goOn(Duration sleep, long now) {
        Talk current = talk;
        if (current != null && current.isLive() && !standing.live()) {
            liveSince = now;
            duplicate = Optional.empty();
            standing = new Standing(true, standing.master(), "");
            LOG.info("connected to master {}", standing.master());
        }
        return sleep;
    }

    private Duration dialWhenDue(long now) {
        if (now < notBefore) {
            return Duration.ofNanos(notBefore - now);
        }
        if (round.isEmpty()) {
            round = book.doors(avoided);
        }
        if (round.isEmpty()) {
            notBefore = now + pause().toNanos();
            standing = new Standing(false, "", "no master address is known");
            return Duration.ofNanos(notBefore - now);
        }
        Door door = round.getFirst();
        round = round.subList(1, round.size());
        dial(door, now);
        return Duration.ZERO;
    }

    private void dial(Door door, long now) {
        long id = ++connection;
        standing = new Standing(false, door.master(), standing.why());
        MasterStream opened =
                dialer.dial(
                        door.master(),
                        door.address(),
                        new MasterStreamListener() {
                            @Override
                            public void onMessage(FromMaster message) {
                                post(new Heard(id, Optional.of(message), ""));
                            }

                            @Override
                            public void closed(String why) {
                                post(new Heard(id, Optional.empty(), why));
                            }
                        });
        stream = opened;
        talk = new Talk(parts, book, opened, now);
    }

    private void post(Heard heard) {
        if (waiting.incrementAndGet() > MOST_WAITING) {
            // Disconnect from a master that floods the agent, and drop the message.
            waiting.decrementAndGet();
            MasterStream flooding = stream;
            if (flooding != null) {
                flooding.close();
            }
            return;
        }
        inbox.add(heard);
        wake.run();
    }

    private void end(String why, long now) {
        if (hangUp(why, now)) {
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
    private boolean hangUp(String why, long now) {
        MasterStream ended = stream;
        if (ended != null) {
            ended.close();
        }
        boolean wasLive = standing.live();
        stream = null;
        talk = null;
        connection++;
        standing = new Standing(false, standing.master(), why);
        // Dialling a dead machine takes a full timeout, so try the others first.
        avoided = standing.master();
        LOG.info("no session with master {}: {}", standing.master(), why);
        return wasLive && now - liveSince > STEADY.toNanos();
    }

    private Duration pause() {
        return AGAIN.after(failures++, parts.ids());
    }

    /** Closes the session and stops reconnecting. */
    public void stop(long now) {
        end("the agent is stopping", now);
        removed = true;
    }
}
