package dev.covey.wire.link;

import dev.covey.model.net.HostPort;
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
 * Accepts a stream on each network link from other nodes, and forwards the connections in those streams to this node's
 * services. Thread-safe.
 */
public final class MultipathServer {

    private static final Logger LOG = LoggerFactory.getLogger(MultipathServer.class);
    private static final int MAX_PROCESS_ID_LENGTH = 64;
    private static final int CONNECT_MILLIS = (int) Duration.ofSeconds(2).toMillis();

    private final Map<ForwardedService, HostPort> services;
    private final Executor threads;
    private final String process;
    private final Map<Caller, PeerStreams> callers = new ConcurrentHashMap<>();

    private record Caller(String node, String process) {}

    /** All streams from one process of another node. */
    private record PeerStreams(FlowMultiplexer multiplexer, Set<LinkStream> paths) {}

    /**
     * Creates a server.
     *
     * @param services the local addresses of this node's services
     * @param threads each connection blocks two for its lifetime
     * @param process a random id of this process
     */
    public MultipathServer(Map<ForwardedService, HostPort> services, Executor threads, String process) {
        this.services = Map.copyOf(services);
        this.threads = threads;
        this.process = process;
    }

    /** Accepts a stream from an authenticated node and returns the listener for its frames. */
    public LinkStream.FrameListener opened(String node, LinkStream stream) {
        return new FrameHandler(node, stream);
    }

    private synchronized Caller join(Caller caller, LinkStream stream) {
        callers.computeIfAbsent(caller, _ -> newPeerStreams()).paths.add(stream);
        return caller;
    }

    private PeerStreams newPeerStreams() {
        FlowMultiplexer multiplexer = new FlowMultiplexer((where, flow) -> threads.execute(() -> forward(flow, where)));
        return new PeerStreams(multiplexer, ConcurrentHashMap.newKeySet());
    }

    private void forward(MultipathFlow flow, FlowMultiplexer multiplexer) {
        HostPort address =
                ForwardedService.of(flow.service()).map(services::get).orElse(null);
        Socket socket = new Socket();
        try {
            if (address == null) {
                throw new IOException("unknown service " + flow.service());
            }
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            new FlowRelay(socket, flow, multiplexer).start(threads);
        } catch (IOException e) {
            LOG.warn("cannot forward a connection from another node: {}", e.toString());
            FlowRelay.close(socket);
            multiplexer.abort(flow);
        }
    }

    private synchronized void leave(Caller caller, LinkStream stream) {
        PeerStreams streams = callers.get(caller);
        if (streams != null) {
            streams.paths.remove(stream);
            boolean _ = streams.multiplexer.lost(stream);
            if (streams.paths.isEmpty()) {
                callers.remove(caller);
                streams.multiplexer.abortAll();
            }
        }
    }

    private final class FrameHandler implements LinkStream.FrameListener {
        private final String node;
        private final LinkStream stream;
        private volatile Optional<Caller> caller = Optional.empty();

        FrameHandler(String node, LinkStream stream) {
            this.node = node;
            this.stream = stream;
        }

        @Override
        public void onFrame(Frame frame) {
            if (frame.hasHello() && caller.isEmpty()) {
                if (frame.getHello().getProcess().length() > MAX_PROCESS_ID_LENGTH) {
                    stream.close();
                    return;
                }
                caller = Optional.of(join(new Caller(node, frame.getHello().getProcess()), stream));
                stream.send(MultipathClient.hello(process));
            } else {
                caller.map(callers::get).ifPresent(streams -> onFrame(frame, streams.multiplexer));
            }
        }

        private void onFrame(Frame frame, FlowMultiplexer multiplexer) {
            if (frame.hasBeat()) {
                if (frame.getBeat().getInUse()) {
                    multiplexer.switchTo(stream);
                }
                stream.send(frame);
            } else if (frame.hasSegment()) {
                multiplexer.arrived(frame.getSegment());
            } else if (frame.hasReceipt()) {
                multiplexer.acknowledged(frame.getReceipt());
            }
        }

        @Override
        public void closed() {
            caller.ifPresent(known -> leave(known, stream));
        }
    }
}
