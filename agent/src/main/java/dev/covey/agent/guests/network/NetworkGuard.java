package dev.covey.agent.guests.network;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostNetworks;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.Masters;
import dev.covey.wire.v1.SegmentItem;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents private networks from cutting this worker off the network. The guard refuses to set up a private network
 * that overlaps the machine's subnets, its gateways, its name servers or the masters' addresses. An overlap can also
 * arise later, for example when the machine is renumbered. Running instances then stay for as long as a master answers.
 * If no master answers, the private network is torn down until the overlap ends. Thread-safe.
 */
public final class NetworkGuard {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkGuard.class);

    /** Longer than a change of master takes. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    private static final Duration MAX_AGE = Duration.ofSeconds(5);

    private final Supplier<HostNetworks> machine;
    private final Supplier<Masters> masters;
    private final BooleanSupplier inTouch;
    private final Clock clock;
    private final Set<String> undone = new HashSet<>();
    private Map<CidrBlock, String> needed = Map.of();
    private OptionalLong readAt = OptionalLong.empty();
    private long inTouchAt;

    /**
     * Creates a guard.
     *
     * @param machine reads the machine's networks
     * @param inTouch whether a master acknowledges this node's heartbeats
     */
    public NetworkGuard(
            Supplier<HostNetworks> machine, Supplier<Masters> masters, BooleanSupplier inTouch, Clock clock) {
        this.machine = machine;
        this.masters = masters;
        this.inTouch = inTouch;
        this.clock = clock;
        this.inTouchAt = clock.nanos();
    }

    /** Looks at the machine now, and returns why a range cannot be set up on it; empty if it can. */
    public synchronized Optional<String> objection(String range) {
        readAt = OptionalLong.empty();
        return conflict(range);
    }

    private Optional<String> conflict(String range) {
        Optional<CidrBlock> block = CidrBlock.tryParse(range);
        return block.flatMap(wanted -> needed().entrySet().stream()
                .filter(each -> each.getKey().overlaps(wanted))
                .map(each -> "The range %s of its network overlaps %s. Use a network with another range."
                        .formatted(range, each.getValue()))
                .findFirst());
    }

    /** Returns what the machine needs, with a description of each. */
    private Map<CidrBlock, String> needed() {
        if (readAt.isEmpty() || clock.since(readAt.getAsLong()).compareTo(MAX_AGE) > 0) {
            HostNetworks own = machine.get();
            Map<CidrBlock, String> found = new LinkedHashMap<>();
            own.subnets().forEach(subnet -> found.put(subnet, "this worker's own subnet " + subnet.network()));
            own.servers()
                    .forEach(server -> found.putIfAbsent(
                            server, "this worker's gateway or name server " + HostLiterals.text(server.address())));
            masterAddresses()
                    .forEach(master -> found.putIfAbsent(
                            master, "the address of a master, " + HostLiterals.text(master.address())));
            needed = found;
            readAt = OptionalLong.of(clock.nanos());
        }
        return needed;
    }

    private Stream<CidrBlock> masterAddresses() {
        return masters.get().getMastersList().stream()
                .flatMap(master -> master.getAddressesList().stream())
                .flatMap(address -> CidrBlock.tryParse(address.replaceFirst(":[0-9]+$", "")).stream());
    }

    /** Returns whether a range has cut this worker off and still overlaps what it needs. */
    public synchronized boolean isUndone(String range) {
        if (inTouch.getAsBoolean()) {
            inTouchAt = clock.nanos();
        }
        if (!undone.contains(range) && clock.since(inTouchAt).compareTo(SILENCE) < 0) {
            return false;
        }
        Optional<String> conflict = conflict(range);
        if (conflict.isEmpty()) {
            undone.remove(range);
        } else if (undone.add(range)) {
            LOG.warn("No master answers, so a network is undone and its instances are stopped. {}", conflict.get());
        }
        return conflict.isPresent();
    }

    /** Returns this worker's parts of private networks. One that overlaps gets no routes and forwards no address. */
    synchronized List<SegmentItem> segments(DesiredState desired) {
        return desired.withPrefix("segment/").items().values().stream()
                .map(Item::getSegment)
                .map(segment -> conflict(segment.getRange()).isPresent()
                        ? segment.toBuilder().clearPeers().clearServices().build()
                        : segment)
                .toList();
    }
}
