package dev.covey.wire.link;

import dev.covey.model.net.HostPort;
import dev.covey.wire.v1.Frame;
import dev.covey.wire.v1.Hello;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards connections to another node over the best of its healthy network links. It keeps a stream open on every
 * link, fails over when the active link stops responding, and fails back once a better link is stable. Thread-safe.
 */
public final class MultipathClient implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MultipathClient.class);

    /** How long a better network link must be healthy before failing back, to avoid flapping. */
    private static final Duration HOLD = Duration.ofSeconds(5);

    private final String node;
    private final Dependencies dependencies;
    private final FlowMultiplexer multiplexer = new FlowMultiplexer((multiplexer, flow) -> multiplexer.abort(flow));
    private final Map<ForwardedService, LoopbackListener> listeners = new EnumMap<>(ForwardedService.class);
    private List<MonitoredLink> links = List.of();
    private String process = "";
    private long flows;

    /** Opens streams on network links without blocking. */
    @FunctionalInterface
    public interface Dialer {
        /** Starts connecting to an address, where the peer must authenticate as {@code node}. */
        LinkStream dial(String node, HostPort address, LinkStream.FrameListener listener);
    }

    /**
     * The client's dependencies.
     *
     * @param threads each connection blocks two for its lifetime
     * @param nanos a monotonic clock
     * @param process a random id of this process
     * @param silence the minimum time without a response before a network link counts as down
     */
    public record Dependencies(
            Dialer dialer, Executor threads, LongSupplier nanos, String process, Supplier<Duration> silence) {}

    /** Creates a client without network links; see {@link #setAddresses}. */
    public MultipathClient(String node, Dependencies dependencies) {
        this.node = node;
        this.dependencies = dependencies;
    }

    /** Sets the addresses of the node's network links, best first. Connections survive the change. */
    public synchronized void setAddresses(List<HostPort> addresses) {
        List<MonitoredLink> before = links;
        links = addresses.stream()
                .map(address -> before.stream()
                        .filter(link -> link.address().equals(address))
                        .findFirst()
                        .orElseGet(() -> new MonitoredLink(address, dependencies.silence)))
                .toList();
        before.stream()
                .filter(link -> !links.contains(link))
                .forEach(link -> link.path().ifPresent(LinkStream::close));
    }

    /** Sends a heartbeat on every network link and reopens closed streams. Call it periodically. */
    public synchronized void sendHeartbeats() {
        long now = dependencies.nanos.getAsLong();
        for (MonitoredLink link : links) {
            if (link.isDue(now)) {
                open(link, now);
            }
            link.beat(isActive(link), now);
        }
        choose(now);
    }

    private void open(MonitoredLink link, long now) {
        FrameHandler handler = new FrameHandler(link);
        LinkStream stream = dependencies.dialer.dial(node, link.address(), handler);
        handler.path = Optional.of(stream);
        link.opened(stream, now);
        stream.send(hello(dependencies.process));
    }

    /** Returns the first frame of a stream. */
    static Frame hello(String process) {
        return Frame.newBuilder()
                .setHello(Hello.newBuilder().setProcess(process))
                .build();
    }

    private boolean isActive(MonitoredLink link) {
        return multiplexer.activeStream().filter(link::is).isPresent();
    }

    private void choose(long now) {
        boolean settled = links.stream().anyMatch(link -> isActive(link) && link.isHealthy(now));
        links.stream()
                .filter(link -> link.isHealthy(now))
                .filter(link -> !settled || isActive(link) || link.isHealthyFor(HOLD, now))
                .findFirst()
                .filter(link -> !isActive(link))
                .ifPresent(link -> switchTo(link, now));
    }

    private void switchTo(MonitoredLink link, long now) {
        LOG.debug("node {} is reached over {}", node, link.address());
        link.beat(true, now); // makes the peer switch too
        link.path().ifPresent(multiplexer::switchTo);
    }

    private synchronized void greeted(MonitoredLink link, String other) {
        if (!process.isEmpty() && !process.equals(other)) {
            multiplexer.abortAll(); // the peer restarted and lost its flows
        }
        process = other;
        long now = dependencies.nanos.getAsLong();
        link.greeted(now);
        choose(now);
    }

    private synchronized void answered(MonitoredLink link, long number) {
        link.answered(number, dependencies.nanos.getAsLong());
    }

    private synchronized void closed(MonitoredLink link, LinkStream stream) {
        boolean _ = multiplexer.lost(stream);
        if (link.is(stream)) {
            link.closed();
        }
        choose(dependencies.nanos.getAsLong());
        if (links.stream().allMatch(each -> each.path().isEmpty())) {
            multiplexer.abortAll();
        }
    }

    /** Returns the loopback address that forwards to a service of the node. */
    public synchronized HostPort localAddress(ForwardedService service) throws IOException {
        LoopbackListener open = listeners.get(service);
        if (open == null) {
            open = LoopbackListener.open(socket -> take(socket, service), dependencies.threads);
            listeners.put(service, open);
        }
        return open.address();
    }

    private synchronized void take(Socket socket, ForwardedService service) throws IOException {
        MultipathFlow flow = new MultipathFlow(++flows, service.number());
        if (links.stream().allMatch(MonitoredLink::hasFailed) || !multiplexer.begin(flow)) {
            socket.close();
        } else {
            new FlowRelay(socket, flow, multiplexer).start(dependencies.threads);
        }
    }

    /** Returns the health of each network link, best first. */
    public synchronized List<LinkHealth> linkHealth() {
        long now = dependencies.nanos.getAsLong();
        return links.stream().map(link -> link.health(isActive(link), now)).toList();
    }

    @Override
    public synchronized void close() {
        listeners.values().forEach(LoopbackListener::close);
        links.forEach(link -> link.path().ifPresent(LinkStream::close));
        multiplexer.abortAll();
    }

    private final class FrameHandler implements LinkStream.FrameListener {
        private final MonitoredLink link;
        private volatile Optional<LinkStream> path = Optional.empty();

        FrameHandler(MonitoredLink link) {
            this.link = link;
        }

        @Override
        public void onFrame(Frame frame) {
            switch (frame.getFrameCase()) {
                case HELLO -> greeted(link, frame.getHello().getProcess());
                case BEAT -> answered(link, frame.getBeat().getNumber());
                case SEGMENT -> multiplexer.arrived(frame.getSegment());
                case RECEIPT -> multiplexer.acknowledged(frame.getReceipt());
                case FRAME_NOT_SET -> LOG.debug("node {} sent an unknown frame", node);
            }
        }

        @Override
        public void closed() {
            synchronized (MultipathClient.this) { // waits for open() to set the stream
                path.ifPresent(gone -> MultipathClient.this.closed(link, gone));
            }
        }
    }
}
