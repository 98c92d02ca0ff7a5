package dev.covey.agent.session;

import static dev.covey.agent.session.EpochMarks.epoch;
import static dev.covey.agent.session.EpochMarks.mark;

import com.google.protobuf.ByteString;
import dev.covey.agent.desired.Desired;
import dev.covey.agent.desired.Intake;
import dev.covey.agent.leash.Permits;
import dev.covey.agent.meter.Usage;
import dev.covey.agent.report.Report;
import dev.covey.agent.time.ClusterTime;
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
import dev.covey.wire.v1.Held;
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
 * Handles the agent's side of one session with a master: registration, heartbeats, assignments,
 * reports and certificate renewal. Not thread-safe.
 */
public final class Talk {

    private static final Logger LOG = LoggerFactory.getLogger(Talk.class);
    private static final Duration WELCOME_WITHIN = Duration.ofMillis(2_500);
    private static final Duration LEAST_SILENCE = Duration.ofSeconds(2);
    private static final Duration REPEAT_REPORT = Duration.ofSeconds(5);
    private static final Duration REPEAT_ASK = Duration.ofSeconds(2);
    private static final Duration REPEAT_RENEWAL = Duration.ofMinutes(1);
    private static final int MOST_UNANSWERED = 60;
    private static final int LEAST_HEARTBEAT_MILLIS = 50;
    private static final int LONGEST_HEARTBEAT_MILLIS = 10_000;

