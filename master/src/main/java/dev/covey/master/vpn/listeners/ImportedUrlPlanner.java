package dev.covey.master.vpn.listeners;

import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.json.EnumNames;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.SiteAddress;
import dev.covey.model.vpn.InboundListener;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.PanelSpec;
import dev.covey.model.vpn.PanelUrl;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.LinkRelayItem;
import dev.covey.wire.v1.PanelItem;
import dev.covey.wire.v1.PanelUrlItem.Listener;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which of a node's listeners serves each URL of the imported panels. */
public record ImportedUrlPlanner(Resources resources, Resource<NodeSpec, NodeStatus> node) {
    /** The prefixes of the rows that a plan depends on. */
    public static final List<String> INPUTS = Stream.of(
                    VpnKinds.PANEL, CoreKinds.CLUSTER, CoreKinds.NODE, VpnKinds.INBOUND, ElasticKinds.LOAD_BALANCER)
            .map(Key::specPrefix)
            .toList();

    /** The kinds whose listeners can answer imported subscription URLs or forward requests for them. */
    private static final List<Type<?, ?>> LISTENERS =
            List.of(CoreKinds.NODE, CoreKinds.OWN_CLUSTER, VpnKinds.INBOUND, ElasticKinds.LOAD_BALANCER);

    private static final Logger LOG = LoggerFactory.getLogger(ImportedUrlPlanner.class);

    /** Returns what the node needs to answer. It holds no signing secret, because only masters verify tokens. */
    public List<PanelItem> items(SecretUnsealer unsealer) {
        return panels().map(panel -> item(panel, unsealer)).toList();
    }

    /** Returns the ports at which apps reach the node's imported subscription URLs. */
    public List<Integer> publicPorts() {
        return urls().filter(url -> !url.isLoopback() && listener(url) != Listener.NONE)
                .map(PanelUrl::port)
                .distinct()
                .toList();
    }

    /** Returns the imported subscription URLs that the inbound or the sites on a node's port must forward, if any. */
    public static Optional<LinkRelayItem> relay(Resources resources, String node, int port) {
        return resources
                .get(CoreKinds.NODE, node)
                .flatMap(found -> new ImportedUrlPlanner(resources, found).relay(port));
    }

    private Optional<LinkRelayItem> relay(int port) {
        return Optional.of(urls().filter(url -> url.port() == port && listener(url) == Listener.RELAYED)
                        .map(PanelUrl::host)
                        .distinct()
                        .sorted()
                        .toList())
                .filter(hosts -> !hosts.isEmpty())
                .map(hosts -> LinkRelayItem.newBuilder()
                        .addAllHosts(hosts)
                        .setPort(NodePorts.importedUrls(node.spec().ports()))
                        .build());
    }

    private Stream<Resource<PanelSpec, NoStatus>> panels() {
        return resources.list(VpnKinds.PANEL).stream()
                .filter(panel -> panel.spec().answeredBy(node))
                .sorted(Comparator.comparing(panel -> panel.meta().createdAt()));
    }

    private Stream<PanelUrl> urls() {
        return panels().map(Resource::spec).filter(PanelSpec::enabled).flatMap(panel -> panel.addresses().stream());
    }

    private PanelItem item(Resource<PanelSpec, NoStatus> panel, SecretUnsealer unsealer) {
        PanelSpec spec = panel.spec();
        PanelItem.Builder item = PanelItem.newBuilder().setId(panel.id()).setSoftware(EnumNames.of(spec.software()));
        for (String text : spec.enabled() ? spec.urls() : List.<String>of()) {
            PanelUrl url = PanelUrl.parse(text);
            Listener listener = listener(url);
            item.addUrlsBuilder()
                    .setUrl(text)
                    .setListener(listener)
                    .setPort(
                            listener == Listener.RELAYED
                                    ? NodePorts.importedUrls(node.spec().ports())
                                    : url.port());
        }
        try {
            spec.certificate()
                    .ifPresent(held -> item.setKey(unsealer.open(panel.key().specRow(), held.key()))
                            .setChain(held.chain()));
        } catch (ProblemException e) {
            LOG.error(
                    "the certificate of panel {} is left out: {}",
                    panel.id(),
                    e.problem().message());
        }
        return item.build();
    }

    private Listener listener(PanelUrl url) {
        List<ClaimUse> uses = ClaimRegistry.ofKinds(resources, LISTENERS)
                .onPort(node.id(), url.port())
                .map(Claim::use)
                .filter(use -> use != ClaimUse.MASQUERADE)
                .toList();
        if (uses.isEmpty() || hasOnlyDisabledInbounds(url.port())) {
            // The oldest panel decides whether a port speaks TLS.
            return urls().filter(other -> other.port() == url.port())
                                    .findFirst()
                                    .orElse(url)
                                    .tls()
                            == url.tls()
                    ? Listener.OWN
                    : Listener.NONE;
        }
        if (!url.tls()) {
            return Listener.NONE;
        }
        if (uses.contains(ClaimUse.CONSOLE)) {
            return Listener.HTTPS;
        }
        if (uses.equals(List.of(ClaimUse.SUBSCRIPTIONS))) {
            return Listener.SUBSCRIPTIONS;
        }
        return canRelay(url) ? Listener.RELAYED : Listener.NONE;
    }

    /** Connections are told apart by their TLS server name, so nothing else on the port may have the URL's. */
    private boolean canRelay(PanelUrl url) {
        List<List<String>> names =
                inboundsOn(url.port(), true).map(InboundSettings::acceptedNames).toList();
        boolean sites = hasSites(url.port());
        return (sites || !names.isEmpty())
                && !HostLiterals.isAddress(url.host())
                && names.stream().noneMatch(each -> each.isEmpty() || each.contains(url.host()))
                && !(sites
                        && resources.list(ElasticKinds.DOMAIN).stream()
                                .anyMatch(domain ->
                                        SiteAddress.parse(domain.name()).covers(url.host())));
    }

    private boolean hasOnlyDisabledInbounds(int port) {
        return inboundsOn(port, false).findAny().isPresent()
                && inboundsOn(port, true).findAny().isEmpty()
                && !hasSites(port);
    }

    private Stream<InboundSettings> inboundsOn(int port, boolean enabled) {
        return resources.list(VpnKinds.INBOUND).stream()
                .filter(inbound -> inbound.spec().settings().enabled() == enabled)
                .flatMap(inbound -> InboundListener.of(inbound.id(), inbound.spec()).stream())
                .map(listener -> listener.spec().settings())
                .filter(each -> each.node().equals(node.id())
                        && each.port() == port
                        && each.stack().usesTcpPort());
    }

    private boolean hasSites(int port) {
        return port == SharedPorts.TLS
                && resources.list(ElasticKinds.LOAD_BALANCER).stream()
                        .map(Resource::spec)
                        .anyMatch(balancer -> balancer.node().equals(node.id())
                                && balancer.site().ports().tls());
    }
}
