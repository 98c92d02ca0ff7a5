package dev.covey.master.dispatch;

import com.google.protobuf.ByteString;
import dev.covey.master.rows.KeyChange;
import dev.covey.master.rows.ObservedAddresses;
import dev.covey.master.rows.ObservedBalancer;
import dev.covey.master.rows.ObservedNode;
import dev.covey.master.rows.Recovery;
import dev.covey.master.rows.UsageMark;
import dev.covey.model.Epoch;
import dev.covey.model.EventSpec;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.NodeRole;
import dev.covey.model.Type;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.AskFull;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.EpochMark;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.Masters;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.ReportSeen;
import dev.covey.wire.v1.StatusReport;
import dev.covey.wire.v1.Welcome;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles the messages that agents send to the active master. For one thread. */
final class Conversation {
    private static final Logger LOG = LoggerFactory.getLogger(Conversation.class);
    private static final int HEARTBEAT_MILLIS = 1000;
    private static final int MOST_ITEMS_A_REPORT = 1_000;
    private static final Duration SILENCE = Duration.ofSeconds(5);
    private static final Duration BETWEEN_FULL_SETS = Duration.ofSeconds(1);
    private static final Set<NodeRole> WORKER_ONLY = Set.of(NodeRole.WORKER);

    private final Room room;
    private final Renewals renewals;
    private final DuplicateDetector duplicates;
    private final AlertEvents alerts;
    private final Counting counting;
    private final ProbeCoordinator probes;
    private final Supplier<Masters> masters;
    private final Consumer<Session> welcomed;

    /**
     * Creates the handler.
     *
     * @param welcomed called after the welcome to send further initial messages
     */
    Conversation(
            Room room,
            Mailbox mailbox,
            Counting counting,
            ProbeCoordinator probes,
            Supplier<Masters> masters,
            Consumer<Session> welcomed) {
        this.welcomed = welcomed;
        this.room = room;
        this.renewals = new Renewals(room, mailbox);
        this.duplicates = new DuplicateDetector(room);
        this.alerts = new AlertEvents(room);
        this.counting = counting;
        this.probes = probes;
        this.masters = masters;
    }

    /** Handles one message from an agent. */
    void heard(Session session, FromAgent message) {
        session.heard = room.now().getAsLong();
        boolean greeting = message.getMessageCase() == FromAgent.MessageCase.REGISTER;
        if (greeting == session.isOpen()) {
            session.refuse(
                    "malformed",
                    "Expected exactly one registration, as the first message.",
                    false,
                    null);
            return;
        }
        switch (message.getMessageCase()) {
            case REGISTER -> register(session, message.getRegister());
            case HEARTBEAT -> heartbeat(session, message.getHeartbeat());
            case REPORT -> report(session, message.getReport());
            case USAGE -> counting.heard(session, message.getUsage());
            case ASK_FULL -> askFull(session, message.getAskFull());
            case RENEWAL -> renewals.asked(session, message.getRenewal());
            case HELD -> renewals.held(session, message.getHeld());
            case PROBES -> probes.reported(session, message.getProbes());
            case MESSAGE_NOT_SET -> LOG.debug("node {} sent an unknown message", session.node());
        }
    }

    /** Confirms leadership first: a deposed master must not admit or permanently reject a node. */
    private void register(Session session, Register register) {
        room.confirmations()
                .then(
                        session.key("register"),
                        () -> {
                            if (session.state == Session.State.GREETING) {
                                admit(session, register);
                            }
                        });
    }

    private void admit(Session session, Register register) {
        Optional<Resource<NodeSpec, NodeStatus>> node = room.member(session.node());
        if (node.isEmpty()) {
            session.refuse("removed", gone(session.node()), true, masters.get());
        } else if (!isPinned(node.get(), session.caller().keyPin())) {
            LOG.warn("node {} connected with a key that is not pinned", session.node());
            session.refuse("key_mismatch", "Another key is pinned for this node.", false, null);
        } else if (epoch(register.getEpoch()).compareTo(room.reign().epoch()) > 0) {
            session.refuse(
                    "epoch_behind",
                    "This master is in epoch "
                            + room.reign().epoch()
                            + ", but the node has seen a later one.",
                    false,
                    null);
        } else if (duplicates.admit(session, register, node.get())) {
            open(session, register);
        }
    }