    /** The components of the agent that a session reads and updates. */
    public record Parts(
            Self self,
            Desired desired,
            Report report,
            Usage usage,
            Certificates certificates,
            Office office,
            Errands errands,
            ClusterTime time,
            Permits permits,
            Optional<ProbeRunner> probes) {

        IdGenerator ids() {
            return self.ids();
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
    public record Self(
            String version,
            String bootId,
            Supplier<List<String>> addresses,
            Supplier<Metrics> metrics,
            Clock clock,
            IdGenerator ids) {}

    private static final Verdict AT_ONCE = new Verdict.GoOn(Duration.ZERO);

    private final Parts parts;
    private final MasterBook book;
    private final MasterStream stream;
    private final Intake intake;
    private final long begunAt;

    private boolean live;
    private long lastHeard;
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
    private Held held = Held.getDefaultInstance();
    private String usageCore = "";
    private long usageSent;

    Talk(Parts parts, MasterBook book, MasterStream stream, long now) {
        this.parts = parts;
        this.book = book;
        this.stream = stream;
        this.intake = new Intake(parts.desired());
        this.begunAt = now;
        stream.send(FromAgent.newBuilder().setRegister(register()).build());
    }

    /** Returns whether the master has accepted the registration. */
    boolean isLive() {
        return live;
    }

    private Register register() {
        return Register.newBuilder()
                .setVersion(parts.self().version())
                .setEpoch(mark(parts.desired().epoch()))
                .setAppliedHash(parts.desired().hash().bytes())
                .setClockMillis(wallMillis())
                .setProbes(parts.probes().isPresent())
                .setBootId(parts.self().bootId())
                .addAllAddresses(parts.self().addresses().get())
                .build();
    }

    Verdict step(long now) {
        if (!live) {
            Duration left = WELCOME_WITHIN.minusNanos(now - begunAt);
            return left.isPositive()
                    ? new Verdict.GoOn(left)
                    : new Verdict.End(
                            "it did not answer within " + WELCOME_WITHIN.toMillis() + " ms");
        }
        Duration left = silence().minusNanos(now - lastHeard);
        if (!left.isPositive()) {
            return new Verdict.End("it stopped responding");
        }
        if (now - heartbeatAt >= 0 || parts.permits().isUrgent()) {
            beat(now);
        }
        sendReport(now);
        sendUsage();
        askForRenewal(now);
        sendHeld();
        sendProbeReport();
        Duration untilBeat = Duration.ofNanos(heartbeatAt - now);
        return new Verdict.GoOn(untilBeat.compareTo(left) < 0 ? untilBeat : left);
    }

    Verdict hear(FromMaster message, long now) {
        lastHeard = now;
        FromMaster.MessageCase kind = message.getMessageCase();
        boolean early =
                !live
                        && kind != FromMaster.MessageCase.WELCOME
                        && kind != FromMaster.MessageCase.REFUSED;
        if (early) {
            return new Verdict.End("it sent another message before its welcome");
        }
        switch (kind) {
            case WELCOME -> {
                return welcome(message.getWelcome(), now);
            }
            case REFUSED -> {
                return refused(message.getRefused());
            }
            case ASSIGNMENTS -> {
                return assignments(message.getAssignments(), now);
            }
            case HEARTBEAT -> seen(message.getHeartbeat());
            case REPORT -> parts.report().seen(message.getReport().getSeq());
            case USAGE -> committed(message.getUsage().getCommitted());
            case RENEWED -> renewed(message.getRenewed());
            case MASTERS -> book.learn(message.getMasters());
            case OFFICE ->
                    parts.office()
                            .told(message.getOffice().getMaster(), message.getOffice().getMember());
            case TRUST -> trust(message.getTrust());
            case ERRAND -> parts.errands().asked(message.getErrand(), stream::openReply);
            case PROBES ->
                    parts.probes()
                            .ifPresent(
                                    runner -> runner.start(message.getProbes(), probeReport::set));
            case MESSAGE_NOT_SET -> LOG.debug("ignoring an unknown message from a newer master");
        }
        return AT_ONCE;
    }

    private Verdict welcome(Welcome welcome, long now) {
        book.learn(welcome.getMasters());
        if (!parts.desired().obey(epoch(welcome.getEpoch()))) {
            return new Verdict.End(lower(welcome.getEpoch()));
        }
        live = true;
        heartbeatEvery =
                Duration.ofMillis(
                        Math.clamp(
                                welcome.getHeartbeatMillis(),
                                LEAST_HEARTBEAT_MILLIS,
                                LONGEST_HEARTBEAT_MILLIS));
        heartbeatAt = now;
        parts.time().heard(welcome.getClusterMillis());
        parts.report().forget();
        welcome.getCommittedList().forEach(this::committed);
        return AT_ONCE;
    }

    private Verdict refused(Refused refused) {
        if (refused.getForEver()) {
            return new Verdict.Removed(refused.getMessage());
        }
        if (refused.getCode().equals(RefusalCodes.DUPLICATE_NODE)) {
            return new Verdict.Duplicate(refused.getMessage());
        }
        boolean news = book.learn(refused.getMasters());
        String why = refused.getCode() + ": " + refused.getMessage();
        return news ? new Verdict.AskAnother(why) : new Verdict.End(why);
    }

    private Verdict assignments(Assignments message, long now) {
        if (!parts.desired().obey(epoch(message.getEpoch()))) {
            return new Verdict.End(lower(message.getEpoch()));
        }
        switch (intake.take(message)) {
            case APPLIED, PARTIAL -> askAt = Long.MIN_VALUE;
            case GAP -> askForAll(now);
            case TOO_LARGE -> {
                return new Verdict.End("its assignments exceed the size limit");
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
        AskFull ask = AskFull.newBuilder().setAppliedHash(parts.desired().hash().bytes()).build();
        stream.send(FromAgent.newBuilder().setAskFull(ask).build());
    }

    private void beat(long now) {
        heartbeatAt = now + heartbeatEvery.toNanos();
        sent.put(heartbeatSeq + 1, parts.permits().now());
        if (sent.size() > MOST_UNANSWERED) {
            sent.pollFirstEntry();
        }
        Heartbeat beat =
                Heartbeat.newBuilder()
                        .setSeq(++heartbeatSeq)
                        .setMetrics(parts.self().metrics().get())
                        .setClockMillis(wallMillis())
                        .addAllSingletons(parts.permits().asked())
                        .build();
        stream.send(FromAgent.newBuilder().setHeartbeat(beat).build());
    }

    private void seen(HeartbeatSeen answer) {
        parts.time().heard(answer.getClusterMillis());
        Long sentAt = sent.get(answer.getSeq());
        sent.headMap(answer.getSeq(), true).clear();
        if (sentAt != null) {
            parts.permits().confirmed(answer.getSingletonsList(), sentAt);
        }
    }

    private void sendReport(long now) {
        Optional<StatusReport> unseen = parts.report().unseen();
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
        List<UsageBatch> sealed = parts.usage().sealed();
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
            parts.usage().committed(mark);
        } catch (IOException e) {
            LOG.error("cannot write a commit mark to the journal", e);
        }
    }

    private void askForRenewal(long now) {
        boolean lately = renewalAt != Long.MIN_VALUE && now - renewalAt < REPEAT_RENEWAL.toNanos();
        Certificates certificates = parts.certificates();
        boolean keys = certificates.masterKeysDue();
        if (lately || !(keys || certificates.renewalDue())) {
            return;
        }
        renewalAt = now;
        ByteString request = ByteString.copyFrom(certificates.signingRequest());
        stream.send(
                FromAgent.newBuilder()
                        .setRenewal(
                                Renewal.newBuilder().setSigningRequest(request).setMasterKeys(keys))
                        .build());
    }

    /** A renewal that this update requires skips the retry interval. */
    private void trust(Trust trust) {
        renewalAt = Long.MIN_VALUE;
        try {
            parts.certificates()
                    .told(
                            trust.getAuthoritiesList().stream()
                                    .map(ByteString::toByteArray)
                                    .toList(),
                            trust.getReplaceKey());
        } catch (ProblemException e) {
            LOG.error("cannot update the trusted CAs: {}", e.problem().message());
        }
    }

    private void sendHeld() {
        Held now = parts.certificates().held();
        if (!now.equals(held)) {
            held = now;
            stream.send(FromAgent.newBuilder().setHeld(now).build());
        }
    }

    private void renewed(Renewed renewed) {
        try {
            parts.certificates()
                    .renewed(
                            renewed.getChainList().stream().map(ByteString::toByteArray).toList(),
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

    private Duration silence() {
        Duration beats = heartbeatEvery.multipliedBy(5).dividedBy(2);
        return beats.compareTo(LEAST_SILENCE) > 0 ? beats : LEAST_SILENCE;
    }

    private long wallMillis() {
        return parts.self().clock().instant().toEpochMilli();
    }

    private String lower(EpochMark found) {
        return "its epoch " + epoch(found) + " is lower than " + parts.desired().epoch();
    }
}
