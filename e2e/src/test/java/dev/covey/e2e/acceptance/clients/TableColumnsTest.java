package dev.covey.e2e.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.PrintedTable;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.acceptance.install.ClusterSamplesTest;
import dev.covey.e2e.acceptance.install.UpgradeTest;
import dev.covey.e2e.acceptance.masters.QuorumRecoveryTest;
import dev.covey.e2e.acceptance.masters.StandbyTest;
import dev.covey.e2e.lab.LabHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs every command that prints a table against a cluster with data. A column that is always empty reads a wrong
 * field.
 */
@Tag("acceptance")
@Tag("long")
final class TableColumnsTest {
    /**
     * Each command. An at sign chooses a later table by its first heading. After a bar are the columns that are rightly
     * empty in this cluster.
     */
    private static final String COMMANDS = """
            admin list
            token list
            audit
            backup list
            backup repository list | LAST FAILURE
            backup instance list
            cert list
            cluster list
            service list
            job list
            project list | WHY
            project show wiki | WHY
            project show wiki @ VOLUME | REPLICA
            project history wiki | NOTE
            project backups wiki
            node top
            node top @ CLIENT
            user addresses
            cluster history shop | CHANGES
            service runs shop
            cluster simulate shop --load 0:1.5 --load 20:6
            cluster delete shop --plan
            config ls notes
            config history notes/motd.txt
            config results
            config rule list
            firewall status
            firewall apply /root/other.fw --plan
            firewall rules one
            firewall log one
            firewall macros
            instance failures
            instance domain list blog | WHY
            operation show OPERATION | MESSAGE
            join-info --list
            join-info --pending
            links
            nodes | WARNINGS
            masters
            top
            events
            operations
            quorum show
            upgrade status
            user traffic anna
            user devices anna
            volume snapshots pages
            snapshot list blog
            doctor --quick
            flavor list
            image list
            inbound list | WHY
            inbound who 11.77.0.21 --node one
            instance list
            keypair list
            loadbalancer list | WHY
            network list
            panel list
            plan list
            pool list
            pool usage
            route list
            secret list
            splitlist list | COUNTRIES, DOWNLOADED, ERROR
            trash list
            user list
            volume list | WHY
            """;

    /** The tables that need a cluster in another state, by their headings, with the test that checks them. */
    private static final Map<String, Class<?>> ELSEWHERE = Map.of(
            "NAME,STATE,ZONE,ENTRIES BEHIND,LAST CONTACT MS,ID",
            StandbyTest.class,
            "NODE,ROLE,FROM,TO",
            UpgradeTest.class,
            "ROW,NAME,WHY",
            ClusterSamplesTest.class,
            "REVISION,WHEN,WHAT,KIND,NAME,BY",
            QuorumRecoveryTest.class,
            "MASTER,ANSWERS,REVISION,LAST CHANGE,NO QUORUM FOR,PLAN",
            QuorumRecoveryTest.class);

