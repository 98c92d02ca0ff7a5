package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.egress.EgressFilter;
import dev.covey.agent.vpn.egress.SpecialNetworks;
import dev.covey.agent.vpn.egress.TrafficClasses;
import dev.covey.model.CidrBlock;
import dev.covey.model.HostLiterals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Builds the core's routing rules, in order. The first rule that matches a connection applies. */
final class RoutingRules {
    private final List<Map<String, Object>> rules = new ArrayList<>();

    private RoutingRules() {}

    /**
     * Returns all rules. The last one matches everything.
     *
     * @param inbounds by each tag that they have or are about to get
     */
    static List<Map<String, Object>> of(
            Collection<MasqueradeRelay> relays, Map<String, InboundConfig> inbounds, EgressFilter filter) {
        RoutingRules all = new RoutingRules();
        relays.forEach(all::relay);
        all.add(Map.of("user", List.of("0")), BaseConfig.PROBE);
        // Only inbounds that sniff their traffic can match this rule.
        all.addForUsers(Map.of("protocol", List.of("bittorrent")), BaseConfig.BLOCK);
        if (filter.isActive()) {
            all.classifyForKernel(inbounds, filter);
        } else {
            all.filterInCore(inbounds, filter);
        }
        return all.rules;
    }

    private void relay(MasqueradeRelay relay) {
        List<String> tag = List.of(relay.tag());
        List<String> tls = List.of("tls");
        String host = relay.site().host().toLowerCase(Locale.ROOT);
        if (HostLiterals.isAddress(host)) {
            add(Map.of("inboundTag", tag, "domain", List.of("regexp:.")), BaseConfig.BLOCK);
            add(Map.of("inboundTag", tag), BaseConfig.DIRECT);
            return;
        }
        add(Map.of("inboundTag", tag, "protocol", tls, "domain", List.of("full:" + host)), BaseConfig.DIRECT);
        add(Map.of("inboundTag", tag, "protocol", tls), BaseConfig.BLOCK);
        // The core waits only 200 ms for the name, which a user on a lossy link can exceed.
        add(Map.of("inboundTag", tag), BaseConfig.outbound(TrafficClasses.HANDSHAKE_ONLY));
    }

    private void classifyForKernel(Map<String, InboundConfig> inbounds, EgressFilter filter) {
        inbounds.forEach((tag, inbound) -> {
            if (!inbound.egress().allowed().isEmpty()) {
                addForUsers(Map.of("inboundTag", List.of(tag)), BaseConfig.outbound(filter.classOf(inbound.id())));
            }
        });
        addForUsers(Map.of("network", "tcp", "ip", texts(SpecialNetworks.ALL)), BaseConfig.BLOCK);
        addForUsers(Map.of("network", "tcp"), BaseConfig.INTERNET_TCP);
        addForUsers(Map.of("network", "tcp,udp"), BaseConfig.outbound(TrafficClasses.INTERNET));
    }

    /** Follows the order of the kernel filter, for destinations that are given by address. */
    private void filterInCore(Map<String, InboundConfig> inbounds, EgressFilter filter) {
        addForUsers(Map.of("ip", texts(SpecialNetworks.METADATA)), BaseConfig.BLOCK);
        inbounds.forEach((tag, inbound) -> allow(
                tag,
                inbound.egress().allowed().stream()
                        .filter(CidrBlock::isSingleAddress)
                        .toList()));
        filter.nodes().forEach((address, ports) -> {
            List<String> ip = List.of(address.getHostAddress());
            if (!ports.isEmpty() && SpecialNetworks.ALL.stream().noneMatch(each -> each.contains(address))) {
                addForUsers(
                        Map.of("ip", ip, "network", "tcp", "port", String.join(",", texts(ports))),
                        BaseConfig.PUBLIC_ONLY);
            }
            addForUsers(Map.of("ip", ip), BaseConfig.BLOCK);
        });
        inbounds.forEach((tag, inbound) -> allow(tag, inbound.egress().allowed()));
        addForUsers(Map.of("ip", texts(SpecialNetworks.ALL)), BaseConfig.BLOCK);
        addForUsers(Map.of("network", "tcp,udp"), BaseConfig.PUBLIC_ONLY);
    }

    private void allow(String tag, List<CidrBlock> networks) {
        if (!networks.isEmpty()) {
            addForUsers(Map.of("inboundTag", List.of(tag), "ip", texts(networks)), BaseConfig.PUBLIC_ONLY);
        }
    }

    /** The core reports these connections, so that the driver can cut them later. */
    private void addForUsers(Map<String, Object> match, String outbound) {
        add(match, outbound);
        rules.getLast().put("webhook", Map.of("url", CoreHome.EVENTS_IN_CORE));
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
