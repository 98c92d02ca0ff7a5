package dev.covey.agent.platform.session;

import static dev.covey.agent.platform.session.EpochMarks.epoch;
import static dev.covey.agent.platform.session.EpochMarks.mark;

import com.google.protobuf.ByteString;
import dev.covey.agent.platform.desired.AssignmentReceiver;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.RefusalCodes;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.v1.AskFull;
import dev.covey.wire.v1.Assignments;
import dev.covey.wire.v1.EpochMark;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.HeldCertificates;
import dev.covey.wire.v1.Master;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.ProbeReport;
import dev.covey.wire.v1.Refused;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.Renewal;
import dev.covey.wire.v1.Renewed;
import dev.covey.wire.v1.StatusReport;
import dev.covey.wire.v1.Trust;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UsageMark;
import dev.covey.wire.v1.Welcome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the agent's side of one session with a master: registration, heartbeats, assignments, reports and certificate
 * renewal. Not thread-safe.
 */
public final class MasterSessionHandler {

    private static final Logger LOG = LoggerFactory.getLogger(MasterSessionHandler.class);

    /** A step that is later than this means that the agent itself did not run. */
    private static final Duration OWN_PAUSE = Duration.ofMillis(500);

    private static final Duration REPEAT_REPORT = Duration.ofSeconds(5);
    private static final Duration REPEAT_ASK = Duration.ofSeconds(2);
    private static final Duration REPEAT_RENEWAL = Duration.ofMinutes(1);

    /** A rotation changes the masters' keys three times in a row. */
    private static final Duration NEXT_KEYS = Duration.ofSeconds(2);

    /** Leases are renewed this often, even if a large cluster asks for fewer heartbeats. */
    private static final Duration LEASE_RENEWAL = Duration.ofSeconds(1);

    /** The answers to heartbeats tell a node when it may leave, so it asks this often. */
    private static final Duration WHILE_LEAVING = Duration.ofMillis(200);

    private static final int MAX_UNANSWERED = 60;
    private static final int MIN_HEARTBEAT_MILLIS = 50;
    private static final int MAX_HEARTBEAT_MILLIS = 10_000;

    /** The components of the agent that a session reads and updates. */
    public record Dependencies(
            AgentInfo self,
            DesiredState desired,
            StatusReporter report,
            UsageOutbox usage,
            AgentCertificates certificates,
            RoleAssignmentListener roles,
            NodeRequestListener requests,
            ClusterTimeEstimate time,
            Supplier<LeaseRenewal> leaseSource,
            Optional<ProbeRunner> probes) {

        IdGenerator ids() {
            return self.ids();
        }

        LeaseRenewal leases() {
            return leaseSource.get();
        }
    }

    /**
     * Describes this agent to the master.
     *
     * @param version of this program
     * @param bootId random for each start of the agent
     * @param addresses the machine's current IP addresses
     * @param metrics the latest metrics
     */
    public record AgentInfo(
            String version,
            String bootId,
            Supplier<List<String>> addresses,
            Supplier<Metrics> metrics,
            Clock clock,
            IdGenerator ids) {}

    private static final SessionOutcome AT_ONCE = new SessionOutcome.Continue(Duration.ZERO);

    private final Dependencies dependencies;
    private final MasterAddressBook book;
    private final MasterStream stream;
    private final AssignmentReceiver receiver;
    private final SessionTimeouts timeouts;
    private final String master;

    private boolean live;

    /**
     * When the agent last heard from the master or started to connect to it. The agent's own pauses move this time
     * forward.
     */
    private long lastHeard;

    private long stepDue;
    private Duration heartbeatEvery = Duration.ofSeconds(1);
    private long heartbeatAt;
    private long heartbeatSeq;

    /** Send times of unacknowledged heartbeats, on the lease clock. */
    private final TreeMap<Long, Long> sent = new TreeMap<>();

    private final AtomicReference<@Nullable ProbeReport> probeReport = new AtomicReference<>();
    private long reportAt = Long.MIN_VALUE;
    private long reportSent = -1;
    private long askAt = Long.MIN_VALUE;
    private long renewalAt = Long.MIN_VALUE;
    private boolean renewalAnswered;
    private HeldCertificates held = HeldCertificates.getDefaultInstance();
    private String usageCore = "";
    private long usageSent;

