package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PebbleServer;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TwoTierImages;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/**
 * Follows the README of {@code examples/two-tier}, with real Django and PostgreSQL, while clients count every request.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class TwoTierExampleTest {

    private static final Path EXAMPLE =
            Path.of("../examples/two-tier").toAbsolutePath().normalize();
    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final String FLOATING = "10.77.0.160";
    private static final String VISITS = "https://shop.example.org/visits";
    private static final String BLOG = "https://blog.example.org/";
    private static final String CURL = "curl -sS -m 240 --cacert /root/root.pem ";

    record Hosts(TestMachines machines, LabHost data, List<LabHost> fronts, LabHost internet) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(TwoTierExampleTest::hosts)
            .skipAfterFailure()
            .withOutputs(TwoTierExampleTest::state);

    private static final List<RunningProcess> clients = new ArrayList<>();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost data = CLUSTER.get().data();
    private final List<LabHost> fronts = CLUSTER.get().fronts();
    private final LabHost internet = CLUSTER.get().internet();

    private static Hosts hosts(TestMachines machines) {
        TestMachines.needPodman();
        Assumptions.assumeTrue(
                Stream.of(
                                "/usr/lib/postgresql/15",
                                "/usr/bin/gunicorn",
                                "/usr/bin/django-admin",
                                "/usr/sbin/keepalived")
                        .allMatch(path -> Files.exists(Path.of(path))),
                "needs Debian 12's postgresql-15, python3-django, python3-psycopg2, gunicorn and keepalived");
        return new Hosts(
                machines,
                machines.host("data", 1),
                List.of(machines.host("one", 2), machines.host("two", 3)),
                machines.host("internet", 40));
    }

    @Test
    @Order(1)
    void theAppliedFileServesBothSites() {
        startCluster();
        assertThat(apply()).contains("9 created");
        // A busy test machine counts as load, and would make the cluster grow.
        machines.covey(data, "cluster scale shop 2");
        until("the blog is served", () -> internet.tried(BOUND, CURL + BLOG).contains("The blog"));
        until("the shop is served", () -> internet.tried(BOUND, CURL + VISITS).contains("\"count\": 0"));
        until("the shop is complete", () -> shop().path("healthy").asInt() == 2);
    }

    @Test
    @Order(2)
    void applyingTheFileAgainChangesNothing() {
        assertThat(apply()).contains("9 unchanged");
    }

    /** The clients that start here run until the end of the last test. */
    @Test
    @Order(3)
    void aRotatedPasswordReplacesTheInstances() {
        clients.addAll(List.of(client("shop", "-X POST " + VISITS), client("blog", BLOG)));
        clients.forEach(this::awaitAnswers);

        Set<String> before = members("name");
        assertThat(machines.covey(data, "secret rotate db-password --yes")).contains("db", "shop");
        until("the cluster has the new password", () -> members("name").stream().noneMatch(before::contains));
    }

    @Test
    @Order(4)
    void aRolloutMigratesTheDatabase() {
        assertThat(data.run(BOUND, machines.command("cluster rollout shop --image shop-2 --min-ready 1 2>&1")))
                .contains("The release command succeeded");
        assertThat(internet.run(BOUND, CURL + VISITS)).contains("referrer");
    }

    @Test
    @Order(5)
    void noRequestFailedDuringTheRotationAndTheRollout() {
        for (RunningProcess client : clients) {
            awaitAnswers(client);
            assertThat(answers(client)).as(client::output).containsOnly("200");
        }
    }

    /** Only requests in flight may fail, one for each client, and no visit that was confirmed is lost. */
    @Test
    @Order(6)
    void bothSitesServeThroughAPowerCut() {
        until(
                "one worker holds the address",
                () -> shop().at("/floating/heldBy").size() == 1);
        String holder = shop().at("/floating/heldBy/0").asString();
        fronts.stream()
                .filter(host -> host.name().equals(holder))
                .findFirst()
                .orElseThrow()
                .powerOff();
        for (RunningProcess client : clients) {
            int before = answers(client).size();
            until("the client goes on", () -> answers(client).size() > before + 20);
        }
        until(
                "the lost instance is replaced",
                () -> !members("nodeName").contains(holder)
                        && shop().path("healthy").asInt() >= 2);
        // No worker is left that could stand in for the lost load balancer.
        until(
                "the loss is shown",
                () -> machines.covey(data, "cluster show shop").contains("on %s, not serving".formatted(holder)));
        clients.forEach(this::awaitAnswers);
        internet.run("touch /root/stop");
        for (RunningProcess client : clients) {
            client.await(BOUND);
            List<String> failed = answers(client).stream()
                    .filter(status -> !status.equals("200"))
                    .toList();
            System.out.printf("%d requests, %d failed%n", answers(client).size(), failed.size());
            assertThat(failed).as(client::output).hasSizeLessThanOrEqualTo(1);
            assertThat(answers(client)).as(client::output).endsWith("200");
        }
        List<String> posts = answers(clients.getFirst());
        assertThat(Json.readTree(Json.utf8(internet.run(BOUND, CURL + VISITS)))
                        .path("count")
                        .asLong())
                .isBetween(posts.stream().filter("200"::equals).count(), (long) posts.size());
    }

    private void startCluster() {
        for (LabHost host : List.of(data, fronts.getFirst(), fronts.getLast(), internet)) {
            host.run("printf '%s shop.example.org blog.example.org\\n%s pebble\\n' >>/etc/hosts"
                    .formatted(FLOATING, internet.address()));
        }

        PodmanSetup.prepare(data);
        RunningProcess master = machines.startOptimized(data, "node", "create lab");
        PebbleServer.start(internet);
        TwoTierImages.make(data, EXAMPLE);
        TestMachines.ready(data, master);
        // The database's worker gets no load balancer, so the power cut spares it.
        machines.covey(data, "node update %s --purposes instances".formatted(data.name()));
        String string = machines.value(data, "join-info --role worker --uses 2");
        fronts.forEach(PodmanSetup::prepare);
        List<RunningProcess> joins = fronts.stream()
                .map(host -> machines.startOptimized(host, "node", "join " + string))
                .toList();
        for (String image : List.of("shop-db", "shop-1", "shop-2")) {
            machines.covey(data, "image import %1$s /root/%1$s.tar".formatted(image));
        }
        fronts.forEach(host -> TestMachines.ready(host, joins.get(fronts.indexOf(host))));
    }

    private String apply() {
        return data.run(
                BOUND,
                "DATABASE_NODE=data FLOATING_ADDRESS=%s ACME_DIRECTORY=%s %s 2>&1"
                        .formatted(
                                FLOATING,
                                PebbleServer.DIRECTORY,
                                machines.command("apply -f " + EXAMPLE.resolve("covey.yaml"))));
    }

    /** Asks again and again, without retries. Keep-alive probes notice a peer that has lost power. */
    private RunningProcess client(String name, String request) {
        String once = CURL + "--keepalive-time 1 -o /dev/null -w \"status %{http_code}\\n\" " + request;
        return internet.start(name, "sh -c 'until [ -e /root/stop ]; do %s; sleep 1; done'".formatted(once));
    }

    private void awaitAnswers(RunningProcess client) {
        int before = answers(client).size();
        until("a client gets more answers", () -> answers(client).size() >= before + 3);
    }

    private static void until(String what, Callable<Boolean> condition) {
        VpnTestCluster.until(what, BOUND, condition);
    }

    private static List<String> answers(RunningProcess client) {
        return client.output()
                .lines()
                .filter(line -> line.matches("status [0-9]{3}"))
                .map(line -> line.substring("status ".length()))
                .toList();
    }

    private Set<String> members(String field) {
        return shop().path("instances")
                .valueStream()
                .map(each -> each.path(field).asString())
                .collect(Collectors.toSet());
    }

    private JsonNode shop() {
        return Json.readTree(Json.utf8(machines.covey(data, "cluster show shop -o json")))
                .path("elastic");
    }

    private static String state(Hosts hosts) {
        return Stream.of(
                                "instance list",
                                "cluster show shop",
                                "cluster domain list shop",
                                "instance logs db",
                                "instance logs blog",
                                "cluster logs shop",
                                "events")
                        .map(command -> hosts.machines().tried(hosts.data(), command))
                        .collect(Collectors.joining("\n", "", "\n"))
                + hosts.machines().outputs();
    }
}
