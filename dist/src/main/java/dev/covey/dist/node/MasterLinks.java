package dev.covey.dist.node;

import dev.covey.dist.contact.ChosenAddresses;
import dev.covey.model.NodePorts;
import dev.covey.model.NodeLink;
import dev.covey.dist.directory.NodeFile;
import dev.covey.model.HostPort;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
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
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens this node's connections to masters. One that has several links is dialled through a {@link
 * MultipathClient}, by the agent and by the masters' group alike, so that a link that dies ends no
 * session and costs no election; one with a single link is dialled as it is. Safe for use by many
 * threads.
 */
final class MasterLinks implements MasterDialer, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MasterLinks.class);
    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final int LARGEST_LIST = 1 << 20;

    /**
     * The probe interval and failover timeout of links.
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
    private final Map<String, MultipathClient> carriers = new ConcurrentHashMap<>();
    private final LinkAddressSelector selector;
    private volatile List<Master> listed = List.of();
    private volatile Pace pace = Pace.WORKER;

    /** Watches the list of masters on disk until the node stops. */
    MasterLinks(NodeContext context) {
        this.context = context;
        this.dialer = new GrpcDialer(() -> tls(ExpectedPeer.namedByHost()), context.tasks());
        this.selector =
                new LinkAddressSelector(
                        new ChosenAddresses(context.directory()),
                        node -> tls(ExpectedPeer.node(node)),
                        context.tasks(),
                        context.clock()::nanos);
        this.process = context.ids().id();
        refreshMasters();
        context.tasks().every(LOOK, this::refreshMasters);
        beat();
    }

    private void beat() {
        carriers.values().forEach(MultipathClient::sendHeartbeats);
        context.tasks().after(pace.beat(), this::beat);
    }

    private void refreshMasters() {
        boolean votes = context.directory().node().filter(NodeFile::mayVote).isPresent();
        pace = votes ? Pace.MASTER : Pace.WORKER;
        listed = masters().toList();
        List<Master> several =
                listed.stream().filter(m -> MastersList.addresses(m).size() > 1).toList();
        several.forEach(this::follow);
        List<String> ids = several.stream().map(Master::getId).toList();
        carriers.keySet().stream().filter(id -> !ids.contains(id)).toList().forEach(this::drop);
    }

    private Stream<Master> masters() {
        return SecretFile.readText(context.directory().masters(), LARGEST_LIST).stream()
                .flatMap(text -> MastersList.parse(text).getMastersList().stream())
                .filter(master -> !master.getId().equals(context.node().nodeId()));
    }

    private void follow(Master master) {
        String id = master.getId();
        MultipathClient client = carriers.computeIfAbsent(id, this::carrier);
        client.setAddresses(
                MastersList.addresses(master).stream().map(address -> route(id, address)).toList());
    }

    private MultipathClient carrier(String master) {
        return new MultipathClient(
                master,
                new MultipathClient.Dependencies(
                        dialer,
                        context.tasks(),
                        context.clock()::nanos,
                        process,
                        () -> pace.silence()));
    }

    private void drop(String master) {

        Optional.ofNullable(carriers.remove(master)).ifPresent(MultipathClient::close);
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
    HostPort to(String master, ForwardedService service, HostPort own) {
        return proxy(master, service).orElseGet(() -> route(master, own));
    }

    /** Returns where to dial a port of a listed master that advertises it at this address. */
    HostPort route(String master, HostPort advertised) {
        for (Master each : listed) {
            List<HostPort> agents = MastersList.addresses(each);
            if (each.getId().equals(master) && !agents.isEmpty()) {
                NodeLink link = MastersList.link(each, advertised.host());
                return new HostPort(
                        selector.host(master, link, agents.getFirst().port()), advertised.port());
            }
        }
        return advertised;
    }

    /** Returns the address of another member's link that this member should dial. */
    String host(String member, NodeLink link, NodePorts ports) {
        return selector.host(member, link, ports.raft());
    }

    /** Returns the local port that forwards to a service of a master with several links. */
    Optional<HostPort> proxy(String master, ForwardedService service) {
        return Optional.ofNullable(carriers.get(master)).flatMap(client -> at(client, service));
    }

    @Override
    public MasterStream dial(String master, HostPort address, MasterStreamListener listener) {
        return dialer.dial(master, to(master, ForwardedService.AGENTS, address), listener);
    }

    /** Creates a context for one connection; the peer must be the node that was dialled. */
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

    /** Returns the health of the monitored links. */
    List<LinkReport> sights() {
        return carriers.entrySet().stream()
                .flatMap(
                        each ->
                                each.getValue().linkHealth().stream()
                                        .map(health -> sight(each.getKey(), health)))
                .toList();
    }

    /** Reports name a link by its advertised address, whichever one this node uses. */
    private String advertised(String master, String host) {
        return listed.stream()
                .filter(each -> each.getId().equals(master))
                .map(each -> MastersList.link(each, host).address())
                .findFirst()
                .orElse(host);
    }

    private LinkReport sight(String master, LinkHealth health) {
        return LinkReport.newBuilder()
                .setMaster(master)
                .setAddress(advertised(master, health.address().host()))
                .setAnswers(health.healthy())
                .setCarries(health.active())
                .setRoundTripMicros(health.roundTrip().toNanos() / 1_000)
                .setLate(health.late())
                .build();
    }

    @Override
    public void close() {
        List.copyOf(carriers.keySet()).forEach(this::drop);
        dialer.close();
    }
}
