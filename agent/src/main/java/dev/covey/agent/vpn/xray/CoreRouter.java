package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.LocalSite;
import dev.covey.agent.vpn.driver.PortLayout;
import dev.covey.agent.vpn.egress.EgressFilter;
import dev.covey.agent.vpn.egress.EgressPolicy;
import dev.covey.runtime.ids.IdGenerator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps the running core's routing rules, outbounds and relays, and the kernel's egress filter, in line with the
 * inbounds. For one thread.
 */
final class CoreRouter {
    private final ConfigCompiler compiler;
    private final EgressFilter filter;
    private final CoreExits exits;
    private final IdGenerator ids;
    private final Map<String, InboundConfig> inbounds = new TreeMap<>();
    private List<Object> applied = List.of();

    CoreRouter(ConfigCompiler compiler, EgressFilter filter, CoreExits exits, IdGenerator ids) {
        this.exits = exits;
        this.compiler = compiler;
        this.filter = filter;
        this.ids = ids;
    }

    /** Forgets which rules the core has, because another core runs now. */
    void reset() {
        applied = List.of();
    }

    boolean hasInbounds() {
        return !inbounds.isEmpty();
    }

    /** Routes for exactly these inbounds, whether they are open yet or not. */
    void route(CoreApi api, Collection<InboundConfig> wanted) throws DriverException {
        inbounds.clear();
        wanted.forEach(inbound -> inbounds.put(inbound.id(), inbound));
        apply(api);
    }

    /** Routes for an inbound that is about to be opened, and returns the address at which it reaches its site. */
    String prepare(CoreApi api, InboundConfig inbound) throws DriverException {
        inbounds.put(inbound.id(), inbound);
        String target = target(api, inbound);
        apply(api);
        return target;
    }

    /** Returns the settings of an inbound that it routes for. */
    Optional<InboundConfig> inbound(String id) {
        return Optional.ofNullable(inbounds.get(id));
    }

    private String target(CoreApi api, InboundConfig inbound) throws DriverException {
        // A server on this machine leads nowhere else, so unauthenticated clients may ask it for any name.
        if (inbound.localSite().isPresent()) {
            return LocalSite.HOST + ":" + inbound.localSite().get().port();
        }
        return inbound.site().isEmpty() ? "" : relayFor(api, inbound).address();
    }

    /** A port gets its fronts once an inbound is open on it, which shows that no other program has the port. */
    private List<Map<String, Object>> fronts(CoreApi api) throws DriverException {
        List<Integer> ours = api.tags().stream()
                .flatMap(tag -> CoreTag.parse(tag).stream())
                .filter(tag -> tag.stack().usesTcpPort())
                .map(CoreTag::port)
                .toList();
        List<Map<String, Object>> fronts = new ArrayList<>();
        for (PortLayout layout : PortLayout.of(inbounds.values().stream()
                .filter(each -> ours.contains(each.port()))
                .toList())) {
            for (PortLayout.Group group : layout.groups()) {
                Optional<InboundConfig> placed =
                        group.front().map(group.members().getFirst()::at);
                if (placed.isPresent()) {
                    fronts.add(PortFronts.terminator(placed.get(), target(api, placed.get())));
                }
            }
            if (layout.splits()) {
                fronts.add(PortFronts.splitter(layout.port()));
            }
        }
        return fronts;
    }

    private MasqueradeRelay relayFor(CoreApi api, InboundConfig inbound) throws DriverException {
        for (MasqueradeRelay relay : relays(api.tags())) {
            if (relay.serves(inbound)) {
                return relay;
            }
        }
        MasqueradeRelay relay = MasqueradeRelay.onFreePort(inbound);
        api.addInbound(compiler.listener(relay.config()), Map.of());
        return relay;
    }

    /** Brings the core and the kernel up to date; changes nothing if they are. */
    void apply(CoreApi api) throws DriverException {
        Map<String, EgressPolicy> policies = new TreeMap<>();
        inbounds.forEach((id, inbound) -> policies.put(id, inbound.egress()));
        filter.enforce(policies);
        List<CoreTag> wanted = inbounds.values().stream().map(CoreTag::of).toList();
        // An outdated listener keeps its relay until it is replaced.
        if (api.tags().stream().flatMap(tag -> CoreTag.parse(tag).stream()).allMatch(wanted::contains)) {
            closeUnusedRelays(api);
        }
        List<Map<String, Object>> fronts = fronts(api);
        List<RoutingRules.Source> sources = sources(api);
        RoutingRules routing = new RoutingRules(relays(api.tags()), sources, filter, exits);
        exits.configure(inbounds.values(), filter.nodes().keySet());
        List<Object> next = List.of(routing.rules(), routing.outbounds().keySet());
        if (!next.equals(applied)) {
            reset();
            addOutbounds(api, routing.outbounds());
            replaceRules(api, routing.rules());
            removeUnused(api, routing.outbounds().keySet());
            exits.configure(inbounds.values(), filter.nodes().keySet());
            applied = next;
        }
        PortFronts.sync(api, compiler, fronts);
    }

    /** A multiplexed connection outlives its listener, and goes on opening streams under that listener's tag. */
    private List<RoutingRules.Source> sources(CoreApi api) throws DriverException {
        List<CoreTag> known = api.tagsSinceStart().stream()
                .flatMap(tag -> CoreTag.parse(tag).stream())
                .toList();
        List<RoutingRules.Source> sources = new ArrayList<>();
        for (InboundConfig inbound : inbounds.values()) {
            List<String> tags = Stream.concat(known.stream(), Stream.of(CoreTag.of(inbound)))
                    .filter(tag -> tag.id().equals(inbound.id()))
                    .map(CoreTag::toString)
                    .distinct()
                    .sorted()
                    .toList();
            sources.add(new RoutingRules.Source(inbound, tags));
        }
        return sources;
    }

    private void addOutbounds(CoreApi api, Map<String, CoreOutbound> wanted) throws DriverException {
        Map<String, CoreOutbound> missing = new TreeMap<>(wanted);
        api.outboundTags().forEach(missing::remove);
        if (!missing.isEmpty()) {
            api.addOutbounds(compiler.outbounds(missing.values()));
        }
    }

    private static void removeUnused(CoreApi api, Set<String> outbounds) throws DriverException {
        for (String tag : api.outboundTags()) {
            if (tag.startsWith(CoreOutbound.TAG_PREFIX) && !outbounds.contains(tag)) {
                api.removeOutbound(tag);
            }
        }
    }

    private void closeUnusedRelays(CoreApi api) throws DriverException {
        for (MasqueradeRelay relay : relays(api.tags())) {
            if (inbounds.values().stream().noneMatch(relay::serves)) {
                api.removeInbound(relay.tag());
            }
        }
    }

    /**
     * The core's own way to replace rules leaves it without any for a moment. This appends the new rules and removes
     * the old ones from last to first, so each connection gets the old verdict or the new one, even if the agent dies
     * halfway.
     */
    private void replaceRules(CoreApi api, List<Map<String, Object>> rules) throws DriverException {

        List<Map<String, Object>> tagged = new ArrayList<>();
        for (Map<String, Object> rule : rules) {
            tagged.add(new TreeMap<>(rule));
            tagged.getLast().put("ruleTag", ids.id());
        }
        List<String> old = api.ruleTags();
        api.appendRules(compiler.routing(tagged));
        for (String tag : old.reversed()) {
            api.removeRule(tag);
        }
    }

    private static List<MasqueradeRelay> relays(Set<String> tags) {
        return tags.stream()
                .sorted()
                .flatMap(tag -> MasqueradeRelay.parse(tag).stream())
                .toList();
    }
}
