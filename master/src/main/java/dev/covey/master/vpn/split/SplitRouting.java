package dev.covey.master.vpn.split;

import dev.covey.model.Resource;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.SplitEntries;
import dev.covey.model.vpn.SplitListSpec;
import dev.covey.model.vpn.SplitMode;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The split tunnelling of a set of servers. Whatever is unknown or in conflict goes through the VPN. Immutable.
 *
 * @param policies by inbound id for a cluster, and by entry name for a profile
 * @param lists by digest
 */
public record SplitRouting(Map<String, SplitPolicy> policies, Map<String, DestinationSet> lists) {

    /** No server splits. */
    public static final SplitRouting NONE = new SplitRouting(Map.of(), Map.of());

    /** The prefix of the rows with downloads, on which {@link #of} depends. */
    public static final String DOWNLOADS = DownloadedList.PREFIX;

    /** The most bytes of lists in one profile, which is built in memory for each request. */
    public static final int MAX_PROFILE_BYTES = 2_000_000;

    public SplitRouting {
        policies = Map.copyOf(policies);
        lists = Map.copyOf(lists);
    }

    /** Reads the policies of all inbounds. */
    public static SplitRouting of(Resources resources) {
        Map<String, DestinationSet> lists = new HashMap<>();
        Map<String, String> digests = new HashMap<>();
        for (var list : resources.list(VpnKinds.SPLIT_LIST)) {
            resources
                    .faults()
                    .isolate(() -> content(resources, list))
                    .flatMap(found -> found)
                    .ifPresent(set -> {
                        String digest = set.digest();
                        digests.put(list.id(), digest);
                        lists.put(digest, set);
                    });
        }
        Map<String, SplitPolicy> policies = new HashMap<>();
        resources
                .list(VpnKinds.INBOUND)
                .forEach(inbound -> policies.put(
                        inbound.id(), policy(resources, inbound.spec().settings(), digests)));

        return new SplitRouting(policies, lists);
    }

    /** Returns the destinations of the list with this id. Until its first download, those are only its own entries. */
    public static DestinationSet knownDestinations(Resources resources, String id) {
        return resources
                .get(VpnKinds.SPLIT_LIST, id)
                .map(list -> content(resources, list).orElseGet(() -> ownEntries(list.spec())))
                .orElse(DestinationSet.NONE);
    }

    private static DestinationSet ownEntries(SplitListSpec spec) {
        SplitListParser parser = new SplitListParser();
        parser.add(Stream.concat(spec.domains().stream(), spec.networks().stream()));
        return parser.result().destinations();
    }

    /** Empty until the sources have been downloaded once. */
    private static Optional<DestinationSet> content(Resources resources, Resource<SplitListSpec, ?> list) {
        SplitListSpec spec = list.spec();
        DestinationSet own = ownEntries(spec);
        return spec.sources().isEmpty()
                ? Optional.of(own)
                : DownloadedList.of(resources.view(), list.id()).map(found -> own.plus(found.destinations()));
    }

    private static SplitPolicy policy(Resources resources, InboundSettings inbound, Map<String, String> digests) {
        var pool = resources.getIfReadable(VpnKinds.ROUTE, inbound.route());
        Optional<RouteSpec> route = pool.map(Resource::spec).filter(_ -> inbound.split() == SplitMode.DEFAULT);
        String list = digests.getOrDefault(route.map(RouteSpec::splitList).orElse(inbound.splitList()), "");
        return new SplitPolicy(
                pool.map(Resource::name).orElse(""),
                list.isEmpty() ? SplitMode.ALL : route.map(RouteSpec::split).orElse(inbound.split()),
                list,
                inbound.blocking().allowedNetworks().stream()
                        .flatMap(range -> SplitEntries.network(range).stream())
                        .toList());
    }

    /** Returns the routing of a profile, given the inbound id of each of its entries by name. */
    public SplitRouting forEntries(Map<String, String> inbounds) {
        Map<String, SplitPolicy> named = new HashMap<>();
        inbounds.forEach((name, id) -> named.put(name, policyOf(id)));
        return new SplitRouting(named, lists);
    }

    /** Returns the policy of a server. */
    public SplitPolicy policyOf(String server) {
        return policies.getOrDefault(server, SplitPolicy.ALL);
    }

    /** Returns whether any server has a list. */
    public boolean usesLists() {
        return policies.values().stream().anyMatch(policy -> policy.mode().usesList());
    }

    /**
     * Returns the rules for one configuration in which the user may choose any of these servers. They send nothing past
     * the VPN that one of the servers would carry.
     *
     * @param maxBytes with larger lists, everything goes through the VPN
     */
    public SplitRules rulesFor(List<String> servers, int maxBytes) {
        List<SplitPolicy> all = servers.stream().map(this::policyOf).toList();
        List<String> allowed = all.stream()
                .flatMap(policy -> policy.allowedNetworks().stream())
                .distinct()
                .toList();
        List<SplitMode> modes = all.stream().map(SplitPolicy::mode).distinct().toList();
        List<String> digests = all.stream().map(SplitPolicy::list).distinct().toList();
        List<DestinationSet> sets = digests.stream()
                .flatMap(digest -> Stream.ofNullable(lists.get(digest)))
                .toList();
        boolean agree = modes.equals(List.of(SplitMode.ONLY)) || (modes.size() == 1 && digests.size() == 1);
        return agree
                        && sets.size() == digests.size()
                        && sets.stream().mapToInt(DestinationSet::bytes).sum() <= maxBytes
                ? new SplitRules(
                        modes.getFirst(),
                        sets.stream().reduce(DestinationSet::plus).orElseThrow(),
                        allowed)
                : new SplitRules(SplitMode.ALL, DestinationSet.NONE, allowed);
    }
}
