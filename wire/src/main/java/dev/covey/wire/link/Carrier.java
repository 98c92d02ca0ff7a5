package dev.covey.wire.link;

import dev.covey.model.HostPort;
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
 * Forwards connections to another node over the best of its healthy links. It keeps a stream open
 * on every link, fails over when the active one stops responding, and fails back once a better one
 * is stable. Thread-safe.
 */
public final class Carrier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Carrier.class);

    /** How long a better link must be healthy before failing back, to avoid flapping. */
    private static final Duration HOLD = Duration.ofSeconds(5);

    private final String node;
    private final Means means;
    private final Bundle bundle = new Bundle((bundle, flow) -> bundle.breakOff(flow));
    private final Map<Door, LocalDoor> doors = new EnumMap<>(Door.class);
    private List<Way> ways = List.of();
    private String process = "";
    private long flows;

    /** Opens link streams without blocking. */
    @FunctionalInterface
    public interface Dialer {
        /** Starts connecting to an address, where the peer must authenticate as {@code node}. */
        Path dial(String node, HostPort address, Path.Hearer hearer);
    }

    /**
     * The client's dependencies.
     *
     * @param threads each connection blocks two for its lifetime
     * @param nanos a monotonic clock
     * @param process a random id of this process
     * @param silence the minimum time without a response before a link counts as down
     */
    public record Means(
            Dialer dialer,
            Executor threads,
            LongSupplier nanos,
            String process,
            Supplier<Duration> silence) {}

    /** Creates a client without links; see {@link #follow}. */
    public Carrier(String node, Means means) {
        this.node = node;
        this.means = means;
    }

    /** Sets the addresses of the node's links, best first. Connections survive the change. */
    public synchronized void follow(List<HostPort> addresses) {
        List<Way> before = ways;
        ways =
                addresses.stream()
                        .map(
                                address ->
                                        before.stream()
                                                .filter(way -> way.address().equals(address))
                                                .findFirst()
                                                .orElseGet(() -> new Way(address, means.silence)))
                        .toList();
        before.stream()
                .filter(way -> !ways.contains(way))
                .forEach(way -> way.path().ifPresent(Path::close));
    }

    /** Sends a heartbeat on every link and redials closed ones. Call it periodically. */
    public synchronized void beat() {
        long now = means.nanos.getAsLong();
        for (Way way : ways) {
            if (way.isDue(now)) {
                open(way, now);
            }
            way.beat(isCarrying(way), now);
        }
        choose(now);
    }

    private void open(Way way, long now) {
        Hearing hearing = new Hearing(way);
        Path path = means.dialer.dial(node, way.address(), hearing);
        hearing.path = Optional.of(path);
        way.opened(path, now);
        path.send(hello(means.process));
    }

    /** Returns the first frame of a stream. */
    static Frame hello(String process) {
        return Frame.newBuilder().setHello(Hello.newBuilder().setProcess(process)).build();
    }

    private boolean isCarrying(Way way) {
        return bundle.carrying().filter(way::is).isPresent();
    }

    private void choose(long now) {
        boolean settled = ways.stream().anyMatch(way -> isCarrying(way) && way.isWell(now));
        ways.stream()
                .filter(way -> way.isWell(now))
                .filter(way -> !settled || isCarrying(way) || way.isWellFor(HOLD, now))
                .findFirst()
                .filter(way -> !isCarrying(way))
                .ifPresent(way -> carry(way, now));
    }

    private void carry(Way way, long now) {
        LOG.debug("node {} is reached over {}", node, way.address());
        way.beat(true, now); // makes the peer switch too
        way.path().ifPresent(bundle::carry);
    }

    private synchronized void greeted(Way way, String other) {
        if (!process.isEmpty() && !process.equals(other)) {
            bundle.breakAll(); // the peer restarted and lost its flows
        }
        process = other;
        long now = means.nanos.getAsLong();
        way.greeted(now);
        choose(now);
    }

    private synchronized void answered(Way way, long number) {
        way.answered(number, means.nanos.getAsLong());
    }

    private synchronized void closed(Way way, Path path) {
        boolean _ = bundle.lost(path);
        if (way.is(path)) {
            way.closed();
        }
        choose(means.nanos.getAsLong());
        if (ways.stream().allMatch(each -> each.path().isEmpty())) {
            bundle.breakAll();
        }
    }

    /** Returns the loopback address that forwards to a service of the node. */
    public synchronized HostPort at(Door door) throws IOException {
        LocalDoor open = doors.get(door);
        if (open == null) {
            open = LocalDoor.open(socket -> take(socket, door), means.threads);
            doors.put(door, open);
        }
        return open.address();
    }

    private synchronized void take(Socket socket, Door door) throws IOException {
        Flow flow = new Flow(++flows, door.number());
        if (ways.stream().allMatch(Way::hasFailed) || !bundle.begin(flow)) {
            socket.close();
        } else {
            new Pump(socket, flow, bundle).start(means.threads);
        }
    }

    /** Returns the health of each link, best first. */
    public synchronized List<Sight> sights() {
        long now = means.nanos.getAsLong();
        return ways.stream().map(way -> way.sight(isCarrying(way), now)).toList();
    }

    @Override
    public synchronized void close() {
        doors.values().forEach(LocalDoor::close);
        ways.forEach(way -> way.path().ifPresent(Path::close));
        bundle.breakAll();
    }

    private final class Hearing implements Path.Hearer {
        private final Way way;
        private volatile Optional<Path> path = Optional.empty();

        Hearing(Way way) {
            this.way = way;
        }

        @Override
        public void heard(Frame frame) {
            switch (frame.getFrameCase()) {
                case HELLO -> greeted(way, frame.getHello().getProcess());
                case BEAT -> answered(way, frame.getBeat().getNumber());
                case PARCEL -> bundle.arrived(frame.getParcel());
                case RECEIPT -> bundle.receipted(frame.getReceipt());
                case FRAME_NOT_SET -> LOG.debug("node {} sent an unknown frame", node);
            }
        }

        @Override
        public void closed() {
            synchronized (Carrier.this) { // waits for open() to set the stream
                path.ifPresent(gone -> Carrier.this.closed(way, gone));
            }
        }
    }
}
