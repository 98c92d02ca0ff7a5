package dev.covey.store;

import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.store.etcd.EtcdClient;
import dev.covey.store.etcd.EtcdMirror;
import dev.covey.store.peer.PeerNetwork;
import dev.covey.store.proto.MemberEntry;
import dev.covey.store.proto.MemberStatus;
import dev.covey.store.proto.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;

/** The status of the local etcd, as this member and its peers use it. Thread-safe. */
final class LocalMember implements PeerNetwork.Owner {

    final StoreConfig config;
    final MemberRecord record;
    final EtcdClient client;
    final EtcdMirror mirror;
    private volatile MemberStatus raft;
    private volatile Rpc.StatusResponse answered = Rpc.StatusResponse.getDefaultInstance();
    private volatile String crashLoop = "";
    private volatile String silentLeader = "";
    private volatile boolean diskStalled;
    private volatile int wantedTimeoutMillis;

    LocalMember(StoreConfig config, String process, MemberRecord record, EtcdClient client, EtcdMirror mirror) {
        this.config = config;
        this.record = record;
        this.client = client;
        this.mirror = mirror;
        this.raft = MemberStatus.newBuilder()
                .setProcess(process)
                .setWitness(config.mode() == StoreConfig.Mode.WITNESS)
                .build();
    }

    @Override
    public String node() {
        return config.node();
    }

    @Override
    public MemberStatus status() {
        MemberRecord.Membership membership = record.membership();
        boolean loaded = mirror.isLoaded();
        KeySpace keys = mirror.keys();
        return effective().toBuilder()
                .setClusterId(membership.clusterId())
                .setMemberId(membership.memberId())
                .setDamage(membership.damage().isEmpty() ? crashLoop : membership.damage())
                .setWatermark(record.watermark())
                .setElectionTimeoutMillis((int) record.electionTimeout().toMillis())
                .setRevision(loaded ? keys.revision() : 0)
                .setHash(keys.hash())
                .setKeyHash(keys.keyHash())
                .setKeysVersion(config.cipher().version())
                .setWantedElectionTimeoutMillis(wantedTimeoutMillis)
                .setSilentLeader(silentLeader)
                .build();
    }

    @Override
    public boolean isRolledBack(String peer, MemberStatus status) {
        return record.isRolledBack(peer, status);
    }

    /** A member whose disk has stalled counts as stopped, so that the other voters take over. */
    private MemberStatus effective() {
        boolean withdrawn = diskStalled && !voters().equals(List.of(node()));
        return withdrawn
                ? raft.toBuilder()
                        .setDiskStalled(true)
                        .setRunning(false)
                        .clearLeader()
                        .build()
                : raft;
    }

    void setWantedTimeout(Duration wanted) {
        wantedTimeoutMillis = (int) wanted.toMillis();
    }

    /** Reports the leader whose heartbeats are overdue, or with an empty id that there is none. */
    void setSilentLeader(String node) {
        silentLeader = node;
    }

    boolean isDiskStalled() {
        return diskStalled;
    }

    void setDiskStalled(boolean stalled) {
        diskStalled = stalled;
    }

    /** Returns the node that leads Raft, which may not have claimed yet. */
    Optional<String> leader() {
        return Optional.of(effective().getLeader()).filter(node -> !node.isEmpty());
    }

    boolean leads() {
        return effective().getLeader().equals(node());
    }

    Map<String, MemberEntry> members() {
        return raft.getMembersMap();
    }

    /** Returns the node ids of the voters, sorted. */
    List<String> voters() {
        return members().entrySet().stream()
                .filter(each -> !each.getValue().getLearner())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns whether the condition holds for a majority of the voters. This member counts without being tested. */
    boolean hasMajorityWith(Predicate<String> peer) {
        List<String> voters = voters();
        return voters.stream()
                        .filter(node -> node.equals(node()) || peer.test(node))
                        .count()
                > voters.size() / 2;
    }

    /** Asks etcd for its status. Blocks until it answers or the call times out. */
    synchronized void refresh() {
        try {
            Rpc.StatusResponse status = client.status().join();
            answered = status;
            boolean unchanged = raft.getRunning()
                    && raft.getCommitted() == raft.getApplied()
                    && raft.getApplied() == status.getRaftIndex();
            Map<String, MemberEntry> members =
                    unchanged ? members() : client.members().join();
            String leader = members.entrySet().stream()
                    .filter(each -> each.getValue().getId() == status.getLeader())
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse("");
            raft = raft.toBuilder()
                    .setRunning(true)
                    .setEtcdVersion(status.getVersion())
                    .setLeader(leader)
                    .setTerm(status.getRaftTerm())
                    .setCommitted(status.getRaftIndex())
                    .setApplied(status.getRaftAppliedIndex())
                    .clearMembers()
                    .putAllMembers(members)
                    .build();
            MemberRecord.Membership known = record.membership();
            if (known.memberId() == 0 || (known.catchUpTo() > 0 && raft.getApplied() >= known.catchUpTo())) {
                Rpc.ResponseHeader ids = status.getHeader();
                record.setMembership(
                        new MemberRecord.Membership(ids.getClusterId(), ids.getMemberId(), 0, known.damage()));
            }
        } catch (CompletionException e) {
            markStopped();
        }
    }

    /** Completes, normally or not, once {@link #refresh} would find something new. */
    CompletableFuture<?> awaitChange() {
        return client.awaitChange(answered);
    }

    synchronized void markStopped() {
        raft = raft.toBuilder().setRunning(false).clearLeader().build();
    }

    /** Reports that etcd cannot start, or with an empty reason that it can again. */
    void setCrashLoop(String reason) {
        crashLoop = reason;
    }
}
