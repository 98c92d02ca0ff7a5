package dev.covey.agent.vpn.driver;

import dev.covey.model.FieldChecks;
import java.util.Optional;

/**
 * A web server on this machine that serves an inbound's masquerade site.
 *
 * @param port at {@link #HOST}
 * @param proxyProtocol whether each connection starts with a PROXY header that names the visitor
 */
public record LocalSite(int port, boolean proxyProtocol) {

    /** The address of the server. */
    public static final String HOST = "127.0.0.1";

    public LocalSite {
        FieldChecks.port("localPort", port);
    }

    /** Returns the server at a port; empty for port 0. */
    public static Optional<LocalSite> at(int port, boolean proxyProtocol) {
        return port == 0 ? Optional.empty() : Optional.of(new LocalSite(port, proxyProtocol));
    }
}