    @Test
    void noColumnIsAlwaysEmpty() {
        TestMachines.needPodman();
        TestMachines.play(machines -> {
            LabHost one = fill(machines);
            String operation =
                    TestMachines.asked(one, "operations").at("/items/0/id").asString();
            Set<List<String>> seen = new HashSet<>();
            List<String> open = new ArrayList<>(
                    COMMANDS.replace("OPERATION", operation).lines().toList());
            List<String> faults = new ArrayList<>();
            // Some figures arrive with the next heartbeat.
            Awaitility.await().atMost(Duration.ofMinutes(2)).pollInSameThread().untilAsserted(() -> {
                faults.clear();
                open.removeIf(line -> {
                    List<String> parts = List.of(line.split(" \\| ", -1));
                    List<String> command = List.of(parts.getFirst().split(" @ ", -1));
                    String output = machines.tried(one, command.getFirst());
                    int start = command.size() == 1 ? 0 : output.indexOf("\n" + command.getLast()) + 1;
                    PrintedTable table = PrintedTable.in(output.substring(start));
                    seen.add(table.headings());
                    List<String> empty = new ArrayList<>(table.emptyColumns());
                    empty.removeAll(List.of(parts.getLast().split(", ", -1)));
                    boolean complete = !table.headings().isEmpty() && empty.isEmpty();
                    if (!complete) {
                        faults.add("covey %s has nothing in %s:%n%s".formatted(parts.getFirst(), empty, output));
                    }
                    return complete;
                });
                assertThat(open)
                        .withFailMessage(() -> String.join("\n", faults))
                        .isEmpty();
            });
            assertThat(tablesInTheSources())
                    .as("tables that no command of this test prints")
                    .filteredOn(table -> seen.stream().noneMatch(printed -> printed.containsAll(table)))
                    .map(table -> String.join(",", table))
                    .containsExactlyInAnyOrderElementsOf(ELSEWHERE.keySet());
        });
    }

    private static LabHost fill(TestMachines machines) {
        LabHost one = machines.host("one", 1);
        LabHost two = machines.host("two", 2);
        LabHost three = machines.host("three", 3);
        List.of(one, two).forEach(PodmanSetup::prepare);
        one.address("10.78.0.1/24");
        two.address("10.78.0.2/24");
        three.address("10.78.0.3/24");
        PodmanSetup.image(one, "/root/web.tar");
        machines.startSite(three, 443);
        TestMachines.ready(
                one,
                machines.start(
                        one, "create", "create lab --node-name one --zone a --link0 10.77.0.1 --link1 10.78.0.1"));
        String join = "join --node-name two --zone b --link0 10.77.0.2 --link1 10.78.0.2 "
                + machines.value(one, "join-info --role master,worker");
        TestMachines.ready(two, machines.start(two, "join", join));
        String script = Objects.requireNonNull(TableColumnsTest.class.getResource("table-data.sh"))
                .getPath();
        one.run(Duration.ofMinutes(10), "covey() { %s; }; . %s".formatted(machines.command("\"$@\""), script));
        machines.start(three, "join", "join " + machines.value(one, "join-info --approval"));

        three.run("curl -fsk -H 'x-hwid: 1234567890' -H 'x-device-os: Android' -H 'x-device-model: Pixel' '%s'"
                .formatted(machines.value(one, "user link anna")));
        three.address("11.77.0.21/32");
        two.route("11.77.0.21 via 10.77.0.3");
        machines.startWeb(three);
        VpnSubscriber user = new VpnSubscriber(three, machines.value(one, "user link boris"));
        user.start(TestMachines.program("sing-box", "COVEY_SING_BOX"));
        VpnTestCluster.until("a user downloads", () -> user.downloads(10));
        three.tried(Duration.ofSeconds(20), "curl -m 2 10.77.0.1:7");
        three.start("stranger", "bash -c 'for _ in {1..90}; do exec 3<>/dev/tcp/10.77.0.1/443; sleep 2; done'");
        return one;
    }

    /** Returns the fixed headings of each table that is written by hand. The others follow from the kinds. */
    private static List<List<String>> tablesInTheSources() throws IOException {
        Path root = Path.of(System.getProperty("covey.root", ".."));
        List<List<String>> tables = new ArrayList<>();
        for (String module : List.of("cli", "node")) {
            try (Stream<Path> files = Files.walk(root.resolve(module).resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Pattern.compile("new TableRow\\(\\)\\s*\\.[^;]*")
                            .matcher(Files.readString(file))
                            .results()
                            .forEach(table ->
                                    tables.add(Pattern.compile("\\.(?:text|time|bytes)\\(\\s*\"([A-Z][A-Z/ ]*)\",")
                                            .matcher(table.group())
                                            .results()
                                            .map(found -> found.group(1))
                                            .toList()));
                }
            }
        }
        return tables;
    }
}
