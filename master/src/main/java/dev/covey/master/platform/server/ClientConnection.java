package dev.covey.master.platform.server;

import dev.covey.runtime.net.ConnectionLimiter;
import dev.covey.runtime.net.RateLimiter;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies a listener's limits and deadlines to one TCP connection. Thread-safe without locks, because a limiter closes
 * one connection on the thread of another.
 */
final class ClientConnection {

    /** The longest anonymous response is the package, for which install.sh allows this long. */
    private static final Duration ANONYMOUS_RESPONSE_TIME = Duration.ofMinutes(30);

    private final SocketChannel channel;
    private volatile InetAddress address;
    private volatile boolean fromThisMachine;
    private volatile boolean fromProxy;
    private final ClientLimits limits;
    private final Runnable evict;
    private final long acceptedAt;
    private final AtomicBoolean spoken = new AtomicBoolean();
    private final AtomicBoolean authenticated = new AtomicBoolean();
    private final AtomicReference<ConnectionLimiter.@Nullable Permit> permit = new AtomicReference<>();
    private final Set<ActiveRequest> requests = ConcurrentHashMap.newKeySet();
    private final Map<ConnectionLimiter.Permit, BooleanSupplier> frames = new ConcurrentHashMap<>();
    private volatile long nextRequestDeadline;

    /**
     * Tracks a connection that was just accepted.
     *
     * @param evict closes the connection without blocking
     */
    ClientConnection(SocketChannel channel, ClientLimits limits, Runnable evict) {
        this.channel = channel;
        this.address = channel.socket().getInetAddress();
        this.fromThisMachine = address.equals(channel.socket().getLocalAddress());
        this.fromProxy = limits.policy.isProxy(address);
        this.limits = limits;
        this.evict = evict;
        this.acceptedAt = limits.clock.nanos();
        this.nextRequestDeadline = after(limits.bounds.readTimeout());
    }

    InetAddress address() {
        return address;
    }

    ListenerPolicy policy() {
        return limits.policy;
    }

    Duration age() {
        return limits.clock.since(acceptedAt);
    }

    /** Counts the connection; returns false if its network connects too often. */
    boolean admit() {
        if (!withinRate(limits.connectionRate, 1)) {
            return false;
        }
        moveTo(limits.silent);
        return true;
    }

    /** Counts the connection for the client behind a relay; returns false if that client connects too often. */
    boolean relayedFrom(InetAddress client) {
        address = client;
        fromThisMachine = client.equals(channel.socket().getLocalAddress());
        fromProxy = limits.policy.isProxy(client);
        if (!withinRate(limits.connectionRate, 1)) {
            return false;
        }
        moveTo(limits.anonymous);
        return true;
    }

    /** Counts received bytes; returns false if the network sends too many. */
    boolean received(int bytes) {
        if (!spoken.getAndSet(true)) {
            moveTo(limits.anonymous);
        }
        return withinRate(limits.byteRate, bytes);
    }

    /** Exempts the connection from the limits for anonymous clients. */
    void authenticated() {
        if (!authenticated.getAndSet(true)) {
            limits.connectionRate.refund(address, 1);
            moveTo(limits.authenticated);
        }
    }

    /**
     * Counts a request that costs some tokens of the request rate; empty if it is refused.
     *
     * @param client differs from the connection's address behind a trusted proxy
     */
    Optional<RequestPermit> beginRequest(int cost, InetAddress client) {
        boolean anonymous = !authenticated.get();
        // A proxy uses one connection for many clients, so one client's login exempts no other.
        boolean proxied = !client.equals(address);
        boolean rated = proxied || (anonymous && !fromThisMachine);
        if (rated && !limits.requestRate.tryAcquire(client, cost)) {
            return Optional.empty();
        }
        ConnectionLimiter.Permit counted = null;
        if (anonymous) {
            if (!channel.isOpen() || !limits.handlers.tryAcquire()) {
                return Optional.empty();
            }
            counted = limits.requests.admit(client, this::evictIfAnonymous);
        }
        ActiveRequest request = new ActiveRequest(counted, client, rated ? cost : 0);
        requests.add(request);
        return Optional.of(request);
    }

