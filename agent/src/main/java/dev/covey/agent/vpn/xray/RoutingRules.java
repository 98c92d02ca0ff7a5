package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.LocalSite;
import dev.covey.agent.vpn.driver.PortLayout;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.egress.ChainPosition;
import dev.covey.agent.vpn.egress.EgressFilter;
import dev.covey.agent.vpn.egress.EgressPolicy;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.SpecialNetworks;
import dev.covey.model.vpn.TrafficBlocklist;
import dev.covey.wire.v1.ExitItem;
import dev.covey.wire.v1.NextHopItem;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the core's routing rules, in order. The first rule that matches a connection applies. */
final class RoutingRules {
    private final List<Map<String, Object>> rules = new ArrayList<>();

    private final Map<String, CoreOutbound> outbounds = new TreeMap<>();

    /**
     * The listeners of one inbound.
     *
     * @param tags each that it has, had or is about to get
     */
    record Source(InboundConfig inbound, List<String> tags) {
        boolean uses(CoreExits.Routed exit) {
            return inbound.egress().isExit() && exit.item().getListenersList().contains(inbound.id());
        }
    }

    RoutingRules(Collection<MasqueradeRelay> relays, List<Source> sources, EgressFilter filter, CoreExits exits) {
        List<InboundConfig> inbounds = sources.stream().map(Source::inbound).toList();
        PortLayout.of(inbounds).forEach(this::splitByName);
        relays.forEach(relay -> relay(relay, inbounds));
        add(Map.of("user", List.of("0")), BaseConfig.PROBE);
        for (Source source : sources) {
            blockVacantAccounts(source);
            block(source, source.inbound().egress().blocked());
        }
        add(Map.of("domain", exactly(Stream.of(VpnDriver.PROBE_HOST))), BaseConfig.PROBE);
        exits.outbounds().forEach(via -> use(via.outbound()));
        List<CoreExits.Routed> routed = exits.routed();
        sources.stream()
                .filter(source -> routed.stream().anyMatch(source::uses))
                .forEach(source -> keepFromExits(source, filter));
        routed.forEach(exit -> toExit(exit, sources));
        sources.forEach(source -> leave(source, filter));
        add(Map.of("network", "tcp,udp"), BaseConfig.BLOCK);
    }

    /** Returns all rules. The last one matches everything. */
    List<Map<String, Object>> rules() {
        return rules;
    }

    /** Returns the outbounds that the rules need besides those of {@link BaseConfig}, by tag. */
    Map<String, CoreOutbound> outbounds() {
        return outbounds;
    }

    private void splitByName(PortLayout layout) {
        if (!layout.splits()) {
            return;
        }
        List<String> tag = List.of(PortFronts.splitterTag(layout.port()));
        // While a group's listener is missing, its connections come back to the splitter, and would do so forever.
        add(
                Map.of(
                        "inboundTag",
                        tag,
                        "localIP",
                        layout.groups().stream().map(PortLayout.Group::address).toList()),
                BaseConfig.BLOCK);
        for (PortLayout.Group group : layout.groups()) {
            add(
                    Map.of("inboundTag", tag, "domain", exactly(group.names().stream())),
                    use(PortFronts.toGroup(layout.port(), group)));
        }
        toImportedUrls(tag, layout.groups().getFirst().members().getFirst());
        add(
                Map.of("inboundTag", tag),
                use(PortFronts.toGroup(layout.port(), layout.groups().getFirst())));
    }

    private void toImportedUrls(List<String> tag, InboundConfig inbound) {
        inbound.importedUrls()
                .ifPresent(links -> add(
                        Map.of(
                                "inboundTag",
                                tag,
                                "protocol",
                                List.of("tls"),
                                "domain",
                                links.getHostsList().stream()
                                        .map(host -> "regexp:" + HostLiterals.hostPattern(host))
                                        .toList()),
                        use(new CoreOutbound(
                                "freedom",
                                Map.of("redirect", LocalSite.HOST + ":" + links.getPort(), "proxyProtocol", 2),
                                Map.of()))));
    }