    MasterSessionHandler(
            Dependencies dependencies,
            MasterAddressBook book,
            SessionTimeouts timeouts,
            String master,
            MasterStream stream,
            long now) {
        this.dependencies = dependencies;
        this.book = book;
        this.stream = stream;
        this.receiver = new AssignmentReceiver(dependencies.desired());
        this.timeouts = timeouts;
        this.master = master;
        this.lastHeard = now;
        this.stepDue = now;
        stream.send(FromAgent.newBuilder().setRegister(register()).build());
    }

    /** Returns whether the master has accepted the registration. */
    boolean isLive() {
        return live;
    }

    private Register register() {
        return Register.newBuilder()
                .setVersion(dependencies.self().version())
                .setEpoch(mark(dependencies.desired().epoch()))
                .setAppliedHash(dependencies.desired().hash().bytes())
                .setClockMillis(wallMillis())
                .setProbes(dependencies.probes().isPresent())
                .setBootId(dependencies.self().bootId())
                .addAllAddresses(dependencies.self().addresses().get())
                .build();
    }

    SessionOutcome step(long now) {
        discountOwnPause(now);
        Duration limit = live ? idleTimeout(now) : welcomeTimeout(now);
        Duration left = limit.minusNanos(now - lastHeard);
        if (!left.isPositive()) {
            return giveUp(limit);
        }
        if (!live) {
            return sleep(left, now);
        }
        if (now - heartbeatAt >= 0 || dependencies.leases().hasUnrequested()) {
            sendHeartbeat(now);
        }
        sendReport(now);
        sendUsage();
        askForRenewal(now);
        sendHeld();
        sendProbeReport();
        Duration untilBeat = Duration.ofNanos(heartbeatAt - now);
        return sleep(untilBeat.compareTo(left) < 0 ? untilBeat : left, now);
    }

    private Duration welcomeTimeout(long now) {
        boolean leased = dependencies.leases().holdsAny();
        return stream.isConnected() && !leased
                ? timeouts.welcomeWhileConnected(master, now)
                : timeouts.welcome(master, leased && book.hasSeveralMasters(), now);
    }

    private SessionOutcome sleep(Duration time, long now) {
        stepDue = now + time.toNanos();
        return new SessionOutcome.Continue(time);
    }

    /** The master's answer may be waiting in the socket, unread. */
    private void discountOwnPause(long now) {
        if (now - stepDue > OWN_PAUSE.toNanos()) {
            lastHeard += now - stepDue;
            stepDue = now;
        }
    }

    private SessionOutcome giveUp(Duration limit) {
        if (live) {
            timeouts.abandoned(master, limit);
            return new SessionOutcome.Close("it stopped responding");
        }
        timeouts.missedWelcome(master);
        return new SessionOutcome.Close("it did not answer within " + limit.toMillis() + " ms");
    }

    SessionOutcome handle(FromMaster message, long now) {
        discountOwnPause(now);
        Duration waited = Duration.ofNanos(now - lastHeard);
        lastHeard = now;
        stepDue = now;
        if (live) {
            timeouts.heard(waited, now);
        }
        FromMaster.MessageCase kind = message.getMessageCase();
        boolean early = !live && kind != FromMaster.MessageCase.WELCOME && kind != FromMaster.MessageCase.REFUSED;
        if (early) {
            return new SessionOutcome.Close("it sent another message before its welcome");
        }
        switch (kind) {
            case WELCOME -> {
                return welcome(message.getWelcome(), waited, now);
            }
            case REFUSED -> {
                return refused(message.getRefused());
            }
            case ASSIGNMENTS -> {
                return assignments(message.getAssignments(), now);
            }
            case HEARTBEAT -> seen(message.getHeartbeat());
            case REPORT ->
                dependencies.report().acknowledged(message.getReport().getSeq());
            case USAGE -> committed(message.getUsage().getCommitted());
            case RENEWED -> renewed(message.getRenewed());
            case MASTERS -> book.learn(message.getMasters());
            case ROLES -> {
                dependencies
                        .roles()
                        .onAssigned(
                                message.getRoles().getMaster(),
                                message.getRoles().getMember());
                dependencies.desired().announcePurposes(message.getRoles().getPurposesList());
            }
            case TRUST -> trust(message.getTrust());
            case NODE_REQUEST -> dependencies.requests().onRequest(message.getNodeRequest(), stream::openReply);
            case PROBES ->
                dependencies.probes().ifPresent(runner -> runner.start(message.getProbes(), probeReport::set));
            case MESSAGE_NOT_SET -> LOG.debug("ignoring an unknown message from a newer master");
        }
        return AT_ONCE;
    }

