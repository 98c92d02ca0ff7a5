package dev.covey.store;

import dev.covey.store.peer.PeerNetwork;
import dev.covey.store.proto.MemberStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a Raft election without waiting for Raft's randomized timer, which takes up to two election timeouts. It does
 * so at once when the leader's process is known to have exited, or its disk has stalled. It also does so when a
 * majority of the voters miss the leader's heartbeats (decision 100). Not thread-safe.
 */
final class FastElection {

    private static final Logger LOG = LoggerFactory.getLogger(FastElection.class);

    /** Voters campaign in turn, in case the first one's log is too short to win. */
    private static final Duration TURN = Duration.ofMillis(300);

    /** The share of the election timeout after which heartbeats are overdue. The rest is for the election. */
    private static final int SILENCE_PERCENT = 80;

    private final LocalMember local;
    private final PeerNetwork peers;
    private String leader = "";
    private long term;
    private OptionalLong downSince = OptionalLong.empty();
    private boolean campaigned;

    FastElection(LocalMember local, PeerNetwork peers) {
        this.local = local;
        this.peers = peers;
    }

    void step(long now) {
        MemberStatus own = local.status();
        if (!own.getLeader().isEmpty()
                && (own.getTerm() != term || !own.getLeader().equals(leader))) {
            leader = own.getLeader();
            term = own.getTerm();
            downSince = OptionalLong.empty();
            campaigned = false;
        }
        boolean silent = !untilLeaderIsSilent().isPositive();
        local.setSilentLeader(silent ? leader : "");
        // This election skips Raft's pre-vote, so one member with a bad link must not be able to start it.
        boolean lost = silent && local.hasMajorityWith(this::missesLeader);
        if (!lost
                && peers.state(leader).isHealthy()
                && own.getLeader().equals(peers.state(leader).status().getLeader())
                && !own.getLeader().isEmpty()) {
            downSince = OptionalLong.empty();
        }
        if (downSince.isEmpty() && (lost || peers.state(leader).isDown())) {
            LOG.info("the leader {} {}", leader, lost ? "is silent for most voters" : "is down");
            downSince = OptionalLong.of(now);
        }
        boolean alone = own.getLeader().isEmpty() && local.voters().equals(List.of(local.node()));
        if (own.getRunning() && (alone || (!campaigned && isOwnTurn(now)))) {
            campaigned = true;
            var _ = local.client.moveLeader(own.getMemberId());
        }
    }

    /** Returns the time until the leader's heartbeats are overdue; zero or less if they are. */
    Duration untilLeaderIsSilent() {
        return peers.untilSilent(
                leader,
                local.record.electionTimeout().multipliedBy(SILENCE_PERCENT).dividedBy(100));
    }

    private boolean missesLeader(String node) {
        return peers.isOpen(node)
                && peers.state(node).status().getSilentLeader().equals(leader);
    }

    private boolean isOwnTurn(long now) {
        if (downSince.isEmpty()) {
            return false;
        }
        List<String> voters = local.voters();
        List<String> candidates = voters.stream()
                .filter(node -> node.equals(local.node()) || (!node.equals(leader) && peers.isOpen(node)))
                .sorted(Comparator.comparing(this::isWitness))
                .toList();
        int rank = candidates.indexOf(local.node());
        return candidates.size() > voters.size() / 2
                && rank >= 0
                && now - downSince.getAsLong() >= rank * TURN.toNanos();
    }

    private boolean isWitness(String node) {
        return (node.equals(local.node()) ? local.status() : peers.state(node).status()).getWitness();
    }
}
