package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries every pair of claimants for the same port, address or host name, in both orders, by creation and by update. */
@Timeout(300)
final class ClaimPairsTest {

    /**
     * One way to claim something. In the texts, NAME stands for the claimant's name and ITEM for what it claims.
     *
     * @param owner a regular expression for how a refusal names it
     * @param create a request; empty if it cannot be created with the item
     * @param update a request that gives it another item; empty if it has none
     */
    record Way(String kind, String owner, String create, String update) {}

    /**
     * The claimants of one sort of item.
     *
     * @param items the contested item, and a spare one for each of the two claimants
     * @param shared the pairs that may have the same item, as two kinds in alphabetical order
     */
    record Table(List<String> items, List<Way> ways, Set<String> shared) {}

    private static final String SITE = "'masquerade': 'www.example.org'";
    private static final String PUBLISHED = "'ports': [{'outside': ITEM, 'inside': 80}]";
    private static final String ELASTIC = "POST /v1/clusters {'name': 'NAME', 'image': 'web', 'flavor': 'small', ";
    private static final String SETTINGS = "PATCH /v1/clusters/self ";

    private static final Table PORTS = new Table(
            List.of("7000", "7001", "7002"),
            List.of(
                    new Way(
                            "inbound",
                            "inbound 'NAME'",
                            "POST inbounds {'name': 'NAME', 'node': 'master-1', 'port': ITEM, " + SITE + "}",
                            "PATCH inbounds/NAME {'port': ITEM}"),
                    new Way(
                            "hop",
                            "inbound 'NAME'",
                            "POST inbounds {'name': 'NAME', 'node': 'NAME-entry', 'hops': ['master-1'], 'hopPort': ITEM, "
                                    + SITE + "}",
                            "PATCH inbounds/NAME {'hopPort': ITEM}"),
                    instance("container", "web"),
                    instance("vm", "debian"),
                    new Way(
                            "unplaced",
                            "instance 'NAME'",
                            "POST instances {'name': 'NAME', 'image': 'web', 'flavor': 'small', " + PUBLISHED + "}",
                            ""),
                    new Way(
                            "balancer",
                            "service 'NAME'",
                            ELASTIC + "'port': ITEM}",
                            "PATCH /v1/clusters/NAME/ID {'port': ITEM}"),
                    new Way(
                            "host port",
                            "service 'NAME'",
                            ELASTIC + "'maxSize': 1, 'hostPorts': [{'outside': ITEM, 'inside': 80}]}",
                            "PATCH /v1/clusters/NAME/ID {'hostPorts': [{'outside': ITEM, 'inside': 80}]}"),
                    panel("'https://NAME.example.org:ITEM/sub'"),
                    new Way(
                            "subscriptions",
                            "subscriptions",
                            "",
                            SETTINGS
                                    + "{'subscriptionUrls': ['https://sub.example.org:ITEM/s'], 'subscriptionPort': ITEM}"),
                    new Way(
                            "zone",
                            "DNS zone",
                            "",
                            "PUT address/dns-zone {'name': 'covey.example.org', 'port': ITEM}")),
            Set.of("hop links", "inbound links", "links links", "links subscriptions"));

    private static final Table ADDRESSES = new Table(
            List.of("10.50.0.10", "10.51.0.11", "10.52.0.12"),
            List.of(
                    new Way("network", "network 'NAME'", "POST networks {'name': 'NAME', 'range': 'SUBNET'}", ""),
                    new Way(
                            "floating",
                            "service 'NAME'",
                            ELASTIC + "'port': PORT, 'floatingAddress': 'ITEM'}",
                            "PATCH /v1/clusters/NAME/ID {'floatingAddress': 'ITEM'}"),
                    new Way("virtual", "virtual IP", "", "PUT address/virtual-ip {'address': 'ITEM'}")),
            Set.of("floating floating"));

