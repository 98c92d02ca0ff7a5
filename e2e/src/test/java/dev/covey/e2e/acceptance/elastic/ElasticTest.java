package dev.covey.e2e.acceptance.elastic;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/**
 * A web application behind HAProxy grows with its load, becomes another version and loses an instance, while not one
 * request fails.
 */
@Tag("acceptance")
@Tag("debian13")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ElasticTest {

    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final int CLIENTS = 3;

    record Hosts(TestMachines machines, LabHost master, LabHost one, LabHost two) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(ElasticTest::hosts).skipAfterFailure();

    private static final List<RunningProcess> clients = new ArrayList<>();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost master = CLUSTER.get().master();
    private final LabHost one = CLUSTER.get().one();
    private final LabHost two = CLUSTER.get().two();

    private static Hosts hosts(TestMachines machines) {
        TestMachines.needPodman();
        return new Hosts(machines, machines.host("master", 1), machines.host("one", 2), machines.host("two", 3));
    }

    private void startCluster() {
        PodmanSetup.prepare(one);
        PodmanSetup.prepare(two);
        TestMachines.ready(master, machines.start(master, "first", "create lab --no-worker"));
        PodmanSetup.image(master, "/root/web.tar");
        image("first");
        image("second");
        PodmanSetup.jumpImage(master, "/root/jump.tar");
        machines.covey(master, "image import jump /root/jump.tar");
        master.run("ssh-keygen -q -t ed25519 -N '' -f /root/key");
        machines.covey(master, "keypair create ops --public-key /root/key.pub");
        machines.covey(master, "network create back");
        machines.covey(master, "flavor create small --cpu 0.1 --memory 64MiB");
        joined(one);
        joined(two);
    }

    @Test
    @Order(1)
    void anInvalidClusterIsRefused() {
        startCluster();
        String create = "cluster create web --image first --flavor small ";
        assertThat(machines.tried(master, create + "--instance-port 80")).contains("--port is required");
        assertThat(machines.tried(master, create + "--port 80 --min 5 --max 2"))
                .contains("--max cannot be less than the minimum size");
        assertThat(machines.tried(master, create + "--port 80 --scale-in 0.9")).contains("--scale-in must be");
        assertThat(machines.tried(master, create.replace("first", "none") + "--port 80"))
                .contains("none");
    }

    @Test
    @Order(2)
    void aNewClusterServesOnEveryWorker() {
        until(
                "the workers say what they have",
                () -> TestMachines.asked(master, "nodes").toString().contains("Ready"));
        assertThat(machines.covey(
                        master,
                        "cluster create web --image first --flavor small --min 2"
                                + " --max 4 --port 8000 --instance-port 80"
                                + " --health-path /version --drain 10 --network back"
                                + " --keypair ops --bastion --bastion-image jump"
                                + " -- httpd -f -v -p 80 -h /www"))
                .contains("2 instances are healthy");
        assertThat(asked(one, "version")).isEqualTo("first");
        assertThat(asked(two, "version")).isEqualTo("first");
    }

    @Test
    @Order(3)
    void itsNetworkIsReachedThroughTheBastionWhichKeepsItsIdentity() {
        jump("accept-new");
        int port = web().at("/bastion/port").asInt();
        String first =
                TestMachines.asked(master, "instances/web-bastion").path("id").asString();
        machines.covey(master, "instance delete web-bastion --yes");
        until(
                "its container is gone",
                () -> Stream.of(one, two)
                        .noneMatch(worker -> worker.run("podman ps -a").contains(first)));
        jump("yes");
        assertThat(web().at("/bastion/port").asInt()).isEqualTo(port);
    }

    private void jump(String hostKeyChecking) {
        until("the bastion runs", () -> web().at("/bastion/state").asString("").equals("Running"));
        until(
                "somebody has got in",
                () -> master.tried(
                                SHORT,
                                "printf 'GET /version HTTP/1.0\\r\\n\\r\\n' | ssh -i /root/key -p %s -o StrictHostKeyChecking=%s -o HostKeyAlias=web -o UserKnownHostsFile=/root/known -W %s:80 root@%s"
                                        .formatted(
                                                web().at("/bastion/port").asInt(),
                                                hostKeyChecking,
                                                web().at("/instances/0/address").asString(),
                                                web().at("/bastion/address").asString()))
                        .contains("first"));
    }

    @Test
    @Order(4)
    void onlyBalancersReachItsMembers() {
        String port = one.run("podman port covey-" + memberOn(one)).strip().replaceAll("(?s).*:", "");
        String ask = "curl -s -m 2 http://%s:%s/version".formatted(one.address(), port);
        assertThat(two.run(ask)).contains("first");
        assertThat(master.exitOf(SHORT, ask)).as("a stranger").isNotZero();
        for (LabHost balancer : List.of(one, two)) {
            String site = "curl -s -m 2 http://%s:8000/version".formatted(balancer.address());
            until(
                    "a member reaches its own site",
                    () -> two.tried(SHORT, inside(two) + site).contains("first"));
        }
        machines.covey(master, "cluster update --guest-allow-network " + one.address());
        until("guests may reach that worker", () -> two.run("nft list ruleset").contains(one.address() + " goto pass"));
        assertThat(two.exitOf(SHORT, inside(two) + ask))
                .as("a guest on a balancer's worker")
                .isNotZero();
        machines.covey(master, "cluster update --guest-allow-network ''");
    }

    /** The client resolves the name once, as nginx does. Its slow requests outlast a balancer's drain. */
    @Test
    @Order(5)
    void aClientUsesItsName() {
        assertThat(machines.covey(master, "cluster show web")).contains("web.cluster.internal");
        machines.covey(
                master,
                "instance create client --image first --flavor small --network back -- sh -c '"
                        + "a=$(busybox grep -w web$ /etc/hosts | busybox cut -d\" \" -f1);"
                        + " while sleep 0.1; do busybox wget -q -O - $a/cgi-bin/slow || echo failed;"
                        + " done >/www/answers'");
        assertThat(machines.covey(master, "instance exec client -- busybox wget -q -O - web/version"))
                .isEqualTo("first\n");
        String address = machines.covey(master, "instance exec client -- busybox grep -w web$ /etc/hosts")
                .replaceAll("(?s) .*", "");
        assertThat(one.run(inside(one) + "curl -fsS -m 15 'http://%s/version?[1-20]'".formatted(address)))
                .as("from a member, which also reaches itself")
                .contains("first\n".repeat(20));
    }

    @Test
    @Order(6)
    void aGuestLeavesTheWorkerWhereItsPortIsTaken() {
        RunningProcess foreign = one.start("foreign", "busybox httpd -f -p 8100 -h /usr/share");
        until("the port is taken", () -> one.exitOf(SHORT, "curl -s -m 5 http://127.0.0.1:8100/") == 0);
        machines.tried(
                master,
                "instance create guest --image first --flavor small --prefer one --port 8100:80"
                        + " -- httpd -f -p 80 -h /www");
        String ask = "curl -s -m 5 http://%s:8100/version".formatted(two.address());
        until("the other worker runs it", () -> master.tried(SHORT, ask).contains("first"));
        machines.covey(master, "instance delete guest --yes");
        foreign.signal("KILL");
    }

    /** The load that starts here lasts until the last test. */
    @Test
    @Order(7)
    void itIsReachedByTlsWhileItServes() {
        load();
        master.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2"
                + " -subj /CN=www.example.org -addext subjectAltName=DNS:www.example.org"
                + " -keyout /root/www.key -out /root/www.crt 2>/dev/null");
        String add = "cluster domain add web www.example.org ";
        assertThat(machines.tried(master, add + "--cert /root/www.crt")).contains("together");
        machines.covey(master, add + "--cert /root/www.crt --key /root/www.key");
        for (LabHost worker : List.of(one, two)) {
            until(worker.name() + " serves it by TLS", () -> visit(worker).contains("first"));
        }
    }

    /** The second site is a single instance that serves one path of the same host. */
    @Test
    @Order(8)
    void aSecondSiteAndAnInboundShareItsPorts() {
        machines.covey(
                master, "instance create blog --image second --flavor small --port 8200:80 -- httpd -f -p 80 -h /www");
        machines.covey(master, "instance domain add blog www.example.org/version");
        until(
                "both workers serve it",
                () -> Stream.of(one, two).allMatch(each -> visit(each).contains("second")));
        String plain = "curl -s -m 5 -w '%%{http_code}' -H 'Host: %s' http://" + two.address();
        assertThat(master.run(plain.formatted("www.example.org"))).contains("308");
        assertThat(master.run(plain.formatted("other.example.org"))).contains("404");

        theFirstSiteRedirectsAndLogs();

        machines.covey(master, "inbound create vpn --node one --masquerade www.example.org --own-site");
        until(
                "the inbound has port 443",
                () -> one.run("ss -Hltnp 'sport = :443'").contains("xray"));
        until("the site is served through it", () -> visit(one).contains("second"));
        machines.covey(master, "inbound delete vpn --yes");
        machines.covey(master, "instance delete blog --yes");
        until("the first site has its path back", () -> visit(one).contains("first"));
    }

    private void theFirstSiteRedirectsAndLogs() {
        machines.covey(master, "cluster update web --access-log --compression");
        machines.covey(master, "cluster domain update web www.example.org --redirect-to example.org");
        String ask = "curl -sk -m 5 -w '%{redirect_url}' -H 'Host: www.example.org' https://" + two.address() + "/a?b";
        until("it redirects", () -> master.run(ask).contains("https://example.org/a?b"));
        until(
                "the request is logged",
                () -> machines.tried(master, "cluster logs web --lines 1000")
                        .lines()
                        .anyMatch(line -> line.matches("access@two \\| .* 308 .* GET www.example.org/a")));
        machines.covey(master, "cluster domain update web www.example.org --redirect-to ''");
    }

    @Test
    @Order(9)
    void itGrowsWithItsLoad() {
        until("it has grown", () -> web().path("healthy").asInt(0) > 2);
        assertThat(web().path("decisions").path(0).path("why").asString("")).contains("busy, more than 70 %");
    }

    @Test
    @Order(10)
    void theReleaseCommandDecidesTheRollout() {
        RunningProcess logs = machines.start(master, "logs", "cluster logs web -f");
        String rollout = "cluster rollout web --image second --min-ready 3 --release-command ";
        assertThat(machines.tried(master, rollout + "'echo no such table; exit 3'"))
                .contains("| no such table", "exit code 3", "keeps image 'first'");
        assertThat(machines.covey(master, rollout + "'cat /www/version'"))
                .contains("| second", "The release command succeeded", "instances are updated");
        assertThat(web().at("/rollout/mode").asString()).isEqualTo("lazy");
        String prefix = currentMember() + " | ";
        until("the log of a new instance is followed", () -> logs.output().contains(prefix));
        logs.signal("TERM");
        assertThat(machines.covey(master, "cluster logs web --lines 1")).contains(prefix);
        assertThat(asked(one, "version")).isEqualTo("second");
    }

    @Test
    @Order(11)
    void aClientKeepsItsAddressThroughTheRollout() {
        assertThat(machines.covey(master, "instance exec client cat /www/answers"))
                .as("by the address that it resolved before the roll-out")
                .contains("first")
                .doesNotContain("failed");
        until(
                "the client gets the new version",
                () -> machines.covey(master, "instance exec client cat /www/answers")
                        .contains("second"));
        machines.covey(master, "instance delete client --yes");
    }

    @Test
    @Order(12)
    void membersAreDrainedBeforeTheyEnd() {
        String member = currentMember();
        assertThat(machines.covey(master, "instance stop " + member)).contains("is stopped");
        assertThat(machines.covey(master, "instance start " + member)).contains("is running");
        // A member without requests may be gone before the command can say that it waits. That none fails shows the
        // drain.
        assertThat(machines.covey(master, "instance delete --yes " + member)).contains("deleted");
        assertThat(web().path("instances").toString()).doesNotContain('"' + member + '"');
        until(
                "it is replaced",
                () -> web().path("healthy").asInt(0) == web().path("size").asInt(1));
    }

    @Test
    @Order(13)
    void aKilledMemberIsReplaced() {
        one.run("podman kill $(podman ps -q --filter name=covey-%s)".formatted(memberOn(one)));
        until(
                "its instances are back",
                () -> web().path("healthy").asInt(0) == web().path("size").asInt(1));
    }

    @Test
    @Order(14)
    void noRequestHasFailed() {
        assertThat(failures()).as("failed requests").isEmpty();
    }

    @Test
    @Order(15)
    void noWorkerNeededARepair() {
        assertThat(machines.covey(master, "events --last 1000"))
                .as("no other program has changed a worker")
                .doesNotContain("has repaired");
    }

    @Test
    @Order(16)
    void aDeletedClusterLeavesNothingBehind() {
        machines.covey(master, "cluster delete web --yes");
        // It has the single containers of the earlier tests.
        machines.covey(master, "trash empty --forever");
        until(
                "nothing is left",
                () -> two.run("podman ps -aq").isBlank()
                        && one.run("podman ps -aq").isBlank()
                        && two.exitOf(SHORT, "curl -s -m 5 http://127.0.0.1:8000/") != 0);
        clients.forEach(client -> client.signal("KILL"));
    }

    private String memberOn(LabHost worker) {
        return web().path("instances")
                .valueStream()
                .filter(member -> member.path("nodeName").asString("").equals(worker.name()))
                .filter(member -> !member.path("leaving").asBoolean(false))
                .map(member -> member.path("id").asString())
                .findFirst()
                .orElseThrow();
    }

    /** Returns the prefix for a command in the network namespace of a member on this worker. */
    private String inside(LabHost worker) {
        return "nsenter -n -t $(podman inspect -f '{{.State.Pid}}' covey-%s) ".formatted(memberOn(worker));
    }

    private String currentMember() {
        return web().path("instances")
                .valueStream()
                .filter(each ->
                        each.path("current").asBoolean() && each.path("healthy").asBoolean())
                .map(each -> each.path("name").asString())
                .findFirst()
                .orElseThrow();
    }

    private String visit(LabHost worker) {
        String resolve = "--resolve www.example.org:443:" + worker.address();
        return master.tried(
                SHORT, "curl -sS -m 5 --cacert /root/www.crt " + resolve + " https://www.example.org/version");
    }

    private void image(String version) {
        PodmanSetup.site(master, version);
        machines.covey(master, "image import %1$s /root/%1$s.tar".formatted(version));
    }

    private void joined(LabHost host) {
        String string = machines.value(master, "join-info --role worker");
        String join = "join --node-name %s %s".formatted(host.name(), string);
        TestMachines.ready(host, machines.start(host, "join", join));
    }

    private static String asked(LabHost worker, String path) {
        return worker.tried(SHORT, "curl -s -m 5 http://127.0.0.1:8000/" + path).strip();
    }

    private JsonNode web() {
        return TestMachines.answer(master, "/v1/clusters")
                .path("items")
                .valueStream()
                .filter(cluster -> cluster.path("name").asString("").equals("web"))
                .map(cluster -> "/v1/clusters/web/" + cluster.path("id").asString())
                .map(path -> TestMachines.answer(master, path).path("elastic"))
                .findFirst()
                .orElseThrow();
    }

    /** Each request has a connection of its own. Starting curl for each would cost more than the request. */
    private void load() {
        for (int i = 0; i < CLIENTS; i++) {
            String url = "http://%s:8000/cgi-bin/work?[1-100]".formatted((i % 2 == 0 ? one : two).address());
            clients.add(master.start("load" + i, """
                    sh -c 'while curl -fsS --fail-early -m 30 -H "Connection: close" "%s" >/dev/null \
                    2>/root/load.%2$d; do :; done; date >/root/failed.%2$d'""".formatted(url, i)));
        }
    }

    private String failures() {
        return master.tried(SHORT, "tail -n 3 /root/failed.* /root/load.* 2>/dev/null")
                .lines()
                .filter(line -> !line.startsWith("==>") && !line.isBlank())
                .toList()
                .toString()
                .replace("[]", "");
    }
}
