package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.SocketDiag;
import dev.covey.agent.platform.host.TcpFlow;
import dev.covey.model.vpn.ProtocolStack;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the HTTP connections of a removed XHTTP listener. Xray keeps serving them with that listener's users, so a CDN
 * that reuses one would get no new user in. The core sees only the streams inside them, so the kernel closes them.
 */
final class XhttpConnections {

    private static final Logger LOG = LoggerFactory.getLogger(XhttpConnections.class);

    private XhttpConnections() {}

    /** Does nothing for other transports. A failure is only logged, because the core refuses removed users anyway. */
    static void close(CoreTag listener) {
        if (listener.stack().transport() != ProtocolStack.Transport.XHTTP) {
            return;
        }
        SocketDiag sockets = new SocketDiag();
        try {
            for (TcpFlow flow : sockets.listOnPort(listener.port())) {
                if (listener.listensAt(flow.local().getAddress())) {
                    destroy(sockets, flow);
                }
            }
        } catch (IOException e) {
            LOG.warn("cannot close the old XHTTP connections on port {}: {}", listener.port(), e.getMessage());
        }
    }

    private static void destroy(SocketDiag sockets, TcpFlow flow) throws IOException {
        switch (sockets.destroy(flow)) {
            case ENDED, GONE -> {}
            case UNSUPPORTED -> throw new IOException("the kernel lacks CONFIG_INET_DIAG_DESTROY");
            case FORBIDDEN -> throw new IOException("Covey lacks CAP_NET_ADMIN");
        }
    }
}
