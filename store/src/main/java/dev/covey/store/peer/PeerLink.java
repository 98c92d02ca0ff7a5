package dev.covey.store.peer;

import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.AdaptiveTimeout;
import dev.covey.runtime.time.Clock;
import dev.covey.store.proto.MemberStatus;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls one other member and carries etcd's connections to and from it. Polls slow down while neither side changes. A
 * member whose role changes polls at once, which makes the other side poll back. Thread-safe.
 */
final class PeerLink implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration MAX_IDLE_POLL = Duration.ofSeconds(1);
    private static final Duration REDIAL = Duration.ofSeconds(1);

    /** etcd's streams carry a heartbeat every 1.7 s, but etcd never gives up on an unresponsive stream. */
    private static final Duration TUNNEL_IDLE = Duration.ofSeconds(15);

    private static final Duration POOL_IDLE = Duration.ofMinutes(1);

    /** A member whose etcd restarts within this time stays reachable. */
    private static final Duration RESTART_GRACE = Duration.ofSeconds(1);

    private static final long MAX_LAG_ENTRIES = 64;
    private static final int MAX_TUNNELS = 64;

    private final String node;
    private final PeerNetwork network;
    private final TaskRunner tasks;
    private final Clock clock;
    private final ServerSocketChannel socket;
    private final StepLoop poller;
    final PeerContact contact;

    private final Set<PeerTunnel> tunnels = ConcurrentHashMap.newKeySet();

    /** etcd outlives this object, and would wait for ever to send a snapshot on a connection that nobody reads. */
    private final Set<SocketChannel> accepted = ConcurrentHashMap.newKeySet();

    private final Deque<Pooled> pool = new ConcurrentLinkedDeque<>();
    private final AdaptiveTimeout delays = new AdaptiveTimeout();
    private volatile long answeredAt;

    /** From a stall of its disk until it has caught up again. */
    private volatile boolean recovering;

    private volatile PeerState state = PeerState.UNKNOWN;
    private volatile @Nullable Session session;
    private MemberStatus lastSent =
            MemberStatus.newBuilder().setCommitted(Long.MAX_VALUE).build();
    private String lastError = "";

    private record Pooled(PeerConnection connection, long since) {}

    private record Session(PeerConnection connection, HostPort address, List<HostPort> choices) {}

    PeerLink(String node, PeerNetwork network, UnixDomainSocketAddress local, TaskRunner tasks, Clock clock)
            throws IOException {
        this.node = node;
        this.network = network;
        this.tasks = tasks;
        this.clock = clock;
        contact = new PeerContact(clock);
        Files.deleteIfExists(local.getPath());
        socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            socket.bind(local);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        poller = new StepLoop("peer-" + node, _ -> poll(), clock);
        poller.start();
        tasks.executeHeavy(this::acceptFromEtcd);
    }

    PeerState state() {
        PeerState last = state;
        return last.isConnected() && clock.since(answeredAt).compareTo(timeout()) > 0
                ? last.lost(PeerState.Reachability.SILENT)
                : last;
    }

    /** Returns whether the member has recently answered with a sound, running database. */
    boolean isReachable() {
        Duration limit = timeout().plus(RESTART_GRACE);
        return !recovering
                && state.healthyAt()
                        .filter(at -> clock.since(at).compareTo(limit) <= 0)
                        .isPresent();
    }

    /** Giving up on a slow member costs it several TLS handshakes, which make it slower still. */
    private Duration timeout() {
        Duration least = network.timeout();
        return delays.between(least, least.multipliedBy(OwnClusterSpec.SLOW_NODE_FACTOR), clock.nanos());
    }

    /** Polls now instead of at the next interval. */
    void wake() {
        poller.wake();
    }

    /** Polls now if the member says something that the last poll did not show. */
    void wakeIfChanged(MemberStatus reported) {
        PeerState last = state;
        if (last.isConnected() && !MemberRole.of(reported).equals(MemberRole.of(last.status()))) {
            wake();
        }
    }

    /** Leaves time for two more polls before the member counts as unresponsive. */
    private Duration idleInterval() {
        return Duration.ofMillis(
                Math.clamp(network.timeout().toMillis() / 3, POLL.toMillis(), MAX_IDLE_POLL.toMillis()));
    }

    private Duration poll() {
        Session old = session;
        try {
            Session current = connect(old);
            MemberStatus own = network.report();
            current.connection().setReadTimeout(timeout().multipliedBy(2));
            long askedAt = clock.nanos();
            current.connection().send(own);
            PeerState before = state;
            record(current.connection().receive());
            delays.record(clock.since(askedAt), clock.nanos());
            contact.polled(clock.since(askedAt));
            boolean idle = before.caughtUp() && before.status().equals(state.status()) && own.equals(lastSent);
            lastSent = own;
            closeIdle(TUNNEL_IDLE.plus(timeout()), POOL_IDLE);
            return idle ? idleInterval() : POLL;
        } catch (IOException e) {
            disconnect();
            // A proxy for several network links accepts the connection and then closes it.
            boolean refused = old == null && (e instanceof ConnectException || e.getCause() instanceof EOFException);
            update(state.lost(refused ? PeerState.Reachability.REFUSED : PeerState.Reachability.SILENT));
            if (socket.isOpen() && !lastError.equals(e.toString())) {
                lastError = e.toString();
                LOG.info("member {} is not responding: {}", node, lastError);
            }
            return old == null ? REDIAL : Duration.ZERO;
        }
    }

    /** Keeps a session until it fails, or until a changed address answers. */
    private Session connect(@Nullable Session old) throws IOException {
        List<HostPort> choices = network.addresses(node);
        if (old != null && old.choices().equals(choices)) {
            return old;
        }
        Session next;
        try {
            next = dial(choices);
            if (old != null && !old.address().equals(next.address())) {
                disconnect();
            } else if (old != null) {
                old.connection().close();
            }
        } catch (IOException e) {
            if (old == null) {
                throw e;
            }
            next = new Session(old.connection(), old.address(), choices);
        }
        session = next;
        return next;
    }

    private Session dial(List<HostPort> choices) throws IOException {
        IOException failure = new IOException("it has no known address");
        for (HostPort address : choices) {
            try {
                long dialledAt = clock.nanos();
                PeerConnection connection = network.dial(node, address, PeerConnection.STATUS);
                delays.record(clock.since(dialledAt), clock.nanos());
                return new Session(connection, address, choices);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private void record(MemberStatus status) throws IOException {
        network.heard(node, status);
        boolean rolledBack = network.isRolledBack(node, status);
        boolean healthy = status.getRunning() && !rolledBack;
        boolean caughtUp = healthy
                && status.getRevision() >= Math.max(1, lastSent.getRevision())
                && !status.getLeader().isEmpty()
                && lastSent.getCommitted() - status.getApplied() <= MAX_LAG_ENTRIES;
        recovering = status.getDiskStalled() || (recovering && !caughtUp);
        lastError = "";
        answeredAt = clock.nanos();
        update(new PeerState(
                PeerState.Reachability.CONNECTED,
                status,
                rolledBack,
                caughtUp,
                healthy ? Optional.of(clock.nanos()) : state.healthyAt()));
    }

    private void update(PeerState next) {
        boolean wentDown = next.isDown() && !state.isDown();
        state = next;
        if (wentDown) {
            network.peerWentDown();
        }
    }

    /** Returns whether both sides have checked each other, so that etcd can reach the member. */
    boolean isOpen() {
        PeerState now = state();
        return now.isHealthy() && network.isAcceptedBy(now.status());
    }

    private void acceptFromEtcd() {
        while (socket.isOpen()) {
            try {
                openTunnel(socket.accept());
            } catch (IOException e) {
                LOG.debug("no tunnel to {}: {}", node, e.toString());
                TaskRunner.pause(POLL);
            }
        }
    }

    /** Connects on the accepting thread, so that only one handshake with this member runs at a time. */
    private void openTunnel(SocketChannel etcd) throws IOException {
        accepted.removeIf(channel -> !channel.isOpen());
        accepted.add(etcd);
        Session current = session;
        if (current == null || !socket.isOpen() || !isOpen()) {
            etcd.close();
            return;
        }
        try {
            Pooled idle = pool.pollFirst();
            PeerConnection remote =
                    idle != null ? idle.connection() : network.dial(node, current.address(), PeerConnection.TUNNEL);
            tasks.executeHeavy(() -> tunnelOut(etcd, remote));
        } catch (IOException e) {
            etcd.close();
            throw e;
        }
    }

    private void tunnelOut(SocketChannel etcd, PeerConnection remote) {
        try (etcd) {
            remote.out.writeUTF(network.process());
            relay(remote, etcd);
            pool.addFirst(new Pooled(remote, clock.nanos()));
        } catch (IOException e) {
            remote.close();
            wake();
        }
    }

    /** Serves tunnels only to the process that answers at the member's address, not to a copy. */
    void tunnelIn(PeerConnection remote, UnixDomainSocketAddress local) throws IOException {
        while (true) {
            String process = remote.in.readUTF();
            PeerState now = state;
            if (!socket.isOpen()
                    || !now.isConnected()
                    || now.rolledBack()
                    || !now.status().getProcess().equals(process)) {
                return;
            }
            try (SocketChannel etcd = SocketChannel.open(local)) {
                relay(remote, etcd);
            }
        }
    }

    private void relay(PeerConnection remote, SocketChannel etcd) throws IOException {
        if (tunnels.size() >= MAX_TUNNELS) {
            throw new IOException("too many tunnels");
        }
        PeerTunnel tunnel = new PeerTunnel(remote, etcd, contact, clock);
        tunnels.add(tunnel);
        try {
            // A stream may carry bytes in one direction only, so the poller detects an unresponsive member instead.
            remote.setReadTimeout(Duration.ZERO);
            tunnel.run(tasks::executeHeavy);
            remote.setReadTimeout(POOL_IDLE.multipliedBy(2));
        } finally {
            tunnels.remove(tunnel);
        }
    }

    private void closeIdle(Duration tunnelLimit, Duration poolLimit) {
        tunnels.stream()
                .filter(tunnel -> tunnel.idle().compareTo(tunnelLimit) >= 0)
                .forEach(PeerTunnel::close);
        for (Pooled idle : List.copyOf(pool)) {
            if (clock.since(idle.since()).compareTo(poolLimit) >= 0 && pool.remove(idle)) {
                idle.connection().close();
            }
        }
    }

    private void disconnect() {
        Optional.ofNullable(session).ifPresent(old -> old.connection().close());
        session = null;
        closeIdle(Duration.ZERO, Duration.ZERO);
    }

    @Override
    public void close() {
        PeerConnection.closeQuietly(socket);
        accepted.forEach(PeerConnection::closeQuietly);
        poller.stop();
        disconnect();
    }
}
