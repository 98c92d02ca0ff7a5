package dev.covey.store;

import dev.covey.model.Problem;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.time.Clock;
import dev.covey.store.etcd.CorruptValueException;
import dev.covey.store.peer.PeerNetwork;
import dev.covey.store.proto.MemberEntry;
import dev.covey.store.proto.MemberStatus;
import dev.covey.store.proto.PeerObservation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds copies of the database that must not vote: rolled back, duplicated or corrupt. The leader removes such a
 * member, and the quorum controller admits it again as a learner. For one thread.
 */
final class ReplicaChecker {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaChecker.class);
    private static final Duration SCRUB_INTERVAL = Duration.ofHours(1);
    private static final int CHECKS_TO_BE_SURE = 3;

    private final LocalMember local;
    private final PeerNetwork peers;
    private final QuorumMembership quorum;
    private final Clock clock;
    private int duplicateObservations;
    private long applied;
    private int idleChecks;
    private int mismatches;
    private long scrubbedAt;

    ReplicaChecker(LocalMember local, PeerNetwork peers, QuorumMembership quorum, Clock clock) {
        this.local = local;
        this.peers = peers;
        this.quorum = quorum;
        this.clock = clock;
        this.scrubbedAt = clock.nanos();
    }

    /** Runs all checks; call it once a second. Returns why this process must end, if it must. */
    Optional<Problem> check() {
        MemberStatus own = local.status();
        Map<String, MemberStatus> others = peers.connected();
        List<PeerObservation> seen =
                others.values().stream().flatMap(this::observation).toList();
        if (seen.stream()
                .anyMatch(as -> as.getRolledBack()
                        && as.getProcess().equals(own.getProcess())
                        && as.getMemberId() == own.getMemberId())) {
            local.record.markDamaged("it is an outdated copy of the data directory");
        } else if (isOutvoted(own, others)) {
            local.record.markDamaged("its content differs from that of the majority");
        } else if (own.getRunning()) {
            local.record.checkpoint(own, peers.members());
            scrub();
        }
        if (local.leads()) {
            others.forEach(this::replaceIfDamaged);
        }
        // A peer remembers this node's previous process for up to five election timeouts.
        duplicateObservations =
                seen.stream().allMatch(as -> as.getProcess().equals(own.getProcess())) ? 0 : duplicateObservations + 1;
        return duplicateObservations
                        > (OwnClusterSpec.SLOW_NODE_FACTOR + 1)
                                        * local.record.electionTimeout().toSeconds()
                                + 2
                ? Optional.of(new Problem.Conflict(
                        "duplicate_member",
                        "This master is a copy, and the original still responds at its address. To make"
                                + " this copy a separate node, run 'covey uninstall --yes' here and join again."))
                : Optional.empty();
    }

    private Stream<PeerObservation> observation(MemberStatus peer) {
        return Stream.ofNullable(peer.getObservationsMap().get(local.node()));
    }

    /** Returns whether a majority of the voters agrees on other content than this member has. */
    private boolean isOutvoted(MemberStatus own, Map<String, MemberStatus> others) {
        idleChecks = own.getRunning() && own.getApplied() == applied ? idleChecks + 1 : 0;
        applied = own.getApplied();
        List<String> voters = local.voters();
        Function<MemberStatus, Long> hash =
                own.getWitness() || others.values().stream().anyMatch(MemberStatus::getWitness)
                        ? MemberStatus::getKeyHash
                        : MemberStatus::getHash;
        Map<Long, Long> votes = voters.stream()
                .flatMap(node -> Stream.ofNullable(others.get(node)))
                .filter(peer -> isComparable(own, peer) && !hash.apply(peer).equals(hash.apply(own)))
                .collect(Collectors.groupingBy(hash, Collectors.counting()));
        boolean outvoted = votes.values().stream().anyMatch(count -> count > voters.size() / 2);
        mismatches = outvoted ? mismatches + 1 : 0;
        return mismatches >= CHECKS_TO_BE_SURE;
    }

    /**
     * The same log index must give the same revision. It does not if the only voter was rolled back and has written
     * other entries in the same term, which Raft cannot notice. A report's index and revision are read at different
     * times, so this counts only while nothing is written.
     */
    private boolean isComparable(MemberStatus own, MemberStatus peer) {
        boolean comparable = peer.getRevision() == own.getRevision()
                || (idleChecks > 0 && peer.getRunning() && peer.getApplied() == own.getApplied());
        return comparable && own.getRevision() > 0 && peer.getRevision() > 0;
    }

    /** Reads the file again, so that damage shows while the other members can still repair it. */
    private void scrub() {
        if (local.voters().size() > 2 && clock.since(scrubbedAt).compareTo(SCRUB_INTERVAL) > 0) {
            scrubbedAt = clock.nanos();
            try {
                local.client.scrub();
            } catch (CorruptValueException e) {
                local.record.markDamaged(String.valueOf(e.getMessage()));
            }
        }
    }

    private void replaceIfDamaged(String node, MemberStatus status) {
        MemberEntry entry = local.members().get(node);
        if (entry != null
                && entry.getId() == status.getMemberId()
                && !status.getDamage().isEmpty()) {
            var _ = quorum.remove(node)
                    .thenRun(() -> LOG.warn("member {} gets a new copy of the database: {}", node, status.getDamage()));
        }
    }
}
