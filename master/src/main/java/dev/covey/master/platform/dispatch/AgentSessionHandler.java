package dev.covey.master.platform.dispatch;

import com.google.protobuf.ByteString;
import dev.covey.master.platform.auth.KeyChange;
import dev.covey.model.Epoch;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.wire.RefusalCodes;
import dev.covey.wire.v1.AskFull;
import dev.covey.wire.v1.EpochMark;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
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
final class AgentSessionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(AgentSessionHandler.class);
    private static final int MIN_HEARTBEAT_MILLIS = 1000;

    /** A quarter of the shortest node timeout, and less than what {@link HeartbeatTracker} takes for late. */
    private static final int MAX_HEARTBEAT_MILLIS = 3000;

    /** A larger cluster gets a longer interval, as in Nomad. This many heartbeats take a sixth of a core. */
    private static final int HEARTBEATS_A_SECOND = 500;

    private static final int MAX_ITEMS_A_REPORT = 1_000;

    /** Up to so many agents, waiting for each other's heartbeats would save next to nothing. */
    private static final int FEW_SESSIONS = 10;

    private static final Duration CLOSE_AFTER_LOSS = Duration.ofSeconds(3);
    private static final Duration BETWEEN_FULL_SETS = Duration.ofSeconds(1);
    private static final Set<NodeRole> WORKER_ONLY = Set.of(NodeRole.WORKER);

    private final DispatchContext context;
    private final NodeAdmission admission;
    private final List<DispatchFeature> features;
    private final Supplier<Masters> masters;
    private final StatusReportCheck reportCheck;
    private Duration nodeTimeout = OwnClusterSpec.DEFAULT_NODE_TIMEOUT;

    AgentSessionHandler(
            DispatchContext context,
            NodeAdmission admission,
            List<DispatchFeature> features,
            Supplier<Masters> masters) {
        this.context = context;
        this.admission = admission;
        this.features = features;
        this.masters = masters;
        this.reportCheck = new StatusReportCheck(context);
    }

    /** Closes the sessions that have been idle for too long. Call it every second. */
    void closeIdleSessions() {
        nodeTimeout = admission.nodeTimeout();
        context.sessions().all().forEach(this::closeIfIdle);
        reportCheck.prune();
    }

    private void closeIfIdle(AgentSession session) {
        boolean slow = context.heartbeats().isLate(session.node())
                || session.alerts().stream().anyMatch(alert -> alert.cause().slowsNode());
        Duration limit = nodeTimeout
                .multipliedBy(slow ? OwnClusterSpec.SLOW_NODE_FACTOR : 1)
                .plus(session.isOpen() ? CLOSE_AFTER_LOSS : Duration.ZERO);
        long since = Math.max(
                session.isOpen() ? session.heard : session.opened,
                context.heartbeats().resumedAt());
        if (session.state != AgentSession.State.CLOSED && context.now().getAsLong() - since > limit.toNanos()) {
            session.end();
        }
    }

    /** Handles one message from an agent. */
    void handle(AgentSession session, FromAgent message) {
        session.heard = context.now().getAsLong();
        boolean greeting = message.getMessageCase() == FromAgent.MessageCase.REGISTER;
        if (greeting == session.isOpen()) {
            session.refuse("malformed", "A session must register exactly once, in its first message.", false, null);
            return;
        }
        switch (message.getMessageCase()) {
            case REGISTER -> register(session, message.getRegister());
            case HEARTBEAT -> heartbeat(session, message.getHeartbeat());
            case REPORT -> report(session, message);
            case ASK_FULL -> askFull(session, message.getAskFull());
            case MESSAGE_NOT_SET -> LOG.debug("node {} sent an unknown message", session.node());
            default -> context.callEach(features, feature -> feature.received(session, message));
        }
    }

    /** Requests the session's next message, unless a feature applies back-pressure. */
    void readOn(AgentSession session) {
        if (session.state == AgentSession.State.CLOSED) {
            return;
        }
        session.paused = features.stream().anyMatch(feature -> feature.isBackedUp(session));
        if (!session.paused) {
            session.line.requestNext();
        }
    }

    /** Confirms leadership first: a deposed master must not admit or permanently reject a node. */
    private void register(AgentSession session, Register register) {
        context.barrier().then(session.key("register"), () -> {
            if (session.state == AgentSession.State.GREETING) {
                context.isolation().run(() -> admit(session, register));
            }
        });
    }

    private void admit(AgentSession session, Register register) {
        Optional<Resource<NodeSpec, NodeStatus>> node = context.member(session.node());
        Epoch seen = epoch(register.getEpoch());
        // First, because this master cannot know the members of a later incarnation.
        if (seen.compareTo(context.term().epoch()) > 0) {
            refuseAhead(session, seen, node);
        } else if (node.isEmpty()) {
            dismiss(session, seen);
        } else if (!isPinned(node.get(), session.caller().keyPin())) {
            LOG.warn("node {} connected with a key that is not pinned", session.node());
            session.refuse("key_mismatch", "Another key is pinned for this node.", false, null);
        } else if (admission.admit(session, register, node.get())) {
            open(session, register);
        }
    }

    private void refuseAhead(AgentSession session, Epoch seen, Optional<Resource<NodeSpec, NodeStatus>> node) {
        Epoch own = context.term().epoch();
        session.refuse(
                "epoch_behind", "This master is in epoch " + own + ", but the node has seen a later one.", false, null);
        if (seen.incarnation() != own.incarnation()) {
            node.filter(member -> isPinned(member, session.caller().keyPin()))
                    .ifPresent(member -> admission.sawLaterIncarnation(member, seen));
        }
    }

    private boolean isPinned(Resource<NodeSpec, NodeStatus> node, String pin) {
        return KeyChange.fits(context.dependencies().store().view(), node, pin);
    }

    /**
     * Refuses the session of an unknown node. A node erases its instances when it is told that it was removed. The
     * master therefore says so only if no recovery can have lost the node's row.
     */
    private void dismiss(AgentSession session, Epoch seen) {
        admission
                .whyLeftOutside(session.node(), seen)
                .ifPresentOrElse(
                        why -> session.refuse(RefusalCodes.LEFT_OUTSIDE, why, true, masters.get()),
                        () -> session.refuse(
                                RefusalCodes.REMOVED, "This node was removed from the cluster.", true, masters.get()));
    }

    private static Epoch epoch(EpochMark mark) {
        return new Epoch(mark.getIncarnation(), mark.getTerm());
    }

    private void open(AgentSession session, Register register) {

        context.sessions().open(session).ifPresent(AgentSessionHandler::replace);
        session.send(FromMaster.newBuilder().setWelcome(welcome(session)));
        context.callEach(features, feature -> feature.opened(session, register));
        feed(session, feed -> feed.start(register.getAppliedHash()));
        beat(session, false, register.getClockMillis());
    }

    /** Starts sending a node's assignments once the catalog has caught up with the store. */
    private void feed(AgentSession session, Consumer<AssignmentFeed> begin) {
        context.watchBarrier()
                .then(
                        session.key("feed"),
                        context.dependencies().store().view().revision(),
                        () -> begin.accept(context.sessions().touch(session)));
    }

    private static void replace(AgentSession old) {
        old.refuse("replaced", "A newer session of this node replaced this one.", false, null);
    }

    private Welcome welcome(AgentSession session) {
        Epoch epoch = context.term().epoch();
        Welcome.Builder welcome = Welcome.newBuilder()
                .setEpoch(EpochMark.newBuilder()
                        .setIncarnation(epoch.incarnation())
                        .setTerm(epoch.term()))
                .setSession(session.id)
                .setHeartbeatMillis(heartbeatMillis())
                .setClusterMillis(context.dependencies().time().now().toEpochMilli())
                .setMasters(masters.get());
        context.callEach(features, feature -> feature.welcome(session, welcome));
        return welcome.build();
    }

    private int heartbeatMillis() {
        long nodes = context.resources().list(CoreKinds.NODE).size();
        return Math.clamp(nodes * 1000 / HEARTBEATS_A_SECOND, MIN_HEARTBEAT_MILLIS, MAX_HEARTBEAT_MILLIS);
    }

    private void heartbeat(AgentSession session, Heartbeat heartbeat) {
        beat(session, true, heartbeat.getClockMillis());
        context.heartbeats().recordTwoWayContact(session.node());
        context.dependencies()
                .metrics()
                .update(HeartbeatMetricsParser.of(
                        session.node(),
                        heartbeat.getMetrics(),
                        new HeartbeatMetricsParser.Arrival(
                                context.dependencies().time().now(),
                                ahead(Instant.ofEpochMilli(heartbeat.getClockMillis()))),
                        inbound -> context.catalog()
                                .nodeOf(new Key(VpnKinds.INBOUND, inbound))
                                .equals(Optional.of(session.node()))));
        Runnable answer = () -> session.send(FromMaster.newBuilder().setHeartbeat(seen(session, heartbeat)));
        if (context.sessions().open().size() > FEW_SESSIONS) {
            context.barrier().thenAnswerHeartbeat(session.key("heartbeat"), answer);
        } else {
            context.barrier().then(session.key("heartbeat"), answer);
        }
    }

    private HeartbeatSeen seen(AgentSession session, Heartbeat heartbeat) {
        HeartbeatSeen.Builder answer = HeartbeatSeen.newBuilder()
                .setSeq(heartbeat.getSeq())
                .setNodeTimeoutMillis(nodeTimeout.toMillis())
                .setClusterMillis(context.dependencies().time().now().toEpochMilli());
        context.callEach(features, feature -> feature.answer(session, heartbeat, answer));
        return answer.build();
    }

    private void beat(AgentSession session, boolean sameSession, long clockMillis) {
        String node = session.node();
        Instant wall = Instant.ofEpochMilli(clockMillis);
        if (!node.equals(context.term().self())) {
            context.member(node).ifPresent(member -> recordClock(member, wall));
        }
        if (context.heartbeats().beat(node, sameSession, ahead(wall))) {
            context.awake().accept(node);
        }
    }

    private void recordClock(Resource<NodeSpec, NodeStatus> node, Instant wall) {
        if (node.spec().roles().equals(WORKER_ONLY)) {
            context.dependencies().time().recordWorkerTime(node.id(), wall);
        } else {
            context.dependencies().time().recordPeerTime(node.id(), wall);
        }
    }

    private Optional<Duration> ahead(Instant wall) {
        ClusterTime time = context.dependencies().time();
        Instant now = time.now();
        return time.settling() ? Optional.empty() : Optional.of(Duration.between(now, wall));
    }

    private void report(AgentSession session, FromAgent message) {
        if (!reportCheck.admit(session.node())) {
            return;
        }
        StatusReport report = message.getReport();
        if (report.getItemsCount() <= MAX_ITEMS_A_REPORT) {
            reportCheck.checkItems(session, report.getItemsList());
            report.getItemsList().forEach(item -> context.assignments().reported(session.node(), item));
        }
        context.callEach(features, feature -> feature.received(session, message));
        context.reports()
                .then(
                        session.key("report"),
                        () -> session.send(FromMaster.newBuilder()
                                .setReport(ReportSeen.newBuilder().setSeq(report.getSeq()))));
    }

    private void askFull(AgentSession session, AskFull ask) {
        long nanos = context.now().getAsLong();
        LOG.info("node {} requested a full set, its hash is {}", session.node(), hex(ask.getAppliedHash()));
        if (session.asked != Long.MIN_VALUE && nanos - session.asked < BETWEEN_FULL_SETS.toNanos()) {
            session.refuse("too_often", "An agent may request at most one full set a second.", false, null);
            return;
        }
        session.asked = nanos;
        feed(session, AssignmentFeed::startOver);
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of()
                .formatHex(bytes.substring(0, Math.min(4, bytes.size())).toByteArray());
    }
}
