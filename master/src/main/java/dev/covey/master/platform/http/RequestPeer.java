package dev.covey.master.platform.http;

import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The client of an HTTP connection.
 *
 * @param address its source address
 * @param chain the client certificate that the handshake verified, leaf first; empty for none
 */
public record RequestPeer(InetAddress address, List<X509Certificate> chain) {

    /** Copies the chain. */
    public RequestPeer {
        chain = List.copyOf(chain);
    }
}
