package dev.covey.master.dispatch;

import dev.covey.master.telemetry.Telemetry;
import dev.covey.model.Epoch;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.server.AgentStreamAcceptor;
import dev.covey.wire.v1.Errand;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages all agent sessions for one leader term. A step machine: {@link #step} is called by one
 * thread at a time; all else may be called from any thread.
 */
public final class Dispatch implements StepLoop.Step, AgentStreamAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatch.class);

    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration MOST_SILENCE = Duration.ofSeconds(15);
    private static final Duration LONGEST_GREETING = Duration.ofSeconds(10);
    private static final List<Kind> FOLLOWED =
            List.of(
                    Kind.USER,
                    Kind.INBOUND,
                    Kind.INSTANCE,
                    Kind.LOAD_BALANCER,
                    Kind.SEGMENT,
                    Kind.NODE);

    /**
     * The dispatcher's dependencies.
     *
     * @param cache shared cache of decoded resources
     * @param group whether a node may still be a Raft member
     */
    public record Ports(
            Store store,
            ResourceCache cache,
            Predicate<String> group,
            ClusterTime time,
            Telemetry telemetry,
            Opener opener,
            Issuer issuer,
            Signer signer) {}

    /**
     * The leader term that the dispatcher serves.
     *
     * @param self the node id of this master
     */
    public record Reign(Epoch epoch, String self) {}

    private final Room room;
    private final Mailbox mailbox;
    private final Updates updates;
    private final Conversation conversation;
    private final Counting counting;
    private final Offices offices;
    private final Trusts trusts;
    private final ProbeCoordinator probes;
    private final List<StoreWatch> watches = new ArrayList<>();
    private long now;
    private long judgeAt = Long.MIN_VALUE;
    private volatile boolean over;
    private volatile boolean finished;

    /**
     * Creates a dispatcher; its first step reads the store.
     *
     * @param wake called from any thread when there is work for a step
     * @param awake receives the id of each node whose heartbeats resume
     */
    public Dispatch(Reign reign, Ports ports, IdGenerator ids, Runnable wake, Consumer<String> awake) {
        this.mailbox = new Mailbox(wake);
        Catalog catalog = new Catalog(ports.opener());
        Epoch epoch = reign.epoch();
        Store store = ports.store();
        this.room =
                new Room(
                        reign,
                        ports,
                        ids,
                        () -> now,
                        awake,
                        new Sessions(),
                        catalog,
                        new Ledger(epoch, store, ids, mailbox, catalog, this::counted),
                        new Reports(epoch, store, ids, mailbox),
                        new Confirmations(epoch, store.leadership(), mailbox),
                        new CaughtUp(),
                        new Heartbeats());
        this.updates = new Updates(room);
        this.counting = new Counting(room);
        this.offices = new Offices(room);
        this.trusts = new Trusts(room);
        this.probes = new ProbeCoordinator(room);
        this.conversation =
                new Conversation(
                        room,
                        mailbox,
                        counting,
                        probes,
                        updates::masters,
                        session -> {
                            offices.tell(session);
                            trusts.tell(session);
                            room.reports().then("addresses", updates::refreshNodeAddresses);
                        });
    }

    /** Sends a request to a node, if it has a session. */
    public void ask(String node, Errand errand) {
        mailbox.post(
                () ->
                        room.sessions()
                                .of(node)
                                .ifPresent(
                                        session ->
                                                session.send(
                                                        FromMaster.newBuilder()
                                                                .setErrand(errand))));
    }

    /** Returns the heartbeat tracker. */
    public Heartbeats heartbeats() {
        return room.heartbeats();
    }

    @Override
    public Listener opened(AgentStream stream) {
        String id = room.ids().id();
        Session session = new Session(id, stream, room.reign().epoch(), room.catalog());
        mailbox.post(() -> begin(session));
        return new Listener() {
            @Override
            public void onMessage(FromAgent message) {
                mailbox.post(() -> heardOf(session, message));
            }

            @Override
            public void ready() {
                mailbox.post(() -> session.feed().pump());
            }

            @Override
            public void closed() {
                mailbox.post(() -> forget(session));
            }
        };
    }

    private void begin(Session session) {
        session.opened = now;
        session.heard = now;
        room.sessions().add(session);
        if (over) {
            refuse(session);
        } else {
            session.line.requestNext();
        }
    }

    private void heardOf(Session session, FromAgent message) {
        if (session.state == Session.State.CLOSED) {
            return;
        }
        try {
            conversation.heard(session, message);
            counting.goOn(session);
        } catch (RuntimeException e) {
            LOG.error(
                    "closing the session of node {}: its message could not be handled",
                    session.node(),
                    e);
            session.end();
        }
    }

    private void forget(Session session) {
        boolean spoke = room.sessions().of(session.node()).equals(Optional.of(session));
        room.sessions().remove(session);
        if (spoke) {
            room.ports().telemetry().gone(session.node());
        }
        room.confirmations().forget(session.key(""));
        room.caughtUp().forget(session.key("feed"));
    }

    private void counted(String node) {
        room.sessions().of(node).ifPresent(counting::tellCounted);
    }

    @Override
    public Duration step(long nanos) {
        now = nanos;
        if (!over) {
            load();
        }
        mailbox.drain();
        if (over) {
            end();
            return IDLE;
        }
        if (mailbox.overflowed()) {
            startOver();
        }
        judgeSilence();
        probes.tick(nanos);
        room.reports().flush(nanos);
        room.ledger().flush(nanos);
        room.confirmations().begin(nanos);
        room.sessions().pump();
        return mailbox.isEmpty() && room.caughtUp().isLoaded() ? pause(nanos) : Duration.ZERO;
    }

    private Duration pause(long nanos) {
        return Stream.of(
                        room.reports().due(nanos),
                        room.ledger().due(nanos),
                        room.confirmations().due(nanos))
                .flatMap(Optional::stream)
                .reduce(IDLE, (a, b) -> a.compareTo(b) < 0 ? a : b);
    }

    private void load() {
        if (watches.isEmpty()) {
            follow();
        }
        if (!room.caughtUp().isLoaded() && updates.loadMore()) {
            room.caughtUp().loaded();
            room.sessions().open().forEach(counting::takeHeld);
        }
    }

    private void follow() {
        long seen = room.ports().store().view().revision();
        for (Kind kind : FOLLOWED) {
            for (String prefix : List.of(Key.specPrefix(kind), Key.statusPrefix(kind))) {
                int place = watches.size();
                watches.add(
                        room.ports()
                                .store()
                                .watch(
                                        seen,
                                        prefix,
                                        batch -> mailbox.postChange(() -> watched(place, batch))));
            }
        }
        room.caughtUp().begin(watches, seen);
        updates.load();
    }

    private void watched(int place, WatchBatch batch) {
        switch (batch) {
            case WatchBatch.Changes changes -> {
                updates.changed(changes.rows().stream().map(RowChange::key).toList());
                room.caughtUp().delivered(place, changes.revision());
            }
            case WatchBatch.Bookmark(long revision) -> room.caughtUp().delivered(place, revision);
            case WatchBatch.CutOff _, WatchBatch.Compacted _ -> startOver();
        }
    }

    /** Recovers from missed changes by reloading the store and making agents reconnect. */
    private void startOver() {
        room.sessions().all().forEach(Session::end);
        endWatches();
        room.catalog().clear();
        follow();
    }

    private void judgeSilence() {
        if (now >= judgeAt) {
            judgeAt = now + IDLE.toNanos();
            room.sessions().all().forEach(this::judgeSilence);
            offices.look();
            trusts.look();
        }
    }

    private void judgeSilence(Session session) {
        Duration most = session.isOpen() ? MOST_SILENCE : LONGEST_GREETING;
        long since = session.isOpen() ? session.heard : session.opened;
        if (session.state != Session.State.CLOSED && now - since > most.toNanos()) {
            session.end();
        }
    }

    /** Stops the dispatcher. The next step tells agents to find another master. */
    public void stop() {
        over = true;
        mailbox.post(() -> {});
    }

    private void end() {
        endWatches();
        room.sessions().all().forEach(this::refuse);
        finished = true;
    }

    /** Returns whether the dispatcher has stopped and closed all sessions. */
    public boolean isFinished() {
        return finished;
    }

    private void refuse(Session session) {
        if (session.state != Session.State.CLOSED) {
            session.refuse(
                    "not_active",
                    "This master is no longer the active one.",
                    false,
                    updates.masters());
        }
    }

    private void endWatches() {
        watches.forEach(StoreWatch::close);
        watches.clear();
    }
}
