package dev.covey.store;

import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.DatabaseVersion;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.task.ExponentialBackoff;
import dev.covey.runtime.time.Clock;
import dev.covey.store.etcd.EtcdProcess;
import dev.covey.store.etcd.StoreDirectory;
import dev.covey.store.peer.PeerNetwork;
import dev.covey.store.peer.PeerState;
import dev.covey.store.proto.MemberEntry;
import dev.covey.store.proto.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the local etcd running: creates or joins the database, restarts after a crash, waits out a full disk, and
 * starts from scratch when the leader has readmitted this node. Not thread-safe.
 */
final class EtcdSupervisor {

    private static final Logger LOG = LoggerFactory.getLogger(EtcdSupervisor.class);
    private static final ExponentialBackoff RESTART =
            new ExponentialBackoff(Duration.ofMillis(200), Duration.ofSeconds(10));
    private static final Duration STABLE_AFTER = Duration.ofSeconds(30);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final int CRASHES_UNTIL_DAMAGED = 4;
    private static final long MIN_FREE_BYTES = 32 << 20;

    private final LocalMember local;
    private final PeerNetwork peers;
    private final EtcdProcess process;
    private final StoreDirectory directory;
    private final Clock clock;
    private final IdGenerator ids;
    private long startedAt;
    private long answeredAt;
    private long ledAt;
    private String raisedVersion = "";
    private int starts;
    private int crashes;
    private boolean restartedWithoutLeader;
    private volatile String failure = "";

    EtcdSupervisor(LocalMember local, PeerNetwork peers, EtcdProcess process, Clock clock, IdGenerator ids) {
        this.local = local;
        this.peers = peers;
        this.process = process;
        this.clock = clock;
        this.ids = ids;
        this.directory = new StoreDirectory(local.config.directory());
        startedAt = clock.nanos();
        answeredAt = startedAt;
        ledAt = startedAt;
    }

    /** Says why etcd does not run, for operators; empty if it runs or is starting. Thread-safe. */
    String failure() {
        return local.isDiskStalled()
                ? "The disk of %s does not complete writes. The database continues when it does."
                        .formatted(directory.root())
                : failure;
    }

    void step() {
        if (local.leader().isPresent()) {
            ledAt = clock.nanos();
        }
        if (local.isDiskStalled()) {
            // A restart cannot help, and etcd must keep hearing from Covey or it exits.
            local.refresh();
            answeredAt = clock.nanos();
            return;
        }
        process.trimLog();
        Optional<MemberStatus> leader = peers.leader();
        leader.ifPresent(this::followAdmission);
        String damage = local.record.membership().damage();
        if (!damage.isEmpty()) {
            if (process.isAlive()) {
                stop();
            }
            local.markStopped();
            report("This copy of the database is unusable: "
                    + damage
                    + ". The other masters replace it if they have a quorum. If they have"
                    + " none, run 'covey quorum recover' on one of them.");
        } else if (process.isAlive()) {
            local.refresh();
            superviseRunning();
        } else {
            local.markStopped();
            start(leader);
        }
    }

    /** Quarantines the old data when the quorum has given this node a new member id. */
    private void followAdmission(MemberStatus leader) {
        MemberEntry entry = leader.getMembersMap().get(local.node());
        MemberRecord.Membership own = local.record.membership();
        boolean outdated = leader.getApplied() < own.catchUpTo()
                || leader.getTerm() + leader.getApplied() < local.record.watermark();
        boolean unidentified = own.memberId() == 0 && directory.hasData() && crashes < CRASHES_UNTIL_DAMAGED;
        if (entry == null || outdated || unidentified) {
            return;
        }
        if (entry.getId() != own.memberId()) {
            LOG.info("admitted as a new member: copying the database from {}", leader.getLeader());
            stop();
            directory.moveDataToBackup();
            local.mirror.invalidate();
            forgetCrashes();
            local.record.setMembership(
                    new MemberRecord.Membership(leader.getClusterId(), entry.getId(), leader.getApplied(), ""));
        }
        if (entry.getStarted() && !directory.hasData()) {
            local.record.markDamaged("its files are missing");
        }
    }

    private void start(Optional<MemberStatus> leader) {
        if (!DiskReserve.canWrite(directory.root(), MIN_FREE_BYTES)) {
            forgetCrashes();
            report("The disk of %s is full. The database starts again when %d MiB are free."
                    .formatted(directory.root(), MIN_FREE_BYTES >> 20));
            return;
        }
        if (starts > 0 && clock.since(startedAt).compareTo(RESTART.after(starts - 1, ids)) < 0) {
            return;
        }
        List<String> flags = new ArrayList<>();
        flags.add("--election-timeout=" + local.record.electionTimeout().toMillis());
        if (directory.hasData()) {
            flags.add("--act-as="
                    + newer(
                            raisedVersion,
                            leader.map(MemberStatus::getEtcdVersion).orElse("")));
            countCrash();
        } else if (local.config.mode() == StoreConfig.Mode.FOUNDER
                && local.record.membership().memberId() == 0) {
            flags.add("--token=" + ids.id());
        } else if (leader.filter(this::admits).isPresent()) {
            flags.add("--act-as=" + leader.orElseThrow().getEtcdVersion());
            flags.add("--join="
                    + String.join(",", leader.orElseThrow().getMembersMap().keySet()));
        } else {
            failure = "This node has no copy of the database and is waiting for the active master.";
            return;
        }
        starts++;
        startedAt = clock.nanos();
        answeredAt = startedAt;
        process.start(local.node(), flags);
    }

