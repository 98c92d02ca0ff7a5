package dev.covey.runtime.net;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Limits a listener's connections, in total and for each {@link ClientNetwork}. Thread-safe.
 *
 * <p>A new connection is always admitted, because refusing it would let idle connections lock everybody out. Instead, a
 * network over its limit loses its oldest connection, and a full listener closes the oldest connection of the network
 * that has the most.
 *
 * <p>A listener releases the permit as soon as the peer has authenticated, so that unauthenticated clients can displace
 * only other unauthenticated clients.
 */
public final class ConnectionLimiter {

    private static final Comparator<SequencedSet<Permit>> LARGEST_THEN_OLDEST =
            Comparator.<SequencedSet<Permit>>comparingInt(permits -> -permits.size())
                    .thenComparingLong(permits -> permits.getFirst().sequence);

    private final int maxTotal;
    private final int maxPerNetwork;
    private final Map<ClientNetwork, SequencedSet<Permit>> byNetwork = new HashMap<>();
    private int total;
    private long nextSequence;

    /** Creates a limiter; both limits must be at least 1. */
    public ConnectionLimiter(int maxTotal, int maxPerNetwork) {
        if (maxTotal < 1 || maxPerNetwork < 1) {
            throw new IllegalArgumentException("connection limits must be at least 1");
        }
        this.maxTotal = maxTotal;
        this.maxPerNetwork = maxPerNetwork;
    }

    /**
     * Counts a new connection, and closes another one if a limit requires it.
     *
     * @param connection may be closed by a later call, on that caller's thread. Closing must not block, so pass the
     *     plain socket and not the TLS socket on top of it.
     */
    public Permit admit(InetAddress from, Closeable connection) {
        ClientNetwork network = ClientNetwork.of(from);
        Permit permit;
        Optional<Permit> evicted;
        synchronized (this) {
            evicted = toEvictFor(network);
            evicted.ifPresent(this::remove);
            permit = new Permit(network, connection, nextSequence++);
            byNetwork.computeIfAbsent(network, _ -> new LinkedHashSet<>()).add(permit);
            total++;
        }
        evicted.ifPresent(Permit::closeConnection);
        return permit;
    }

    /** Returns how many connections are counted now. */
    public synchronized int size() {
        return total;
    }

    private Optional<Permit> toEvictFor(ClientNetwork network) {
        SequencedSet<Permit> own = byNetwork.get(network);
        if (own != null && own.size() >= maxPerNetwork) {
            return Optional.of(own.getFirst());
        }
        return total < maxTotal
                ? Optional.empty()
                : byNetwork.values().stream().min(LARGEST_THEN_OLDEST).map(SequencedSet::getFirst);
    }

    private synchronized void remove(Permit permit) {
        SequencedSet<Permit> permits = byNetwork.get(permit.network);
        if (permits != null && permits.remove(permit)) {
            total--;
            if (permits.isEmpty()) {
                byNetwork.remove(permit.network);
            }
        }
    }

    /** One counted connection. Thread-safe. */
    public final class Permit {
        private final ClientNetwork network;
        private final Closeable connection;
        private final long sequence;

        private Permit(ClientNetwork network, Closeable connection, long sequence) {
            this.network = network;
            this.connection = connection;
            this.sequence = sequence;
        }

        /** Stops counting the connection and leaves it open. Further calls do nothing. */
        public void release() {
            remove(this);
        }

        private void closeConnection() {
            try {
                connection.close();
            } catch (IOException e) {
                // The connection is unusable either way.
            }
        }
    }
}
