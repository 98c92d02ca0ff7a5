package dev.covey.agent.vpn.driver;

import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.ProtocolStack;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Arranges the inbounds that share a port (decision 64). The TLS server name selects a group of inbounds. The group's
 * first listener terminates TLS or Reality, and forwards connections of other protocols to the inner listeners.
 *
 * <p>An inner listener uses the same port number, at a loopback address that is derived from a hash. The core binds
 * with SO_REUSEPORT and the kernel prefers the more specific address, so no port has to be allocated or remembered.
 *
 * @param groups the first group also gets connections with an unknown or late server name
 */
public record PortLayout(int port, List<Group> groups) {

    /**
     * Inbounds that one handshake serves. The masters give them the same keys.
     *
     * @param address see {@link ListenerPlacement#address}
     */
    public record Group(String address, List<InboundConfig> members) {

        /** The server names that select it. */
        public List<String> names() {
            return members.getFirst().serverNames();
        }

        /** Returns the place of a VLESS listener without users, if no member can be the first listener. */
        public Optional<ListenerPlacement> front() {
            return members.size() == 1
                            || find(stack -> stack.overTcp(ProtocolStack.Protocol.VLESS))
                                    .isPresent()
                    ? Optional.empty()
                    : Optional.of(first());
        }

        private ListenerPlacement first() {
            Map<String, String> fallbacks = new HashMap<>(rest());
            find(stack -> stack.overTcp(ProtocolStack.Protocol.TROJAN)).ifPresent(trojan -> fallbacks.put("", trojan));
            members.stream()
                    .filter(each -> each.stack().transport().upgrades())
                    .forEach(each -> fallbacks.put(each.stack().path(), loopback(each.id())));
            return new ListenerPlacement(address, true, fallbacks);
        }

        private Map<String, String> rest() {
            return find(stack -> !stack.transport().upgrades()
                            && !stack.overTcp(ProtocolStack.Protocol.VLESS)
                            && !stack.overTcp(ProtocolStack.Protocol.TROJAN))
                    .map(last -> Map.of("", last))
                    .orElse(Map.of());
        }

        private Optional<String> find(Predicate<ProtocolStack> wanted) {
            return members.stream()
                    .filter(each -> wanted.test(each.stack()))
                    .findFirst()
                    .map(each -> loopback(each.id()));
        }

        private ListenerPlacement placement(InboundConfig member) {
            if (members.size() == 1) {
                return new ListenerPlacement(address, true, Map.of());
            }
            return member.stack().overTcp(ProtocolStack.Protocol.VLESS)
                    ? first()
                    : new ListenerPlacement(
                            loopback(member.id()),
                            false,
                            member.stack().overTcp(ProtocolStack.Protocol.TROJAN) ? rest() : Map.of());
        }
    }

    /** Whether a listener that reads server names has the public port. */
    public boolean splits() {
        return !groups.getFirst().address().isEmpty();
    }

    /** Returns the layout of each TCP port. */
    public static List<PortLayout> of(Collection<InboundConfig> inbounds) {
        Map<Integer, Map<List<String>, List<InboundConfig>>> ports = new TreeMap<>();
        inbounds.stream()
                .filter(each -> each.stack().usesTcpPort())
                .sorted(Comparator.comparingInt(PortLayout::rank).thenComparing(InboundConfig::id))
                .forEach(each -> ports.computeIfAbsent(each.port(), _ -> new LinkedHashMap<>())
                        .computeIfAbsent(each.serverNames(), _ -> new ArrayList<>())
                        .add(each));
        return ports.entrySet().stream()
                .map(port -> new PortLayout(port.getKey(), groups(port.getValue())))
                .toList();
    }

    /** Returns all inbounds of a worker, each with its placement. */
    public static List<InboundConfig> arrange(Collection<InboundConfig> inbounds) {
        Stream<InboundConfig> overTcp = of(inbounds).stream()
                .flatMap(layout -> layout.groups().stream())
                .flatMap(group -> group.members().stream().map(member -> member.at(group.placement(member))));
        return Stream.concat(
                        overTcp, inbounds.stream().filter(each -> !each.stack().usesTcpPort()))
                .toList();
    }

    private static List<Group> groups(Map<List<String>, List<InboundConfig>> byNames) {
        // Reality already forwards unauthenticated clients to a relay that reads their server name. Other protocols and
        // transports need a splitter for imported subscription URLs.
        InboundConfig first = byNames.values().iterator().next().getFirst();
        boolean alone = byNames.size() == 1
                && (first.importedUrls().isEmpty()
                        || (first.site().isPresent() && first.localSite().isEmpty()));
        return byNames.entrySet().stream()
                .map(each -> new Group(alone ? "" : loopback(each.getKey().toString()), each.getValue()))
                .toList();
    }

    private static int rank(InboundConfig inbound) {
        if (inbound.localSite().isPresent() || inbound.serverNames().stream().anyMatch(HostLiterals::isAddress)) {
            return 0;
        }
        return inbound.site().isPresent() ? 1 : 2;
    }

    private static String loopback(String name) {
        byte[] hash = Sha256Digests.sha256(Json.utf8(name));
        return "127." + (1 + Math.floorMod(hash[0], 254)) + "." + (hash[1] & 0xff) + "." + (hash[2] & 0xff);
    }
}