    private static List<String> exactly(Stream<String> names) {
        return names.map(name -> "full:" + name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    private void blockVacantAccounts(Source source) {
        if (source.inbound().stack().keyBytes() > 0) {
            add(Map.of("inboundTag", source.tags(), "user", List.of(VacantAccounts.PATTERN)), BaseConfig.BLOCK);
        }
    }

    private void relay(MasqueradeRelay relay, List<InboundConfig> inbounds) {
        List<String> tag = List.of(relay.tag());
        List<String> tls = List.of("tls");
        String host = relay.site().host().toLowerCase(Locale.ROOT);
        // For a worker without the kernel's filter, which also sees where a name leads.
        add(Map.of("inboundTag", tag, "ip", texts(SpecialNetworks.METADATA)), BaseConfig.BLOCK);
        Stream<String> names = inbounds.stream()
                .filter(inbound -> inbound.site().equals(Optional.of(relay.site())))
                .flatMap(inbound -> inbound.serverNames().stream());
        add(
                Map.of("inboundTag", tag, "protocol", tls, "domain", exactly(Stream.concat(Stream.of(host), names))),
                BaseConfig.DIRECT);
        inbounds.stream()
                .filter(inbound -> inbound.site().equals(Optional.of(relay.site())))
                .forEach(inbound -> toImportedUrls(tag, inbound));
        if (HostLiterals.isAddress(host)) {
            add(Map.of("inboundTag", tag, "domain", List.of("regexp:.")), BaseConfig.BLOCK);
            add(Map.of("inboundTag", tag), BaseConfig.DIRECT);
            return;
        }

        add(Map.of("inboundTag", tag, "protocol", tls), BaseConfig.BLOCK);
        // The client sent no name in time. A core of 0.1.0, which may still run, waits only 200 ms for it.
        add(Map.of("inboundTag", tag), BaseConfig.HANDSHAKE_ONLY);
    }

    private void block(Source source, TrafficBlocklist blocked) {
        blockPorts(source, "tcp", blocked.tcpPorts());
        if (blocked.torrents()) {
            addFor(source, Map.of("protocol", List.of("bittorrent")), BaseConfig.BLOCK);
            // Announcements and scrapes of HTTP trackers (BEP 3, BEP 48).
            addFor(source, Map.of("attrs", Map.of(":path", "[?&]info_hash=")), BaseConfig.BLOCK);
        }
        if (!blocked.domains().isEmpty()) {
            List<String> patterns = blocked.domains().stream()
                    .map(domain -> "domain:" + domain.toLowerCase(Locale.ROOT))
                    .flatMap(pattern -> Stream.of(pattern, pattern + "."))
                    .toList();
            addFor(source, Map.of("domain", patterns), BaseConfig.BLOCK);
        }
    }

    private void blockPorts(Source source, String network, List<String> ports) {
        if (!ports.isEmpty()) {
            addFor(source, Map.of("network", network, "port", String.join(",", ports)), BaseConfig.BLOCK);
        }
    }

    /** Adds the rules for the traffic that no exit takes. */
    private void leave(Source source, EgressFilter filter) {
        EgressPolicy policy = source.inbound().egress();
        if (!policy.isExit()) {
            policy.chain().flatMap(ChainPosition::next).ifPresent(hop -> forward(source, hop));
        } else if (filter.isActive()) {
            classifyForKernel(source, filter);
        } else {
            filterInCore(source, filter);
        }
    }

    /** Private networks and nodes stay under the worker's own filter. Another worker's traffic could go in a circle. */
    private void keepFromExits(Source source, EgressFilter filter) {
        EgressPolicy policy = source.inbound().egress();
        blockPorts(source, "udp", policy.blocked().ports());
        leaveIf(source, filter, "ip", CoreExits.closedNetworks(filter.nodes().keySet()));
        if (!policy.peers().credentials().isEmpty()) {
            leaveIf(source, filter, "user", texts(policy.peers().credentials().keySet()));
        }
    }

    private void leaveIf(Source source, EgressFilter filter, String field, List<String> values) {
        int first = rules.size();
        leave(source, filter);
        rules.subList(first, rules.size()).forEach(rule -> rule.putIfAbsent(field, values));
    }

    /** All listeners share the rules of an exit, because its list may be large. */
    private void toExit(CoreExits.Routed exit, List<Source> sources) {
        ExitItem item = exit.item();
        List<String> tags = sources.stream()
                .filter(source -> source.uses(exit))
                .flatMap(source -> source.tags().stream())
                .toList();
        if (tags.isEmpty()) {
            return;
        }
        String outbound = exit.via().map(via -> use(via.outbound())).orElse(BaseConfig.BLOCK);
        String network = item.getDirectWhenDown()
                        && exit.via().filter(ExitOutbound::supportsUdp).isEmpty()
                ? "tcp"
                : "tcp,udp";
        if (item.getAllTraffic()) {
            add(Map.of("inboundTag", tags, "network", network), outbound);
        }
        if (!item.getDomains().isEmpty()) {
            List<String> domains = Stream.of(item.getDomains().split(" "))
                    .map("domain:"::concat)
                    .toList();
            add(Map.of("inboundTag", tags, "network", network, "domain", domains), outbound);
        }
        if (!item.getNetworks().isEmpty()) {
            add(
                    Map.of(
                            "inboundTag",
                            tags,
                            "network",
                            network,
                            "ip",
                            List.of(item.getNetworks().split(" "))),
                    outbound);
        }
    }

    private void forward(Source source, NextHopItem hop) {
        int idle = source.inbound().egress().idleTimeoutSeconds();
        String next = use(CoreOutbound.toHop(hop, idle));
        // The next listener would unpack a stream to this name, whose destinations these rules have not seen.
        addFor(source, Map.of("domain", List.of("full:v1.mux.cool")), BaseConfig.BLOCK);
        addFor(source, Map.of(), next);
    }

    private void classifyForKernel(Source source, EgressFilter filter) {
        EgressPolicy policy = source.inbound().egress();
        int idle = policy.idleTimeoutSeconds();
        if (policy.allowed().isEmpty()) {
            addFor(source, Map.of("network", "tcp", "ip", texts(SpecialNetworks.ALL)), BaseConfig.BLOCK);
            addFor(source, Map.of("network", "tcp"), use(CoreOutbound.internetTcp(idle)));
        }
        addFor(
                source,
                Map.of(),
                use(CoreOutbound.classified(filter.classOf(source.inbound().id()), idle)));
    }

    /** Follows the order of the kernel filter, for destinations that are given by address. */
    private void filterInCore(Source source, EgressFilter filter) {
        EgressPolicy policy = source.inbound().egress();
        String open = use(CoreOutbound.publicOnly(policy.idleTimeoutSeconds()));
        blockPorts(source, "udp", policy.blocked().ports());
        addByAddress(source, SpecialNetworks.METADATA, BaseConfig.BLOCK);
        addByAddress(
                source,
                policy.allowed().stream().filter(CidrBlock::isSingleAddress).toList(),
                open);
        Map<InetAddress, Set<Integer>> nodes = filter.nodes();
        nodes.forEach((address, ports) -> {
            if (!ports.isEmpty() && SpecialNetworks.ALL.stream().noneMatch(each -> each.contains(address))) {
                List<String> ip = List.of(address.getHostAddress());
                addFor(source, Map.of("ip", ip, "network", "tcp", "port", String.join(",", texts(ports))), open);
            }
        });
        addByAddress(
                source, nodes.keySet().stream().map(InetAddress::getHostAddress).toList(), BaseConfig.BLOCK);
        addByAddress(source, policy.allowed(), open);
        addByAddress(source, SpecialNetworks.ALL, BaseConfig.BLOCK);
        addFor(source, Map.of(), open);
    }

    private void addByAddress(Source source, List<?> networks, String outbound) {
        if (!networks.isEmpty()) {
            addFor(source, Map.of("ip", texts(networks)), outbound);
        }
    }

    private String use(CoreOutbound outbound) {
        outbounds.put(outbound.tag(), outbound);
        return outbound.tag();
    }

    private void addFor(Source source, Map<String, Object> match, String outbound) {
        add(match, outbound);
        rules.getLast().put("inboundTag", source.tags());
    }

    private void add(Map<String, Object> match, String outbound) {
        Map<String, Object> rule = new TreeMap<>(match);
        rule.put("outboundTag", outbound);
        rules.add(rule);
    }

    private static List<String> texts(Collection<?> values) {
        return values.stream().map(Object::toString).toList();
    }
}
