package dev.covey.master.platform.http;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * The client of an HTTP connection.
 *
 * @param address its source address
 * @param client the client's address as a trusted proxy reports it; otherwise the source address
 * @param chain the client certificate that the handshake verified, leaf first; empty for none
 * @param connectionAge returns how long the TCP connection has been open
 */
public record RequestPeer(
        InetAddress address, InetAddress client, List<X509Certificate> chain, Supplier<Duration> connectionAge) {
    /** Creates a peer without a TCP connection. */
    public RequestPeer(InetAddress address, List<X509Certificate> chain) {
        this(address, address, chain, () -> Duration.ZERO);
    }

    /** Copies the chain. */
    public RequestPeer {
        chain = List.copyOf(chain);
    }

    /** Returns whether the request comes from this machine, and not through a proxy on it. */
    public boolean isLocal() {
        return address.isLoopbackAddress() && client.isLoopbackAddress();
    }
}
