package dev.covey.master.dns;

import dev.covey.model.DnsZone;
import dev.covey.model.NodeLink;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the cluster's DNS zone, with one listener for each link so that replies come from the
 * queried address. {@link #look} is for one thread.
 */
public final class ZoneServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ZoneServer.class);

    private final Store store;
    private final String self;
    private final TaskRunner threads;
    private final Clock clock;
    private final List<ZoneDoor> doors = new ArrayList<>();
    private Optional<Place> served = Optional.empty();
    private String trouble = "";

    /** A zone and the addresses it is served on. */
    private record Place(DnsZone zone, Set<String> addresses) {}

    /** Creates the DNS server of the node {@code self}. */
    public ZoneServer(Store store, String self, TaskRunner threads, Clock clock) {
        this.store = store;
        this.self = self;
        this.threads = threads;
        this.clock = clock;
    }

    /** Starts, stops or rebinds the listeners to match the current settings. */
    public synchronized void look() {
        Optional<Place> wanted = wanted();
        if (wanted.equals(served)) {
            return;
        }
        close();
        try {
            if (wanted.isPresent()) {
                open(wanted.get());
            }
            served = wanted;
            trouble = "";
        } catch (IOException e) {
            close();
            String now = String.valueOf(e.getMessage());
            if (!now.equals(trouble)) {
                LOG.error("cannot serve DNS on {}: {}", wanted, now);
            }
            trouble = now;
        }
    }

    private void open(Place place) throws IOException {
        for (String address : place.addresses()) {
            InetSocketAddress at =
                    new InetSocketAddress(InetAddress.getByName(address), place.zone().port());
            doors.add(new ZoneDoor(at, this::answer, threads, clock));
        }
    }

    private Optional<Place> wanted() {
        Resources resources = new Resources(store.view());
        Set<String> addresses =
                resources.get(Type.NODE, self).stream()
                        .flatMap(node -> node.spec().links().stream().map(NodeLink::address))
                        .collect(Collectors.toSet());
        return zone(resources).map(zone -> new Place(zone, addresses));
    }

    private static Optional<DnsZone> zone(Resources resources) {
        return resources.list(Type.OWN_CLUSTER).stream()
                .flatMap(cluster -> cluster.spec().stableAddress().dnsZone().stream())
                .findFirst();
    }

    private Optional<byte[]> answer(byte[] packet, int most) {
        Resources resources = new Resources(store.view());
        Optional<String> active = store.leadership().leadershipState().leader();
        return zone(resources)
                .flatMap(
                        zone ->
                                new Answers(
                                                zone.name(),
                                                new ZoneRecords(resources, active),
                                                resources.view().revision())
                                        .answer(packet, most));
    }

    /** Throws if another process uses the port on this machine. */
    public synchronized void check(int port) {
        if (served.filter(place -> place.zone().port() == port).isPresent()) {
            return;
        }
        List<NodeLink> links = new Resources(store.view()).require(Type.NODE, self).spec().links();
        for (NodeLink link : links) {
            try {
                InetAddress address = InetAddress.getByName(link.address());
                ZoneDoor.tryOut(new InetSocketAddress(address, port));
            } catch (IOException e) {
                throw new ProblemException(
                        new Problem.Conflict(
                                "port_in_use",
                                "Expected port %d of %s to be free for DNS, but: %s. Choose another one with --dns-port."
                                        .formatted(port, link.address(), e.getMessage())));
            }
        }
    }

    @Override
    public synchronized void close() {
        doors.forEach(ZoneDoor::close);
        doors.clear();
        served = Optional.empty();
    }
}
