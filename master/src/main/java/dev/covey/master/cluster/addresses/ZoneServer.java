package dev.covey.master.cluster.addresses;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.net.DnsZone;
import dev.covey.runtime.resource.ResourceCache;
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
 * Serves the cluster's DNS zone. Each network link has its own listener, so that replies come from the queried address.
 * {@link #reconcile} is for one thread.
 */
public final class ZoneServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ZoneServer.class);

    private final Store store;
    private final ResourceCache cache = new ResourceCache();
    private final String self;
    private final TaskRunner threads;
    private final Clock clock;
    private final List<DnsListener> listeners = new ArrayList<>();
    private final List<ServiceNames> products;
    private Optional<Binding> served = Optional.empty();
    private String lastError = "";

    /** A zone and the addresses it is served on. */
    private record Binding(DnsZone zone, Set<String> addresses) {}

    /** Creates the DNS server of the node {@code self}. */
    public ZoneServer(Store store, String self, TaskRunner threads, Clock clock, List<ServiceNames> products) {
        this.store = store;
        this.self = self;
        this.threads = threads;
        this.clock = clock;
        this.products = products;
    }

    /** Starts, stops or rebinds the listeners to match the current settings. */
    public synchronized void reconcile() {
        Optional<Binding> wanted = wanted();
        if (wanted.equals(served)) {
            return;
        }
        close();
        try {
            if (wanted.isPresent()) {
                open(wanted.get());
            }
            served = wanted;
            lastError = "";
        } catch (IOException e) {
            close();
            String now = String.valueOf(e.getMessage());
            if (!now.equals(lastError)) {
                LOG.error("cannot serve DNS on {}: {}", wanted, now);
            }
            lastError = now;
        }
    }

    private void open(Binding binding) throws IOException {
        for (String address : binding.addresses()) {
            InetSocketAddress at = new InetSocketAddress(
                    InetAddress.getByName(address), binding.zone().port());
            listeners.add(new DnsListener(at, this::answer, threads, clock));
        }
    }

    private Optional<Binding> wanted() {
        Resources resources = new Resources(store.view(), cache);
        Set<String> addresses = resources.get(CoreKinds.NODE, self).stream()
                .flatMap(node -> node.spec().links().stream().map(NodeLink::interfaceAddress))
                .collect(Collectors.toSet());
        return zone(resources).map(zone -> new Binding(zone, addresses));
    }

    private static Optional<DnsZone> zone(Resources resources) {
        return resources.list(CoreKinds.OWN_CLUSTER).stream()
                .flatMap(cluster -> cluster.spec().stableAddress().dnsZone().stream())
                .findFirst();
    }

    private Optional<byte[]> answer(byte[] packet, int most) {
        Resources resources = new Resources(store.view(), cache);
        Optional<String> active = store.leadership().leadershipState().leader();
        return zone(resources)
                .flatMap(zone -> new AuthoritativeResponder(
                                zone.name(),
                                new ZoneRecords(resources, active, products),
                                resources.view().revision())
                        .answer(packet, most));
    }

    /** Throws if another process uses the port on this machine. */
    public synchronized void check(int port) {
        if (served.filter(binding -> binding.zone().port() == port).isPresent()) {
            return;
        }
        List<NodeLink> links = new Resources(store.view(), cache)
                .require(CoreKinds.NODE, self)
                .spec()
                .links();
        for (NodeLink link : links) {
            try {
                InetAddress address = InetAddress.getByName(link.interfaceAddress());
                DnsListener.tryOut(new InetSocketAddress(address, port));
            } catch (IOException e) {
                throw new ProblemException(new Problem.Conflict(
                        "port_in_use",
                        "Cannot open port %d of %s for DNS: %s. Start the master with another one (--dns-port)."
                                .formatted(port, link.interfaceAddress(), e.getMessage())));
            }
        }
    }

    @Override
    public synchronized void close() {
        listeners.forEach(DnsListener::close);
        listeners.clear();
        served = Optional.empty();
    }
}
