package dev.covey.store;

import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.json.StoredJson;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.store.proto.MemberStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a member keeps in {@code member.json} beside etcd's files. Thread-safe. Getters return only what is on the disk;
 * a failed write throws {@link ProblemException} and changes nothing.
 *
 * <p>The watermarks reveal that a data directory was rolled back to an earlier copy. Such a copy has forgotten votes
 * and acknowledged writes (decision 8).
 */
final class MemberRecord {

    private static final Logger LOG = LoggerFactory.getLogger(MemberRecord.class);
    private static final int MAX_BYTES = 64 << 10;

    /**
     * This member's place in etcd.
     *
     * @param catchUpTo a new member's copy is not read until it has applied this index; then 0
     * @param damage why the copy must be replaced; empty if it is sound
     */
    record Membership(long clusterId, long memberId, long catchUpTo, String damage) {}

    /** How far a member had come: its term plus its applied index. */
    record Watermark(String node, long memberId, long value) {}

    @StoredAt("file/member")
    record Content(Membership membership, long watermark, long electionTimeoutMillis, List<Watermark> peers) {}

    private final Path file;
    private final Map<String, Watermark> peers = new ConcurrentSkipListMap<>();
    private volatile Content saved;

    MemberRecord(Path directory, Duration defaultTimeout) {
        file = directory.resolve("member.json");
        saved = read(file).orElse(new Content(new Membership(0, 0, 0, ""), 0, defaultTimeout.toMillis(), List.of()));
        saved.peers().forEach(peer -> peers.put(peer.node(), peer));
    }

    private static Optional<Content> read(Path file) {
        try {
            return SecretFile.read(file, MAX_BYTES).map(json -> StoredJson.read(json, Content.class));
        } catch (ProblemException e) {
            LOG.warn("ignoring the unreadable {}: {}", file, e.getMessage());
            return Optional.empty();
        }
    }

    Membership membership() {
        return saved.membership();
    }

    long watermark() {
        return saved.watermark();
    }

    Duration electionTimeout() {
        return Duration.ofMillis(saved.electionTimeoutMillis());
    }

    boolean knowsPeers() {
        return !peers.isEmpty();
    }

    /** Notes a peer's watermark, and returns whether that was once higher. */
    boolean isRolledBack(String node, MemberStatus status) {
        Watermark now = new Watermark(node, status.getMemberId(), status.getWatermark());
        Watermark known = peers.get(node);
        if (known != null && known.memberId() == now.memberId() && known.value() > now.value()) {
            return true;
        }
        if (now.memberId() != 0) {
            peers.put(node, now);
        }
        return false;
    }

    synchronized void setMembership(Membership membership) {
        save(membership, watermark(), electionTimeout());
    }

    synchronized void markDamaged(String why) {
        Membership old = membership();
        setMembership(new Membership(old.clusterId(), old.memberId(), old.catchUpTo(), why));
    }

    synchronized void setElectionTimeout(Duration timeout) {
        save(membership(), watermark(), timeout);
    }

    /** Records how far this member and its peers have come. An idle cluster writes nothing. */
    synchronized void checkpoint(MemberStatus own, Set<String> members) {
        peers.keySet().retainAll(members);
        save(membership(), Math.max(watermark(), own.getTerm() + own.getApplied()), electionTimeout());
    }

    private void save(Membership membership, long watermark, Duration timeout) {
        Content next = new Content(membership, watermark, timeout.toMillis(), List.copyOf(peers.values()));
        if (!next.equals(saved)) {
            SecretFile.writeJson(file, next);
            saved = next;
        }
    }
}