    private boolean isPinned(Resource<NodeSpec, NodeStatus> node, String pin) {
        return KeyChange.fits(room.ports().store().view(), node, pin);
    }

    /** Explains why a node is unknown: it was removed, or dropped by a forced recovery. */
    private String gone(String node) {
        StoreView view = room.ports().store().view();
        List<Recovery> all = Recovery.all(view);
        return Recovery.without(view, node)
                .or(() -> all.isEmpty() ? Optional.empty() : Optional.of(all.getLast()))
                .map(recovery -> recovery.words(node))
                .orElse("This node was removed from the cluster.");
    }

    private static Epoch epoch(EpochMark mark) {
        return new Epoch(mark.getIncarnation(), mark.getTerm());
    }

    private void open(Session session, Register register) {

        room.sessions().open(session).ifPresent(Conversation::replace);
        session.send(FromMaster.newBuilder().setWelcome(welcome(session)));
        room.reports().write(ObservedAddresses.update(session.node(), register.getAddressesList()));
        session.probes = register.getProbes();
        forgetWithdrawnBalancers(session.node());
        welcomed.accept(session);
        feed(session, feed -> feed.start(register.getAppliedHash()));
        ObservedNode before = ObservedNode.of(room.ports().store().view(), session.node());
        session.alerts = before.alerts();
        room.reports()
                .write(
                        new ObservedNode(
                                        register.getVersion(),
                                        before.warnings(),
                                        before.capacity(),
                                        before.alerts())
                                .put(session.node()));
        beat(session, register.getClockMillis());
    }

    /** Starts sending a node's assignments once the catalog has caught up with the store. */
    private void feed(Session session, Consumer<Feed> begin) {
        room.caughtUp()
                .then(
                        session.key("feed"),
                        room.ports().store().view().revision(),
                        () -> begin.accept(room.sessions().touch(session)));
    }

    /**
     * The worker may have rebooted, so its load balancers must report before they are offered
     * again.
     */
    private void forgetWithdrawnBalancers(String node) {
        for (var balancer : room.resources().list(Type.LOAD_BALANCER)) {
            if (balancer.spec().node().equals(node) && balancer.spec().drain().isPresent()) {
                room.reports().write(new RowMutation.Delete(ObservedBalancer.row(balancer.id())));
            }
        }
    }

    private static void replace(Session old) {
        old.refuse("replaced", "A newer session of this node replaced this one.", false, null);
    }

    /** Creates an event about a node. */
    static EventSpec about(Severity severity, String reason, String node, String text) {
        return new EventSpec(severity, reason, new Key(Kind.NODE, node).toString(), text);
    }

    private Welcome welcome(Session session) {
        Epoch epoch = room.reign().epoch();
        Welcome.Builder welcome =
                Welcome.newBuilder()
                        .setEpoch(
                                EpochMark.newBuilder()
                                        .setIncarnation(epoch.incarnation())
                                        .setTerm(epoch.term()))
                        .setSession(session.id)
                        .setHeartbeatMillis(HEARTBEAT_MILLIS)
                        .setClusterMillis(room.ports().time().now().toEpochMilli())
                        .setMasters(masters.get());
        List<UsageMark.Last> newestFirst = room.ledger().committed(session.node()).all();
        newestFirst.reversed().forEach(last -> welcome.addCommitted(Counting.mark(last)));
        return welcome.build();
    }

    private void heartbeat(Session session, Heartbeat heartbeat) {
        beat(session, heartbeat.getClockMillis());
        room.heartbeats().hears(session.node(), room.ports().time().nanos());
        room.ports()
                .telemetry()
                .heard(
                        Figures.of(
                                session.node(),
                                heartbeat.getMetrics(),
                                new Figures.Moment(
                                        room.ports().time().now(),
                                        ahead(Instant.ofEpochMilli(heartbeat.getClockMillis()))),
                                inbound -> isHere(session, new Key(Kind.INBOUND, inbound))));
        room.confirmations()
                .then(
                        session.key("heartbeat"),
                        () ->
                                session.send(
                                        FromMaster.newBuilder()
                                                .setHeartbeat(seen(session, heartbeat))));
    }

