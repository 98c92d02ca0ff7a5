package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.SocketDiag;
import dev.covey.agent.platform.host.TcpFlow;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes VPN users' TCP connections through the kernel, and keeps a warning if it cannot. Thread-safe. */
final class ConnectionKiller {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionKiller.class);

    private final SocketDiag sockets = new SocketDiag();
    private volatile Optional<String> warning = Optional.empty();

    void kill(Collection<TcpFlow> flows) {
        flows.forEach(this::kill);
    }

    void kill(TcpFlow flow) {
        try {
            switch (sockets.destroy(flow)) {
                case ENDED, GONE -> {}
                case UNSUPPORTED ->
                    warn("This node's kernel cannot close individual connections, so blocked"
                            + " users keep their open connections. Use a kernel with"
                            + " CONFIG_INET_DIAG_DESTROY.");
                case FORBIDDEN ->
                    warn("Covey lacks permission to close individual connections on this"
                            + " node, so blocked users keep their open connections. Run it"
                            + " as root or with CAP_NET_ADMIN.");
            }
        } catch (IOException e) {
            LOG.error("cannot close a connection", e);
            warn("Covey cannot close individual connections on this node (" + e.getMessage() + ").");
        }
    }

    /** Returns the connections on a local port; empty if the kernel query fails. */
    List<TcpFlow> listOnPort(int port) {
        try {
            return sockets.listOnPort(port);
        } catch (IOException e) {
            LOG.warn("cannot list connections", e);
            return List.of();
        }
    }

    Optional<String> warning() {
        return warning;
    }

    private void warn(String text) {
        warning = Optional.of(text);
    }
}
