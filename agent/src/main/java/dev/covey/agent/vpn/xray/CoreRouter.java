package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.LocalSite;
import dev.covey.agent.vpn.egress.EgressFilter;
import dev.covey.agent.vpn.egress.EgressPolicy;
import dev.covey.model.HostPort;
import dev.covey.runtime.ids.IdGenerator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps the running core's routing rules and masquerade relays, and the kernel's egress filter, in line with the
 * inbounds. For one thread.
 */
final class CoreRouter {
    private final ConfigCompiler compiler;
    private final EgressFilter filter;
    private final IdGenerator ids;
    private final Map<String, InboundConfig> inbounds = new TreeMap<>();
    private List<Map<String, Object>> applied = List.of();

    CoreRouter(ConfigCompiler compiler, EgressFilter filter, IdGenerator ids) {
        this.compiler = compiler;
        this.filter = filter;
        this.ids = ids;
    }

    /** Forgets which rules the core has, because another core runs now. */
    void reset() {
        applied = List.of();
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
        // A server on this machine leads nowhere else, so strangers may ask it for any name.
        String target = inbound.localSite().isPresent()
                ? LocalSite.HOST + ":" + inbound.localSite().get().port()
                : relayTo(api, inbound.masquerade()).address();
        apply(api);
        return target;
    }

    private MasqueradeRelay relayTo(CoreApi api, HostPort site) throws DriverException {
        for (MasqueradeRelay relay : relays(api.tags())) {
            if (relay.site().equals(site)) {
                return relay;
            }
        }
        MasqueradeRelay relay = MasqueradeRelay.onFreePort(site);
        api.addInbound(compiler.listener(relay.config()), Map.of());
        return relay;
    }

    /** Brings the core and the kernel up to date; changes nothing if they are. */
    void apply(CoreApi api) throws DriverException {
        Map<String, EgressPolicy> policies = new TreeMap<>();
        Map<String, InboundConfig> byTag = new TreeMap<>();
        for (InboundConfig inbound : inbounds.values()) {
            policies.put(inbound.id(), inbound.egress());
            byTag.put(CoreTag.of(inbound).toString(), inbound);
        }
        filter.enforce(policies);
        List<CoreTag> outdated = api.tags().stream()
                .filter(tag -> !byTag.containsKey(tag))
                .flatMap(tag -> CoreTag.parse(tag).stream())
                .toList();
        // An outdated listener keeps its allow list and its relay until it is replaced.
        outdated.forEach(tag -> byTag.computeIfAbsent(tag.toString(), _ -> inbounds.get(tag.id())));
        if (outdated.isEmpty()) {
            closeUnusedRelays(api);
        }
        replaceRules(api, RoutingRules.of(relays(api.tags()), byTag, filter));
    }

    private void closeUnusedRelays(CoreApi api) throws DriverException {
        for (MasqueradeRelay relay : relays(api.tags())) {
            if (inbounds.values().stream()
                    .filter(each -> each.localSite().isEmpty())
                    .noneMatch(each -> each.masquerade().equals(relay.site()))) {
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
        if (rules.equals(applied)) {
            return;
        }
        reset();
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
        applied = rules;
    }

    private static List<MasqueradeRelay> relays(Set<String> tags) {
        return tags.stream()
                .sorted()
                .flatMap(tag -> MasqueradeRelay.parse(tag).stream())
                .toList();
    }
}
