package dev.covey.master.platform.server;

import java.nio.channels.SelectableChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.IO;

/**
 * A listener on a Unix socket that closes all of its connections when it stops, as {@link LimitedConnector} does. Jetty
 * forgets a connection that it accepts while it stops. Its client would wait for an answer forever.
 */
final class UnixSocketConnector extends UnixDomainServerConnector {
    private final Set<SelectableChannel> accepted = ConcurrentHashMap.newKeySet();

    UnixSocketConnector(Server server, ConnectionFactory... protocols) {
        super(server, 1, 1, protocols);
        getBean(SelectorManager.class).addEventListener(new SelectorManager.AcceptListener() {
            @Override
            public void onAccepting(SelectableChannel channel) {
                track(channel);
            }
        });
    }

    /** Runs on the accepting thread, which may outlast {@link #doStop}. */
    private void track(SelectableChannel channel) {
        accepted.removeIf(earlier -> !earlier.isOpen());
        accepted.add(channel);
        if (!isRunning()) {
            IO.close(channel);
        }
    }

    /** See {@link LimitedConnector#interruptAcceptors}. */
    @Override
    protected void interruptAcceptors() {}

    @Override
    protected void doStop() throws Exception {
        try {
            super.doStop();
        } finally {
            accepted.forEach(IO::close);
        }
    }
}
