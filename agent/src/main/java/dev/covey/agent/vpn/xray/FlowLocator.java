package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.SocketDiag;
import dev.covey.agent.platform.host.TcpFlow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the kernel's connection that corresponds to a connection that the core reports. For XHTTP, gRPC and listeners
 * behind another listener, the core knows the client's address but not the local address that the client connected to.
 * Thread-safe.
 */
final class FlowLocator {

    private static final Logger LOG = LoggerFactory.getLogger(FlowLocator.class);
    private static final int MAX_ADDRESSES = 16;

    private final SocketDiag sockets = new SocketDiag();

    /** Where earlier connections arrived. Asking for those is much cheaper than listing a port's connections. */
    private final Set<InetAddress> usual = ConcurrentHashMap.newKeySet();

    /** Returns the matching connections on the inbound's port; none if it has ended. */
    List<TcpFlow> locate(TcpFlow reported, int port) {
        InetAddress local = reported.local().getAddress();
        if (!local.isAnyLocalAddress() && !local.isLoopbackAddress()) {
            return List.of(reported);
        }
        try {
            List<TcpFlow> found = new ArrayList<>();
            for (InetAddress address : usual) {
                TcpFlow guess = new TcpFlow(new InetSocketAddress(address, port), reported.remote());
                if (sockets.exists(guess)) {
                    found.add(guess);
                }
            }
            return found.isEmpty() ? search(reported.remote(), port) : found;
        } catch (IOException e) {
            LOG.warn("cannot look up a connection", e);
            return List.of(reported);
        }
    }

    private List<TcpFlow> search(InetSocketAddress client, int port) throws IOException {
        List<TcpFlow> found = sockets.listOnPort(port).stream()
                .filter(flow -> flow.remote().equals(client))
                .toList();
        if (usual.size() < MAX_ADDRESSES) {
            found.forEach(flow -> usual.add(flow.local().getAddress()));
        }
        return found;
    }
}
