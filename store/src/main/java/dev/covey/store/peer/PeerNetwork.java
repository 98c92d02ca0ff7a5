package dev.covey.store.peer;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.store.etcd.EtcdClient;
import dev.covey.store.proto.MemberStatus;
import dev.covey.store.proto.PeerObservation;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a connection to every other database member, and serves the connections that those members open.
 * Thread-safe.
 */
public final class PeerNetwork implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerNetwork.class);
    private static final int MAX_ADDRESSES = 24;
    private static final Duration REPORT_LIFETIME = Duration.ofMinutes(1);

    /** The member that this network serves. Its methods must be thread-safe and quick. */
    public interface Owner {
        /** Returns its node id. */
        String node();

        /** Returns its current status. */
        MemberStatus status();

        /** Notes a peer's watermark, and returns whether that was once higher. */
        boolean isRolledBack(String peer, MemberStatus status);
    }

    private record Report(MemberStatus status, long at) {}

    private final Owner owner;
    private final PeerDirectory directory;
    private final SocketDirectory sockets;
    private final Runnable onPeerDown;
    private final Clock clock;
    private final TaskRunner tasks = new TaskRunner("peers");
    private final Map<String, PeerLink> links = new ConcurrentHashMap<>();
    private final Map<String, Report> reports = new ConcurrentHashMap<>();
    private final Set<PeerConnection> inbound = ConcurrentHashMap.newKeySet();
    private volatile @Nullable PeerListener listener;
    private volatile MemberRole announced = MemberRole.of(MemberStatus.getDefaultInstance());

    /** Creates a network without peers; {@code onPeerDown} must not block. */
    public PeerNetwork(
            Owner owner, PeerDirectory directory, SocketDirectory sockets, Runnable onPeerDown, Clock clock) {
        this.owner = owner;
        this.directory = directory;
        this.sockets = sockets;
        this.onPeerDown = onPeerDown;
        this.clock = clock;
    }

    /** Starts to answer other members. */
    public void listen(HostPort address) throws IOException {
        PeerListener bound = new PeerListener(address, tasks, clock);
        listener = bound;
        bound.start(directory.tls(), this::serve);
    }

    /** Opens and closes the connections to members as they are added and removed. Call it regularly from one thread. */
    public void reconcile() {
        reports.values().removeIf(report -> clock.since(report.at()).compareTo(REPORT_LIFETIME) > 0);
        Set<String> wanted = members();
        wanted.remove(owner.node());
        links.forEach((node, link) -> {
            if (!wanted.remove(node)) {
                links.remove(node);
                link.close();
            }
        });
        for (String node : wanted) {
            try {
                links.put(node, new PeerLink(node, this, sockets.address(EtcdClient.peerSocket(node)), tasks, clock));
            } catch (IOException e) {
                LOG.debug("no socket for member {} yet: {}", node, e.toString());
            }
        }
        inbound.stream().filter(peer -> directory.isRemoved(peer.node)).forEach(PeerConnection::close);
    }

    /**
     * Tells the other members at once if this one has started or stopped, or has lost or changed its leader. Does not
     * block.
     */
    public void announce() {
        MemberRole role = MemberRole.of(owner.status());
        if (!role.equals(announced)) {
            announced = role;
            links.values().stream().filter(link -> link.state().isConnected()).forEach(PeerLink::wake);
        }
    }

    /**
     * Returns the members that this one knows, and those of the peer that is furthest ahead of it. A member that missed
     * a change could otherwise never talk to the new leader.
     */
    public Set<String> members() {
        Set<String> members = new HashSet<>(owner.status().getMembersMap().keySet());
        newerReport().ifPresent(status -> members.addAll(status.getMembersMap().keySet()));
        return members;
    }

    private Optional<MemberStatus> newerReport() {
        long applied = owner.status().getApplied();
        return reports.values().stream()
                .map(Report::status)
                .filter(status -> status.getApplied() > applied)
                .max(Comparator.comparingLong(MemberStatus::getApplied));
    }

    /** Returns what the last poll found out about a member. */
    public PeerState state(String node) {
        PeerLink link = links.get(node);
        return link == null ? PeerState.UNKNOWN : link.state();
    }

    /** Returns the reports of the members that answer, by node id. */
    public Map<String, MemberStatus> connected() {
        Map<String, MemberStatus> all = new TreeMap<>();
        links.forEach((node, link) -> {
            PeerState state = link.state();
            if (state.isConnected()) {
                all.put(node, state.status());
            }
        });
        return all;
    }

    /** Returns the report of the peer that says it leads, in the highest term. */
    public Optional<MemberStatus> leader() {
        return connected().entrySet().stream()
                .filter(peer -> peer.getValue().getLeader().equals(peer.getKey()))
                .map(Map.Entry::getValue)
                .max(Comparator.comparingLong(MemberStatus::getTerm));
    }

    /** Returns whether etcd's connections to a member get through. */
    public boolean isOpen(String node) {
        PeerLink link = links.get(node);
        return link != null && link.isOpen();
    }

    /**
     * Returns the time until a member's etcd counts as silent; zero or less if it does. This member and unknown ones
     * never do.
     *
     * @param least the silence that counts for a member that has answered promptly so far
     */
    public Duration untilSilent(String node, Duration least) {
        PeerLink link = links.get(node);
        return link == null ? least : link.contact.untilSilent(least);
    }

    /** Returns whether a member was heard so recently, for its distance, that asking it again would tell little. */
    public boolean wasHeardRecently(String node) {
        PeerLink link = links.get(node);
        return link != null && link.isOpen() && link.contact.isRecent(timeout().dividedBy(4));
    }

    /** Returns whether a member, which may be this one, has a running database and answers. */
    public boolean isReachable(String node) {
        PeerLink link = links.get(node);
        return link == null ? node.equals(owner.node()) && owner.status().getRunning() : link.isReachable();
    }

    /**
     * Returns the addresses at which to connect to a member. The addresses that any peer reports come last. They let a
     * peer spread new addresses that it was given while there was no quorum.
     */
    List<HostPort> addresses(String node) {
        Stream<HostPort> direct = Stream.of(
                        reported(newerReport().stream(), node),
                        directory.addresses(node).stream(),
                        reported(new TreeMap<>(reports).values().stream().map(Report::status), node))
                .flatMap(addresses -> addresses)
                .distinct()
                .limit(MAX_ADDRESSES)
                .map(address -> directory.route(node, address));
        return Stream.concat(directory.proxy(node).stream(), direct).distinct().toList();
    }

    private static Stream<HostPort> reported(Stream<MemberStatus> reports, String node) {
        return reports.flatMap(
                        status -> Stream.ofNullable(status.getMembersMap().get(node)))
                .flatMap(entry -> entry.getAddressesList().stream())
                .map(text -> HostPort.parse("address", text, 0));
    }

    MemberStatus report() {
        MemberStatus own = owner.status();
        MemberStatus.Builder report = own.toBuilder();
        own.getMembersMap().forEach((node, entry) -> {
            List<String> addresses =
                    directory.addresses(node).stream().map(HostPort::toString).toList();
            report.putMembers(
                    node,
                    entry.toBuilder()
                            .addAllAddresses(addresses)
                            .setUnreachable(!isReachable(node))
                            .build());
        });
        links.forEach((node, link) -> {
            PeerState state = link.state();
            if (state.isConnected()) {
                report.putObservations(node, observation(state.status(), state.rolledBack()));
            }
        });
        return report.build();
    }

    private static PeerObservation observation(MemberStatus of, boolean rolledBack) {
        return PeerObservation.newBuilder()
                .setProcess(of.getProcess())
                .setMemberId(of.getMemberId())
                .setRolledBack(rolledBack)
                .build();
    }

    boolean isAcceptedBy(MemberStatus peer) {
        PeerObservation seen = peer.getObservationsMap().get(owner.node());
        return seen != null && seen.getProcess().equals(process()) && !seen.getRolledBack();
    }

    void heard(String node, MemberStatus status) throws IOException {
        long cluster = owner.status().getClusterId();
        if (cluster != 0 && status.getClusterId() != 0 && status.getClusterId() != cluster) {
            throw new IOException("it holds another database, from before or after a recovery");
        }
        // Node ids become file names.
        status.getMembersMap().keySet().forEach(member -> FieldChecks.id("member", member));
        reports.put(node, new Report(status, clock.nanos()));
    }

    boolean isRolledBack(String node, MemberStatus status) {
        return owner.isRolledBack(node, status);
    }

    void peerWentDown() {
        onPeerDown.run();
    }

    String process() {
        return owner.status().getProcess();
    }

    Duration timeout() {
        return Duration.ofMillis(owner.status().getElectionTimeoutMillis());
    }

    PeerConnection dial(String node, HostPort address, int kind) throws IOException {
        PeerConnection connection = PeerConnection.dial(node, address, directory.tls(), timeout());
        connection.out.write(kind);
        return connection;
    }

    private void serve(PeerConnection peer) {
        inbound.add(peer);
        try (peer) {
            int kind = peer.in.read();
            PeerLink link = links.get(peer.node);
            if (kind == PeerConnection.TUNNEL && link != null) {
                link.tunnelIn(peer, sockets.address("peer"));
            } else if (kind == PeerConnection.STATUS) {
                Optional.ofNullable(link).ifPresent(PeerLink::wake);
                answerPolls(peer);
            }
        } catch (IOException e) {
            LOG.debug("a connection from {} ended: {}", peer.node, e.toString());
        } finally {
            inbound.remove(peer);
        }
    }

    private void answerPolls(PeerConnection peer) throws IOException {
        peer.setReadTimeout(REPORT_LIFETIME);
        while (listener != null) {
            MemberStatus status = peer.receive();
            heard(peer.node, status);
            peer.send(report());
            Optional.ofNullable(links.get(peer.node)).ifPresent(link -> link.wakeIfChanged(status));
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(listener).ifPresent(PeerListener::close);
        listener = null;
        links.values().forEach(PeerLink::close);
        inbound.forEach(PeerConnection::close);
        tasks.close();
    }
}