    private SessionOutcome welcome(Welcome welcome, Duration waited, long now) {
        book.learn(welcome.getMasters());
        if (!dependencies.desired().acceptEpoch(epoch(welcome.getEpoch()))) {
            return new SessionOutcome.Close(staleEpochReason(welcome.getEpoch()));
        }
        live = true;
        timeouts.welcomed(master, waited, now);
        heartbeatEvery =
                Duration.ofMillis(Math.clamp(welcome.getHeartbeatMillis(), MIN_HEARTBEAT_MILLIS, MAX_HEARTBEAT_MILLIS));
        heartbeatAt = now;
        dependencies.time().synchronize(welcome.getClusterMillis());
        dependencies.report().resetAcknowledgement();
        dependencies.requests().onSession(stream::openReply);
        welcome.getCommittedList().forEach(this::committed);
        return AT_ONCE;
    }

    private SessionOutcome refused(Refused refused) {
        if (refused.getPermanent()) {
            return new SessionOutcome.Removed(refused.getCode(), refused.getMessage());
        }
        if (refused.getCode().equals(RefusalCodes.DUPLICATE_NODE)) {
            return new SessionOutcome.Duplicate(refused.getMessage());
        }
        refused.getMasters().getMastersList().stream()
                .filter(Master::getActive)
                .findFirst()
                .ifPresent(active -> timeouts.namedActive(active.getId()));
        boolean news = book.learn(refused.getMasters());
        String why = refused.getCode() + ": " + refused.getMessage();
        return news ? new SessionOutcome.Redirect(why) : new SessionOutcome.Close(why);
    }

    private SessionOutcome assignments(Assignments message, long now) {
        if (!dependencies.desired().acceptEpoch(epoch(message.getEpoch()))) {
            return new SessionOutcome.Close(staleEpochReason(message.getEpoch()));
        }
        switch (receiver.receive(message)) {
            case APPLIED, PARTIAL -> askAt = Long.MIN_VALUE;
            case GAP -> askForAll(now);
            case TOO_LARGE -> {
                return new SessionOutcome.Close("its assignments exceed the size limit");
            }
        }
        return AT_ONCE;
    }

    // Deltas that were already in flight will not apply either, so one request is enough.
    private void askForAll(long now) {
        if (askAt != Long.MIN_VALUE && now - askAt < REPEAT_ASK.toNanos()) {
            return;
        }
        askAt = now;
        AskFull ask = AskFull.newBuilder()
                .setAppliedHash(dependencies.desired().hash().bytes())
                .build();
        stream.send(FromAgent.newBuilder().setAskFull(ask).build());
    }

    private void sendHeartbeat(long now) {
        heartbeatAt = now + heartbeatInterval().toNanos();
        Heartbeat.Builder beat = Heartbeat.newBuilder()
                .setSeq(++heartbeatSeq)
                .setMetrics(dependencies.self().metrics().get())
                .setClockMillis(wallMillis());
        sent.put(heartbeatSeq, dependencies.leases().request(beat));
        if (sent.size() > MAX_UNANSWERED) {
            sent.pollFirstEntry();
        }
        stream.send(FromAgent.newBuilder().setHeartbeat(beat).build());
    }

    private void seen(HeartbeatSeen answer) {
        timeouts.follow(answer.getNodeTimeoutMillis());
        dependencies.time().synchronize(answer.getClusterMillis());
        dependencies.desired().announceConfigRevision(answer.getConfigRevision());
        dependencies.desired().announceRefusedAddresses(answer.getRefusedAddressesList());
        Long sentAt = sent.get(answer.getSeq());
        sent.headMap(answer.getSeq(), true).clear();
        if (sentAt != null) {
            dependencies.leases().confirmed(answer, sentAt);
            dependencies.report().absenceAnswered(answer.getAbsence(), answer.getLeaveAfterList());
        }
    }

