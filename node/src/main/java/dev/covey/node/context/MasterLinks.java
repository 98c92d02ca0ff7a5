package dev.covey.node.context;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostPort;
import dev.covey.node.contact.ChosenAddresses;
import dev.covey.node.contact.PendingAddresses;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.MastersList;
import dev.covey.wire.client.GrpcDialer;
import dev.covey.wire.client.MasterDialer;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.client.MasterStreamListener;
import dev.covey.wire.link.ForwardedService;
import dev.covey.wire.link.LinkHealth;
import dev.covey.wire.link.MultipathClient;
import dev.covey.wire.v1.LinkReport;
import dev.covey.wire.v1.Master;
import dev.covey.wire.v1.Masters;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens this node's connections to masters. If a master has several network links, both the agent and the database
 * connect to it through a {@link MultipathClient}. The failure of one network link then ends no session and causes no
 * election. If a master has a single network link, they connect to it directly. Thread-safe.
 */
public final class MasterLinks implements MasterDialer, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MasterLinks.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final int POLLS_BETWEEN_READS = 60;
    private static final int LARGEST_LIST = 1 << 20;

    /**
     * The probe interval and failover timeout of network links.
     *
     * @param silence the timeout; on masters at most half the minimum election timeout
     */
    private record Pace(Duration beat, Duration silence) {
        static final Pace MASTER = new Pace(Duration.ofMillis(50), Duration.ofMillis(150));
        static final Pace WORKER = new Pace(Duration.ofMillis(200), Duration.ofMillis(600));
    }

    private final NodeContext context;
    private final GrpcDialer dialer;
    private final String process;
    private final Map<String, MultipathClient> clients = new ConcurrentHashMap<>();
    private final LinkAddressSelector selector;
    private volatile List<Master> listed = List.of();
    private volatile Map<String, PendingAddresses.Change> pending = Map.of();
    private volatile Set<String> moved = Set.of();
    private volatile Optional<Supplier<Resources>> replica = Optional.empty();
    private volatile Pace pace = Pace.WORKER;
    private List<Long> stamps = List.of();
    private int unchangedPolls;

    /** Watches the list of masters on disk until the node stops. */
    public MasterLinks(NodeContext context) {
        this.context = context;
        this.dialer = new GrpcDialer(() -> tls(ExpectedPeer.namedByHost()), context.tasks());
        this.selector = new LinkAddressSelector(
                new ChosenAddresses(context.directory()),
                node -> tls(ExpectedPeer.node(node)),
                context.tasks(),
                context.clock()::nanos);
        this.process = context.ids().id();
        refreshMasters();
        context.tasks().every(POLL_INTERVAL, this::poll);
    }

    private void sendHeartbeats(String master, MultipathClient client) {
        if (client.equals(clients.get(master))) {
            client.sendHeartbeats();
            context.tasks().after(pace.beat(), () -> sendHeartbeats(master, client));
        }
    }

    /** Parses the files again only if one has changed, or in case that a change kept the time stamp. */
    private void poll() {
        List<Long> now = List.of(
                context.directory().nodeFile().toFile().lastModified(),
                context.directory().masters().toFile().lastModified(),
                context.directory().pendingAddresses().toFile().lastModified(),
                replica.map(resources -> resources.get().view().revision()).orElse(0L));
        unchangedPolls = now.equals(stamps) ? unchangedPolls + 1 : 0;
        stamps = now;
        if (unchangedPolls % POLLS_BETWEEN_READS <= 1 || !clients.isEmpty()) {
            refreshMasters();
        }
    }

    private void refreshMasters() {
        boolean votes = context.directory().node().filter(NodeFile::mayVote).isPresent();
        pace = votes ? Pace.MASTER : Pace.WORKER;
        pending = new PendingAddresses(context.directory()).all();
        readMasters();
        List<Master> several =
                listed.stream().filter(m -> MastersList.addresses(m).size() > 1).toList();
        several.forEach(this::follow);
        List<String> ids = several.stream().map(Master::getId).toList();
        clients.keySet().stream().filter(id -> !ids.contains(id)).toList().forEach(this::drop);
    }

    /** Lets a member find masters that have moved, through its copy of the database. */
    public void useReplica(Optional<Supplier<Resources>> resources) {
        replica = resources;
    }

    /** Returns a node's network links, with a change that is pending on this master applied. */
    public List<NodeLink> linksOf(String node, NodeSpec spec) {
        return Optional.ofNullable(pending.get(node))
                .map(PendingAddresses.Change::links)
                .orElse(spec.links());
    }

    private void readMasters() {
        Masters list = SecretFile.readText(context.directory().masters(), LARGEST_LIST)
                .map(MastersList::parse)
                .orElse(Masters.getDefaultInstance());
        Map<String, Master> replaced = new HashMap<>();
        list.getMastersList()
                .forEach(master -> newerLinks(master, list.getRevision())
                        .ifPresent(links -> replaced.put(master.getId(), withLinks(master, links))));
        moved = Set.copyOf(replaced.keySet());
        listed = list.getMastersList().stream()
                .filter(master -> !master.getId().equals(context.node().nodeId()))
                .map(master -> replaced.getOrDefault(master.getId(), master))
                .toList();
    }

    /** A node gets the list from a master, so the list cannot tell it that all masters moved. */
    private Optional<List<NodeLink>> newerLinks(Master master, long revision) {
        List<String> hosts =
                MastersList.addresses(master).stream().map(HostPort::host).toList();
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        Optional<List<NodeLink>> stored = replica.map(Supplier::get)
                .filter(resources -> resources.view().revision() > revision)
                .flatMap(resources -> resources.get(CoreKinds.NODE, master.getId()))
                .map(node -> node.spec().links())
                .filter(links -> links.stream().map(NodeLink::address).noneMatch(hosts::contains));
        return Optional.ofNullable(pending.get(master.getId()))
                .map(PendingAddresses.Change::links)
                .or(() -> stored);
    }

    private static Master withLinks(Master master, List<NodeLink> links) {
        int port = MastersList.addresses(master).getFirst().port();
        return master.toBuilder()
                .clearAddresses()
                .clearAlternatives()
                .addAllAddresses(links.stream()
                        .sorted(NodeLink.BEST_FIRST)
                        .map(link -> new HostPort(link.address(), port).toString())
                        .toList())
                .addAllAlternatives(MastersList.alternatives(links))
                .build();
    }

    private void follow(Master master) {
        String id = master.getId();
        boolean first = !clients.containsKey(id);
        MultipathClient client = clients.computeIfAbsent(id, this::newClient);
        client.setAddresses(MastersList.addresses(master).stream()
                .map(address -> route(id, address))
                .toList());
        if (first) {
            sendHeartbeats(id, client);
        }
    }

    private MultipathClient newClient(String master) {
        return new MultipathClient(
                master,
                new MultipathClient.Dependencies(
                        dialer, context.tasks(), context.clock()::nanos, process, () -> pace.silence()));
    }

    private void drop(String master) {

        Optional.ofNullable(clients.remove(master)).ifPresent(MultipathClient::close);
    }

    private static Optional<HostPort> at(MultipathClient client, ForwardedService service) {
        try {
            return Optional.of(client.localAddress(service));
        } catch (IOException e) {
            LOG.error("link failover is disabled: no loopback port is free", e);
            return Optional.empty();
        }
    }

    /** Returns the local proxy for a master's service, or else its direct address. */
    public HostPort to(String master, ForwardedService service, HostPort own) {
        return proxy(master, service).orElseGet(() -> route(master, own));
    }

    /** Returns where to connect to reach a port that a listed master advertises at this address. */
    public HostPort route(String master, HostPort advertised) {
        for (Master each : listed) {
            List<HostPort> agents = MastersList.addresses(each);
            if (each.getId().equals(master) && !agents.isEmpty()) {
                boolean outdated = moved.contains(master)
                        && agents.stream().noneMatch(at -> at.host().equals(advertised.host()));
                NodeLink link = MastersList.link(each, (outdated ? agents.getFirst() : advertised).host());
                return new HostPort(
                        selector.host(master, link, agents.getFirst().port()), advertised.port());
            }
        }
        return advertised;
    }

    /** Returns the address of another member's network link that this member should connect to. */
    public String host(String member, NodeLink link, NodePorts ports) {
        return selector.host(member, link, ports.raft());
    }

    /** Returns the local port that forwards to a service of a master with several network links. */
    public Optional<HostPort> proxy(String master, ForwardedService service) {
        return Optional.ofNullable(clients.get(master)).flatMap(client -> at(client, service));
    }

    @Override
    public MasterStream dial(String master, HostPort address, MasterStreamListener listener) {
        return dialer.dial(master, to(master, ForwardedService.AGENTS, address), listener);
    }

    /** Creates a context for one connection; the peer must be the intended node. */
    private SSLContext tls(ExpectedPeer peer) {
        return TlsContexts.context(
                new ReloadingKeyManager(context.store().member()),
                new MemberTrustManager(
                        context.store()::authorities,
                        _ -> MemberPolicy.allowed(),
                        peer,
                        TrustEvents.none(),
                        context.clock()));
    }

    /** Returns the health of the monitored network links. */
    public List<LinkReport> linkReports() {
        return clients.entrySet().stream()
                .flatMap(each -> each.getValue().linkHealth().stream().map(health -> linkReport(each.getKey(), health)))
                .toList();
    }

    /** Reports name a network link by its advertised address, whichever address this node uses. */
    private String advertised(String master, String host) {
        return listed.stream()
                .filter(each -> each.getId().equals(master))
                .map(each -> MastersList.link(each, host).address())
                .findFirst()
                .orElse(host);
    }

    private LinkReport linkReport(String master, LinkHealth health) {
        return LinkReport.newBuilder()
                .setMaster(master)
                .setAddress(advertised(master, health.address().host()))
                .setReachable(health.healthy())
                .setInUse(health.active())
                .setRoundTripMicros(health.roundTrip().toNanos() / 1_000)
                .setLate(health.late())
                .build();
    }

    @Override
    public void close() {
        List.copyOf(clients.keySet()).forEach(this::drop);
        dialer.close();
    }
}
