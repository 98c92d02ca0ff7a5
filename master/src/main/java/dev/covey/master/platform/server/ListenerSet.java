package dev.covey.master.platform.server;

import dev.covey.model.net.HostPort;
import dev.covey.runtime.time.Clock;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and closes servers as the wanted addresses change, and retries those that it cannot open. Thread-safe. */
public final class ListenerSet implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerSet.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Function<HostPort, EmbeddedHttpServer> start;
    private final Clock clock;
    private final Duration retry;
    private final Map<HostPort, EmbeddedHttpServer> servers = new HashMap<>();
    private final Map<HostPort, Failure> failures = new HashMap<>();
    private boolean closed;

    private record Failure(long nanos, String message) {}

    /**
     * Creates an empty set.
     *
     * @param start starts the server for an address
     */
    public ListenerSet(Function<HostPort, EmbeddedHttpServer> start, Clock clock) {
        this(start, clock, RETRY);
    }

    /** Creates an empty set that waits at least {@code retry} before it tries an address again. */
    public ListenerSet(Function<HostPort, EmbeddedHttpServer> start, Clock clock, Duration retry) {
        this.retry = retry;
        this.start = start;
        this.clock = clock;
    }

    /** Listens on exactly these addresses, as far as possible. Call it periodically. */
    public synchronized void reconcile(Set<HostPort> wanted) {
        failures.keySet().retainAll(wanted);
        for (HostPort address : List.copyOf(servers.keySet())) {
            if (!wanted.contains(address)) {
                Optional.ofNullable(servers.remove(address)).ifPresent(EmbeddedHttpServer::close);
            }
        }
        if (!closed) {
            wanted.stream().filter(address -> !servers.containsKey(address)).forEach(this::open);
        }
    }

    private void open(HostPort address) {
        Failure last = failures.get(address);
        if (last != null && clock.since(last.nanos()).compareTo(retry) < 0) {
            return;
        }
        try {
            servers.put(address, start.apply(address));
            failures.remove(address);
        } catch (UncheckedIOException e) {
            String message = "It cannot listen on %s. Stop the program that uses the port.".formatted(address);
            failures.put(address, new Failure(clock.nanos(), message));
            if (last == null) {
                LOG.warn("Cannot listen on {}: {}", address, e.getMessage());
            }
        }
    }

    /** Returns a warning for the node's operator if a wanted address is not open. */
    public synchronized Optional<String> warning(HostPort address) {
        return Optional.ofNullable(failures.get(address)).map(Failure::message);
    }

    @Override
    public synchronized void close() {
        closed = true;
        reconcile(Set.of());
    }
}
