package dev.covey.wire.link;

import dev.covey.model.HostPort;
import dev.covey.wire.v1.Frame;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts link streams from other nodes and forwards the connections on them to this node's
 * services. Thread-safe.
 */
public final class LinkHost {

    private static final Logger LOG = LoggerFactory.getLogger(LinkHost.class);
    private static final int LONGEST = 64;
    private static final int CONNECT_MILLIS = (int) Duration.ofSeconds(2).toMillis();

    private final Map<Door, HostPort> doors;
    private final Executor threads;
    private final String process;
    private final Map<Caller, Taken> callers = new ConcurrentHashMap<>();

    private record Caller(String node, String process) {}

    /** All streams from one process of another node. */
    private record Taken(Bundle bundle, Set<Path> paths) {}

    /**
     * Creates a server.
     *
     * @param doors the local addresses of this node's services
     * @param threads each connection blocks two for its lifetime
     * @param process a random id of this process
     */
    public LinkHost(Map<Door, HostPort> doors, Executor threads, String process) {
        this.doors = Map.copyOf(doors);
        this.threads = threads;
        this.process = process;
    }

    /** Accepts a stream from an authenticated node and returns the listener for its frames. */
    public Path.Hearer opened(String node, Path path) {
        return new Hearing(node, path);
    }

    private synchronized Caller join(Caller caller, Path path) {
        callers.computeIfAbsent(caller, _ -> taken()).paths.add(path);
        return caller;
    }

    private Taken taken() {
        Bundle bundle = new Bundle((where, flow) -> threads.execute(() -> lead(flow, where)));
        return new Taken(bundle, ConcurrentHashMap.newKeySet());
    }

    private void lead(Flow flow, Bundle bundle) {
        HostPort address = Door.of(flow.door()).map(doors::get).orElse(null);
        Socket socket = new Socket();
        try {
            if (address == null) {
                throw new IOException("unknown service " + flow.door());
            }
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            new Pump(socket, flow, bundle).start(threads);
        } catch (IOException e) {
            LOG.warn("cannot forward a connection from another node: {}", e.toString());
            Pump.close(socket);
            bundle.breakOff(flow);
        }
    }

    private synchronized void leave(Caller caller, Path path) {
        Taken taken = callers.get(caller);
        if (taken != null) {
            taken.paths.remove(path);
            boolean _ = taken.bundle.lost(path);
            if (taken.paths.isEmpty()) {
                callers.remove(caller);
                taken.bundle.breakAll();
            }
        }
    }

    private final class Hearing implements Path.Hearer {
        private final String node;
        private final Path path;
        private volatile Optional<Caller> caller = Optional.empty();

        Hearing(String node, Path path) {
            this.node = node;
            this.path = path;
        }

        @Override
        public void heard(Frame frame) {
            if (frame.hasHello() && caller.isEmpty()) {
                if (frame.getHello().getProcess().length() > LONGEST) {
                    path.close();
                    return;
                }
                caller = Optional.of(join(new Caller(node, frame.getHello().getProcess()), path));
                path.send(Carrier.hello(process));
            } else {
                caller.map(callers::get).ifPresent(taken -> heard(frame, taken.bundle));
            }
        }

        private void heard(Frame frame, Bundle bundle) {
            if (frame.hasBeat()) {
                if (frame.getBeat().getCarries()) {
                    bundle.carry(path);
                }
                path.send(frame);
            } else if (frame.hasParcel()) {
                bundle.arrived(frame.getParcel());
            } else if (frame.hasReceipt()) {
                bundle.receipted(frame.getReceipt());
            }
        }

        @Override
        public void closed() {
            caller.ifPresent(known -> leave(known, path));
        }
    }
}