    /** Counts an anonymous client's HTTP/2 frame until its stream closes. */
    void holdFrameUntil(BooleanSupplier streamEnded) {
        if (isOpenAndAnonymous()) {
            releaseFrames();
            frames.put(limits.frames.admit(address, this::evictIfAnonymous), streamEnded);
        }
        if (!isOpenAndAnonymous()) {
            releaseFrames();
        }
    }

    /** Stops counting frames that no anonymous stream holds any longer. */
    void releaseFrames() {
        frames.forEach((frame, streamEnded) -> {
            if (!isOpenAndAnonymous() || streamEnded.getAsBoolean()) {
                frame.release();
                frames.remove(frame);
            }
        });
    }

    private boolean isOpenAndAnonymous() {
        return channel.isOpen() && !authenticated.get();
    }

    /** Returns whether the client has missed a deadline. */
    boolean isOverdue() {
        return requests.isEmpty()
                ? hasPassed(nextRequestDeadline)
                : requests.stream().anyMatch(ActiveRequest::isOverdue);
    }

    /** Stops counting the connection, which is closed. */
    void closed() {
        replacePermit(null);
        releaseFrames();
    }

    /**
     * A trusted proxy, or one on this machine, speaks for many clients, so their connections and bytes have no rate.
     */
    private boolean withinRate(RateLimiter rate, int tokens) {
        return authenticated.get() || fromThisMachine || fromProxy || rate.tryAcquire(address, tokens);
    }

    private void moveTo(ConnectionLimiter group) {
        replacePermit(group.admit(address, evict::run));
        if (!channel.isOpen()) {
            closed();
        }
    }

    private void replacePermit(ConnectionLimiter.@Nullable Permit next) {
        ConnectionLimiter.Permit previous = permit.getAndSet(next);
        if (previous != null) {
            previous.release();
        }
    }

    /** Closes the connection unless it has authenticated. */
    void evictIfAnonymous() {
        if (!authenticated.get()) {
            evict.run();
        }
    }

    private long after(Duration time) {
        return limits.clock.nanos() + time.toNanos();
    }

    private boolean hasPassed(long deadline) {
        return limits.clock.nanos() - deadline >= 0;
    }

    private final class ActiveRequest implements RequestPermit {
        private final InetAddress client;
        private int cost;
        private final long anonymousDeadline = after(ANONYMOUS_RESPONSE_TIME);
        private volatile OptionalLong bodyDeadline = OptionalLong.empty();
        private ConnectionLimiter.@Nullable Permit counted;

        ActiveRequest(ConnectionLimiter.@Nullable Permit counted, InetAddress client, int cost) {
            this.client = client;
            this.counted = counted;
            this.cost = cost;
        }

        boolean isOverdue() {
            return bodyDeadline.stream().anyMatch(ClientConnection.this::hasPassed)
                    || (!authenticated.get() && hasPassed(anonymousDeadline));
        }

        @Override
        public void authenticated() {
            ClientConnection.this.authenticated();
            if (cost > 0) {
                limits.requestRate.refund(client, cost);
                cost = 0;
            }
            stopCounting();
        }

        @Override
        public void bodyStarted() {
            bodyDeadline = OptionalLong.of(after(limits.bounds.readTimeout()));
        }

        @Override
        public void bodyEnded() {
            bodyDeadline = OptionalLong.empty();
        }

        @Override
        public void release() {
            stopCounting();
            nextRequestDeadline = after(limits.bounds.idle().plus(limits.bounds.readTimeout()));
            requests.remove(this);
        }

        private void stopCounting() {
            if (counted != null) {
                counted.release();
                counted = null;
                limits.handlers.release();
            }
        }
    }
}