    private boolean admits(MemberStatus leader) {
        MemberEntry entry = leader.getMembersMap().get(local.node());
        return entry != null
                && !entry.getStarted()
                && entry.getId() == local.record.membership().memberId()
                && peers.isOpen(leader.getLeader());
    }

    private void countCrash() {
        if (process.hasCrashed()) {
            String error = process.lastError();
            LOG.warn("etcd exited; restarting it: {}", error);
            if (++crashes >= CRASHES_UNTIL_DAMAGED) {
                local.setCrashLoop(error);
                failure = "The database cannot start: " + error;
            }
        }
    }

    private void forgetCrashes() {
        starts = 0;
        crashes = 0;
        local.setCrashLoop("");
    }

    private void superviseRunning() {
        if (!local.status().getRunning()) {
            Duration limit = answeredAt == startedAt
                    ? START_TIMEOUT
                    : local.record.electionTimeout().multipliedBy(10);
            if (clock.since(answeredAt).compareTo(limit) > 0) {
                LOG.warn("etcd has not responded for {} s; restarting it", limit.toSeconds());
                stop();
            }
            return;
        }
        failure = "";
        answeredAt = clock.nanos();
        if (clock.since(startedAt).compareTo(STABLE_AFTER) > 0) {
            forgetCrashes();
        }
        if (local.leader().isPresent()) {
            restartedWithoutLeader = false;
            starts = crashes;
            applyElectionTimeout();
            applyVersion();
        } else if (local.voters().size() == 2
                && !restartedWithoutLeader
                && clock.since(ledAt).compareTo(local.record.electionTimeout().multipliedBy(3)) > 0) {
            // A start finishes an interrupted removal of the other voter: go/etcd/raftlog.go.
            restartedWithoutLeader = true;
            stop();
        }
    }

    private void applyElectionTimeout() {
        Duration wanted = wantedTimeout();
        local.setWantedTimeout(wanted);
        if (wanted.isZero() || wanted.equals(local.record.electionTimeout())) {
            return;
        }
        if (mayRestart(peer -> peer.getElectionTimeoutMillis() == wanted.toMillis())) {
            LOG.info("restarting etcd with an election timeout of {} ms", wanted.toMillis());
            stop();
            local.record.setElectionTimeout(wanted);
        }
    }

    private void applyVersion() {
        MemberStatus own = local.status();
        String allowed =
                DatabaseVersion.of(new KeySpaceView(local.mirror.keys())).orElse("");
        if (own.getRunning()
                && !newer(own.getEtcdVersion(), allowed).equals(own.getEtcdVersion())
                && mayRestart(peer -> peer.getEtcdVersion().equals(allowed))) {
            LOG.info("restarting etcd as version {}", allowed);
            stop();
            raisedVersion = allowed;
        }
    }

    /** Takes versions such as 3.9 and 3.10, or an empty text for none. */
    private static String newer(String one, String other) {
        return Collections.max(
                List.of(one, other), Comparator.comparingInt(String::length).thenComparing(text -> text));
    }

    /** etcd reads its settings at the start. Voters restart in the order of their ids, leader last. */
    private boolean mayRestart(Predicate<MemberStatus> hasRestarted) {
        return local.voters().stream()
                .filter(node -> !local.leader().equals(Optional.of(node)))
                .filter(node -> local.leads() || node.compareTo(local.node()) < 0)
                .map(peers::state)
                .filter(PeerState::isConnected)
                .allMatch(peer -> peer.caughtUp() && hasRestarted.test(peer.status()));
    }

    /** Returns zero if it is not known. */
    private Duration wantedTimeout() {
        if (local.config.mode() == StoreConfig.Mode.WITNESS) {
            return Duration.ofMillis(peers.leader()
                    .map(MemberStatus::getWantedElectionTimeoutMillis)
                    .orElse(0));
        }
        return local.mirror.isLoaded()
                ? local.config.electionTimeout().apply(new KeySpaceView(local.mirror.keys()))
                : Duration.ZERO;
    }

    private void stop() {
        local.markStopped();
        process.stop();
    }

    private void report(String message) {
        if (!message.equals(failure)) {
            LOG.error(message);
        }
        failure = message;
    }
}