    private void sendReport(long now) {
        Optional<StatusReport> unseen = dependencies.report().unacknowledged();
        if (unseen.isEmpty()) {
            return;
        }
        boolean changed = unseen.get().getSeq() != reportSent;
        if (changed || now - reportAt >= REPEAT_REPORT.toNanos()) {
            reportSent = unseen.get().getSeq();
            reportAt = now;
            stream.send(FromAgent.newBuilder().setReport(unseen.get()).build());
        }
    }

    private void sendProbeReport() {
        ProbeReport report = probeReport.getAndSet(null);
        if (report != null) {
            stream.send(FromAgent.newBuilder().setProbes(report).build());
        }
    }

    private void sendUsage() {
        List<UsageBatch> sealed = dependencies.usage().sealed();
        for (UsageBatch batch : sealed) {
            boolean sent = batch.getCoreEpoch().equals(usageCore) && batch.getSeq() <= usageSent;
            if (!sent) {
                usageCore = batch.getCoreEpoch();
                usageSent = batch.getSeq();
                stream.send(FromAgent.newBuilder().setUsage(batch).build());
            }
        }
    }

    private void committed(UsageMark mark) {
        try {
            dependencies.usage().committed(mark);
        } catch (IOException e) {
            LOG.error("cannot write a commit mark to the journal", e);
        }
    }

    private void askForRenewal(long now) {
        AgentCertificates certificates = dependencies.certificates();
        boolean keys = certificates.masterKeysDue();
        Duration pause = keys && renewalAnswered ? NEXT_KEYS : REPEAT_RENEWAL;
        boolean recent = renewalAt != Long.MIN_VALUE && now - renewalAt < pause.toNanos();
        if (recent || !(keys || certificates.renewalDue())) {
            return;
        }
        renewalAt = now;
        renewalAnswered = false;
        ByteString request = ByteString.copyFrom(certificates.signingRequest());
        stream.send(FromAgent.newBuilder()
                .setRenewal(Renewal.newBuilder().setSigningRequest(request).setMasterKeys(keys))
                .build());
    }

    /** A renewal that this update requires skips the retry interval. */
    private void trust(Trust trust) {
        renewalAt = Long.MIN_VALUE;
        try {
            dependencies
                    .certificates()
                    .updateTrust(
                            trust.getAuthoritiesList().stream()
                                    .map(ByteString::toByteArray)
                                    .toList(),
                            trust.getReplaceKey());
        } catch (ProblemException e) {
            LOG.error("cannot update the trusted CAs: {}", e.problem().message());
        }
    }

    private void sendHeld() {
        HeldCertificates now = dependencies.certificates().held();
        if (!now.equals(held)) {
            held = now;
            stream.send(FromAgent.newBuilder().setHeld(now).build());
        }
    }

    private void renewed(Renewed renewed) {
        renewalAnswered = true;
        try {
            dependencies
                    .certificates()
                    .renewed(
                            renewed.getChainList().stream()
                                    .map(ByteString::toByteArray)
                                    .toList(),
                            renewed.getAuthoritiesList().stream()
                                    .map(ByteString::toByteArray)
                                    .toList(),
                            Optional.of(renewed.getMasterKeys())
                                    .filter(keys -> !keys.isEmpty())
                                    .map(ByteString::toByteArray));
        } catch (ProblemException e) {
            LOG.error("cannot install the renewed certificate: {}", e.problem().message());
        }
    }

    private Duration heartbeatInterval() {
        if (dependencies.report().whyNotLeave().isPresent()) {
            return WHILE_LEAVING;
        }
        boolean tooLong = heartbeatEvery.compareTo(LEASE_RENEWAL) > 0
                && dependencies.leases().isNeeded();
        return tooLong ? LEASE_RENEWAL : heartbeatEvery;
    }

    private Duration idleTimeout(long now) {
        Duration beats = heartbeatInterval().multipliedBy(5).dividedBy(2);
        Duration silence = timeouts.silence(dependencies.leases().isNeeded(), now);
        return beats.compareTo(silence) > 0 ? beats : silence;
    }

    private long wallMillis() {
        return dependencies.self().clock().instant().toEpochMilli();
    }

    private String staleEpochReason(EpochMark found) {
        return "its epoch " + epoch(found) + " is lower than "
                + dependencies.desired().epoch();
    }
}
