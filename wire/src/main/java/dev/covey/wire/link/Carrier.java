package dev.covey.wire.link;

import dev.covey.model.Endpoint;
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
 * Keeps a path on every link of another node, and carries connections to it over the best one that
 * answers: over another within a moment when that one falls silent, and back when it has done well
 * for a while. Safe for use by many threads.
 */
public final class Carrier implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Carrier.class);

    /** How long a better link must answer before it is used again: one that flaps is left alone. */
    private static final Duration HOLD = Duration.ofSeconds(5);

    private final String node;
    private final Means means;
    private final Bundle bundle = new Bundle((bundle, flow) -> bundle.breakOff(flow));
    private final Map<Door, LocalDoor> doors = new EnumMap<>(Door.class);
    private List<Way> ways = List.of();
    private String process = "";
    private long flows;

    /** Opens paths. Nothing blocks. */
    @FunctionalInterface
    public interface Dialer {
        /** Begins a connection to the link's end that a node must prove to be at. */
        Path dial(String node, Endpoint address, Path.Hearer hearer);
    }

    /**
     * What a carrier works with.
     *
     * @param threads for connections: two each, blocked as long as it lives
     * @param nanos monotonic
     * @param process random, the same as long as this process lives
     * @param silence a link that answers within this is never taken for dead
     */
    public record Means(
            Dialer dialer,
            Executor threads,
            LongSupplier nanos,
            String process,
            Supplier<Duration> silence) {}

    /** Knows no link of the node yet. */
    public Carrier(String node, Means means) {
        this.node = node;
        this.means = means;
    }

    /** Says where the node's links end now, best first. Connections outlive the change. */
    public synchronized void follow(List<Endpoint> addresses) {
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

    /** Beats once on every link, and opens what is to be opened. To be called steadily. */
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

    /** The first frame of a path. */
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
        way.beat(true, now); // so that the other end sends there, too
        way.path().ifPresent(bundle::carry);
    }

    private synchronized void greeted(Way way, String other) {
        if (!process.isEmpty() && !process.equals(other)) {
            bundle.breakAll(); // it was started again and knows of nothing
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

    /** Where on this machine connections to a door of the node are taken. */
    public synchronized Endpoint at(Door door) throws IOException {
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

    /** How each link does, best first. */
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
            synchronized (Carrier.this) { // the path is known once it is opened
                path.ifPresent(gone -> Carrier.this.closed(way, gone));
            }
        }
    }
}