    private static final Table NAMES = new Table(
            List.of("wanted.example.org", "one.example.org", "two.example.org"),
            List.of(
                    new Way(
                            "domain",
                            "(domain 'ITEM'|cluster shop)",
                            "POST domains {'name': 'ITEM', 'cluster': 'shop', 'agree': true}",
                            ""),
                    panel("'https://ITEM/NAME'"),
                    new Way(
                            "subscriptions",
                            "subscriptions",
                            "",
                            SETTINGS + "{'subscriptionUrls': ['https://ITEM/s']}")),
            Set.of("links links", "links subscriptions"));

    private static Way instance(String kind, String image) {
        return new Way(
                kind,
                "instance 'NAME'",
                "POST instances {'name': 'NAME', 'image': '%s', 'flavor': 'small', 'node': 'master-1', %s}"
                        .formatted(image, PUBLISHED),
                "PATCH instances/NAME {" + PUBLISHED + "}");
    }

    private static Way panel(String url) {
        return new Way(
                "links",
                "panel 'NAME'",
                "POST panels {'name': 'NAME', 'software': 'xui', 'urls': [%s]}".formatted(url),
                "PATCH panels/NAME {'urls': [%s]}".formatted(url));
    }

    /** A claimant that comes to the contested item in one of the two ways. */
    record Move(Way way, boolean byUpdate) {
        @Override
        public String toString() {
            return way.kind + (byUpdate ? " by update" : " by creation");
        }
    }

    private static Stream<Move> moves(Table table) {
        return table.ways.stream()
                .flatMap(way -> Stream.of(new Move(way, false), new Move(way, true)))
                .filter(move -> !(move.byUpdate ? move.way.update : move.way.create).isEmpty());
    }

    static Stream<Arguments> firstClaimants() {
        return Stream.of(PORTS, ADDRESSES, NAMES)
                .flatMap(table -> moves(table).map(move -> Arguments.of(table.items.getFirst(), move, table)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("firstClaimants")
    void theSecondClaimantIsRefusedAndToldTheOwner(String item, Move first, Table table, @TempDir Path directory)
            throws IOException {
        List<String> wrong = new ArrayList<>();
        for (Move second : moves(table).toList()) {
            if (first.way.create.isEmpty() && first.way.equals(second.way)) {
                continue;
            }
            try (ClaimCluster cluster = new ClaimCluster(directory)) {
                // The second exists before the first claims, because its update must not rely on what was free then.
                Party later = new Party(cluster, second, "second", 81).prepare(table.items.get(2));
                Party earlier = new Party(cluster, first, "first", 82).prepare(table.items.get(1));
                cluster.write(earlier.request(item));

                Map<String, Long> before = cluster.local.fixture.rowRevisions();
                TestApiClient.Answer answer = cluster.send(later.request(item));
                boolean asExpected = table.shared.contains(Stream.of(first.way.kind, second.way.kind)
                                .sorted()
                                .collect(Collectors.joining(" ")))
                        ? answer.status() < 300
                        : answer.status() == 409
                                && Pattern.compile(earlier.fill(first.way.owner, item))
                                        .matcher(answer.text())
                                        .find()
                                && cluster.local.fixture.rowRevisions().equals(before);
                if (!asExpected) {
                    wrong.add(second + ": " + answer.status() + " " + answer.text());
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static final class Party {
        private final ClaimCluster cluster;
        private final Move move;
        private final String name;
        private final int port;

        Party(ClaimCluster cluster, Move move, String name, int port) {
            this.cluster = cluster;
            this.move = move;
            this.name = name;
            this.port = port;
        }

        /** Creates it with a spare item, if it is to come by an update. */
        Party prepare(String spare) {
            cluster.addVpnWorker(name + "-entry");
            if (move.byUpdate && !move.way.create.isEmpty()) {
                cluster.write(fill(move.way.create, spare));
            }
            return this;
        }

        String request(String item) {
            return fill(move.byUpdate ? move.way.update : move.way.create, item);
        }

        String fill(String text, String item) {
            return text.replace("NAME", name)
                    .replace("ITEM", item)
                    .replace("SUBNET", item.replaceFirst("\\d+$", "0/24"))
                    .replace("PORT", "" + port)
                    .replace("ID", cluster.clusterId(name));
        }
    }
}
