package dev.covey.importer;

import dev.covey.importer.panel.PanelHost;
import dev.covey.importer.panel.PanelInbound;
import dev.covey.model.FieldChecks;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.AdvertisedAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Decides which worker each address of a panel's hosts stands for, because Covey's own credentials are valid on one
 * worker. An address may be that of a relay or a CDN which hides the server. So a server entry gets a worker's own
 * address only if the panel has handed out the address of a worker already.
 */
final class HostPlacement {
    /** Remembers the addresses that were guessed for an inbound's worker, so that the next import agrees. */
    static final String LABEL = "panel-hosts";

    private static final int DIGEST_LENGTH = 4;
    private static final int MAX_REMEMBERED = 12;
    private static final int MAX_LOOKUPS = 200;

    private final List<Long> ranks;
    private final Map<String, JsonNode> known = new HashMap<>();
    private final Map<String, List<JsonNode>> guessed = new HashMap<>();

    /** The addresses that hide nothing. The empty one stands for the panel's own machine. */
    private final Set<String> direct = new HashSet<>(Set.of(""));

    /**
     * A host on a worker.
     *
     * @param position its place among all hosts of the panel, from 1
     */
    record Placed(PanelHost host, int position, Lead lead) {}

    /** What is known about where a host's address leads. */
    enum Lead {
        HERE,
        /** The operator must check it. */
        UNKNOWN,
        /** Straight to another worker, so this one gets an entry with its own address. */
        ELSEWHERE
    }

    /**
     * Places the hosts of all inbounds. With several workers, it blocks for DNS.
     *
     * @param workers in the operator's order
     * @param stated the workers that the operator has named for addresses
     * @param imported the inbounds of earlier imports
     * @param resolver returns the IP addresses of a name
     */
    HostPlacement(
            List<PanelInbound> inbounds,
            List<JsonNode> workers,
            Map<String, JsonNode> stated,
            List<JsonNode> imported,
            Function<String, List<String>> resolver) {
        List<PanelHost> hosts = inbounds.stream()
                .flatMap(inbound -> inbound.hosts().stream())
                .sorted(Comparator.comparingLong(PanelHost::rank))
                .toList();
        ranks = hosts.stream().map(PanelHost::rank).distinct().toList();
        List<String> addresses =
                hosts.stream().map(PanelHost::address).distinct().toList();
        stated.keySet()
                .forEach(address -> FieldChecks.that(
                        addresses.contains(address),
                        "node",
                        "NODE=ADDRESS with one of the addresses " + addresses,
                        address));
        if (workers.size() < 2) {
            return;
        }
        for (String address : addresses.stream().limit(MAX_LOOKUPS).toList()) {
            Optional<JsonNode> own = only(workers, worker -> HostLiterals.same(InboundImport.address(worker), address))
                    .or(() -> byDns(workers, address.isEmpty() ? List.of() : resolver.apply(address)));
            own.ifPresent(_ -> direct.add(address));
            Optional.ofNullable(stated.get(address))
                    .or(() -> own)
                    .or(() -> only(
                            workers,
                            worker -> inboundsOn(worker, imported).anyMatch(each -> advertises(each, address))))
                    .ifPresent(worker -> known.put(address, worker));
        }
        List<String> open = addresses.stream()
                .filter(address -> !known.containsKey(address))
                .toList();
        if (addresses.size() == 1 && direct.contains(addresses.getFirst())) {
            // One location on several workers shares its users among them.
            guessed.put(addresses.getFirst(), workers);
        } else {
            open.forEach(address -> only(
                            workers,
                            worker -> inboundsOn(worker, imported)
                                    .anyMatch(each ->
                                            ImportClient.label(each, LABEL).contains(digest(address))))
                    .ifPresent(worker -> guessed.put(address, List.of(worker))));
            open.forEach(address -> guessed.putIfAbsent(
                    address,
                    List.of(workers.stream().filter(this::isFree).findFirst().orElse(workers.getFirst()))));
        }
    }

    private boolean isFree(JsonNode worker) {
        return !known.containsValue(worker) && !guessed.containsValue(List.of(worker));
    }

    private static Optional<JsonNode> only(List<JsonNode> workers, Predicate<JsonNode> matches) {
        return Optional.of(workers.stream().filter(matches).toList())
                .filter(found -> found.size() == 1)
                .map(List::getFirst);
    }

    private static Optional<JsonNode> byDns(List<JsonNode> workers, List<String> resolved) {
        return only(
                workers,
                worker -> resolved.stream().anyMatch(each -> HostLiterals.same(InboundImport.address(worker), each)));
    }

    private static Stream<JsonNode> inboundsOn(JsonNode worker, List<JsonNode> inbounds) {
        return inbounds.stream().filter(each -> each.path("node").equals(worker.path("id")));
    }

    private static boolean advertises(JsonNode inbound, String address) {
        return inbound.path("advertise")
                .valueStream()
                .anyMatch(text -> AdvertisedAddress.parse(text.asString(), 443)
                        .at()
                        .host()
                        .equalsIgnoreCase(address));
    }

    /** Returns an inbound's hosts on one of the workers that run it. The first takes those that have no other place. */
    List<Placed> on(JsonNode worker, PanelInbound inbound, List<JsonNode> places) {
        List<Placed> placed = new ArrayList<>();
        for (PanelHost host : inbound.hosts()) {
            JsonNode certain = known.get(host.address());
            List<JsonNode> chosen = guessed.getOrDefault(
                    host.address(), Stream.ofNullable(certain).toList());
            if (chosen.contains(worker) || (Collections.disjoint(chosen, places) && worker.equals(places.getFirst()))) {
                placed.add(new Placed(
                        host,
                        Collections.binarySearch(ranks, host.rank()) + 1,
                        worker.equals(certain) || (certain == null && places.size() == 1)
                                ? Lead.HERE
                                : direct.contains(host.address()) ? Lead.ELSEWHERE : Lead.UNKNOWN));
            }
        }
        placed.sort(Comparator.comparingInt(Placed::position));
        return placed;
    }

    /** Returns the value of {@link #LABEL}. */
    static String label(List<Placed> hosts) {
        return hosts.stream()
                .map(each -> digest(each.host().address()))
                .distinct()
                .limit(MAX_REMEMBERED)
                .collect(Collectors.joining("-"));
    }

    private static String digest(String address) {
        return ImportClient.digest(address).substring(0, DIGEST_LENGTH);
    }
}
