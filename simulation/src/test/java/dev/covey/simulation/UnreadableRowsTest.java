package dev.covey.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.story.StoryFaults;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Damages each row of a busy cluster in turn, changes the active master, and repairs the row. Nothing may be deleted
 * meanwhile, and the rest of the cluster must go on.
 */
final class UnreadableRowsTest {

    /** Every request or commit needs one of these rows, so their damage takes a restore. */
    private static final Pattern ESSENTIAL = Pattern.compile("[rs]/(cluster/covey|node/n.)|t/.*");

    /** The master cannot admit w1 without these rows. No other row may keep a new user from it. */
    private static final Pattern FIRST_WORKER = Pattern.compile("[rs]/node/w1");

    private final ClusterSimulation simulation =
            new ClusterSimulation(1, List.of("n1", "n2", "n3"), List.of("w1", "w2", "w3"));
    private final StoryFaults faults = new StoryFaults(simulation);

    UnreadableRowsTest() {
        simulation
                .seed()
                .route("near")
                .create("door", inbound("w1", "near"))
                .create("bystander", inbound("w3", ""))
                .user("anna", 100, "near");
        simulation.instance("db", InstanceClass.SINGLETON);
        simulation.volume("data", "db", "w1", "w2");
        simulation.seed().change(CoreKinds.NODE, "w3", node -> node.withPurposes(Set.of(NodePurpose.VPN)));
        simulation.start();
        ask(5, "n1", "secret create password one");
        ask(6, "n1", "instance create blog image web on w1 secret password");
        ask(7, "n1", "cluster create shop image web size 2 port 80");
        at(10, "traffic anna 100 at w1");
        simulation.runUntil(Duration.ofSeconds(30));
    }

    private static InboundSpec inbound(String node, String route) {
        String key = "k".repeat(43);
        return new InboundSpec(
                InboundSettings.of(node, route, 443, "www.example.com"),
                ResourceSeeder.sealed(key),
                key,
                List.of("ab"));
    }

    static Stream<String> rows() {
        return new UnreadableRowsTest()
                .view().list("").stream()
                        .filter(row -> row.value().length > 0 && row.value()[0] == '{')
                        .map(StoreRow::key)
                        .filter(ESSENTIAL.asMatchPredicate().negate())
                        .filter(key -> !key.matches(".*(bystander|/w3)|r/(event|audit)/.*"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void nothingIsLostAndOtherWorkGoesOn(String row) {
        List<String> before = view().list("").stream()
                .map(StoreRow::key)
                .filter(key -> key.matches("[rc]/.*"))
                .toList();
        byte[] original = view().get(row).orElseThrow().value();
        write(row, Json.utf8("damaged"));
        at(35, "traffic anna 5 at w1");
        at(50, "lead n2");
        ask(60, "n2", "user create boris");
        at(65, "traffic boris 7 at w3");
        at(66, "traffic boris 20 at w1");
        simulation.runUntil(Duration.ofSeconds(110));

        assertThat(UsageCounter.of(view(), simulation.names().number("boris")).weighted())
                .as("a new user's traffic")
                .isIn(FIRST_WORKER.matcher(row).matches() ? List.of(7L, 27L) : List.of(27L));
        if (KindCatalog.keyOfRow(row).isPresent()) {
            assertThat(simulation.chronicle().lines())
                    .filteredOn(line -> line.contains("event: alarm"))
                    .anyMatch(line -> line.contains("rows are unreadable"));
        }

        write(row, original);
        simulation.runUntil(Duration.ofSeconds(170));

        Resources resources = new Resources(view());
        assertThat(before)
                .as("rows that must stay")
                .filteredOn(key -> !key.matches("r/(instance|load-balancer)/.*"))
                .allMatch(key -> view().get(key).isPresent());
        // An unreadable worker gets no session, so its singleton fails over as from a lost one.
        String kept = FIRST_WORKER.matcher(row).matches() ? "blog" : "(blog|db)";
        assertThat(simulation.chronicle().lines())
                .filteredOn(line -> line.matches(".*: deletes " + kept))
                .isEmpty();
        assertThat(resources.list(GuestKinds.INSTANCE))
                .extracting(instance -> instance.status().orElseThrow().state())
                .hasSize(4)
                .containsOnly(InstanceStatus.State.RUNNING);
        assertThat(resources.needOwnCluster().status().orElseThrow().why()).isEmpty();
        assertThat(simulation.breaches()).isEmpty();
        assertThat(simulation.errors()).isEmpty();
    }

    private Store leader() {
        return simulation.group().cluster().store(simulation.group().leader().orElseThrow());
    }

    private StoreView view() {
        return leader().view();
    }

    private void write(String row, byte[] content) {
        var _ = leader().commit(
                        StoreTransaction.of(List.of(), List.of(new RowMutation.Put(row, content)), "test", "damage"));
    }

    private void at(int second, String fault) {
        simulation.runUntil(Duration.ofSeconds(second));
        assertThat(faults.done(ScriptLine.of(fault))).isTrue();
    }

    private void ask(int second, String master, String request) {
        simulation.runUntil(Duration.ofSeconds(second));
        simulation.ask("request-" + second, master, ScriptLine.of(request), _ -> {});
    }
}