    private HeartbeatSeen seen(Session session, Heartbeat heartbeat) {
        return HeartbeatSeen.newBuilder()
                .setSeq(heartbeat.getSeq())
                .setClusterMillis(room.ports().time().now().toEpochMilli())
                .addAllSingletons(room.confirmed(session.node(), heartbeat.getSingletonsList()))
                .build();
    }

    private void beat(Session session, long clockMillis) {
        String node = session.node();
        Instant wall = Instant.ofEpochMilli(clockMillis);
        // Read the clock again: the step's time is stale if the machine was paused.
        long nanos = room.ports().time().nanos();
        if (!node.equals(room.reign().self())
                && room.member(node)
                        .filter(n -> !n.spec().roles().equals(WORKER_ONLY))
                        .isPresent()) {
            room.ports().time().recordPeerTime(node, wall);
        }
        boolean silent =
                room.heartbeats()
                        .beat(node, nanos, ahead(wall))
                        .filter(before -> nanos - before < SILENCE.toNanos())
                        .isEmpty();
        if (silent) {
            room.awake().accept(node);
        }
    }

    private Optional<Duration> ahead(Instant wall) {
        ClusterTime time = room.ports().time();
        Instant now = time.now();
        return time.settling() ? Optional.empty() : Optional.of(Duration.between(now, wall));
    }

    private boolean isHere(Session session, Key thing) {
        return room.catalog().placeOf(thing).equals(Optional.of(session.node()));
    }

    private void report(Session session, StatusReport report) {
        if (report.getItemsCount() <= MOST_ITEMS_A_REPORT) {
            report.getItemsList().forEach(item -> noted(session, item));
        }
        alerts.update(session, report);
        ObservedNode node = ObservedNode.of(room.ports().store().view(), session.node());
        room.reports()
                .write(
                        new ObservedNode(
                                        node.version(),
                                        report.getWarningsList(),
                                        capacity(report),
                                        session.alerts)
                                .put(session.node()));
        room.reports()
                .then(
                        session.key("report"),
                        () ->
                                session.send(
                                        FromMaster.newBuilder()
                                                .setReport(
                                                        ReportSeen.newBuilder()
                                                                .setSeq(report.getSeq()))));
    }

    private static Optional<ObservedNode.Capacity> capacity(StatusReport report) {
        Capacity said = report.getCapacity();
        return report.hasCapacity()
                ? Optional.of(
                        new ObservedNode.Capacity(
                                said.getCpuMillis(),
                                said.getMemoryBytes(),
                                said.getDiskBytes(),
                                said.getContainers(),
                                said.getLeash(),
                                said.getBalancer(),
                                said.getTunnelKey()))
                : Optional.empty();
    }

    private void noted(Session session, ItemStatus item) {
        String key = item.getKey();
        String id = key.substring(key.indexOf('/') + 1);
        for (Kind kind : Placing.KINDS) {
            Key thing = new Key(kind, id);
            if (key.equals(thing.toString())
                    && isHere(session, thing)
                    && Observations.row(thing).isPresent()) {
                room.reports().write(Observations.put(session.node(), thing, item));
            }
        }
    }

    private void askFull(Session session, AskFull ask) {
        long nanos = room.now().getAsLong();
        LOG.info(
                "node {} requested a full set, its hash is {}",
                session.node(),
                hex(ask.getAppliedHash()));
        if (session.asked != Long.MIN_VALUE
                && nanos - session.asked < BETWEEN_FULL_SETS.toNanos()) {
            session.refuse("too_often", "Expected at most one full set a second.", false, null);
            return;
        }
        session.asked = nanos;
        feed(session, Feed::startOver);
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of()
                .formatHex(bytes.substring(0, Math.min(4, bytes.size())).toByteArray());
    }
}
