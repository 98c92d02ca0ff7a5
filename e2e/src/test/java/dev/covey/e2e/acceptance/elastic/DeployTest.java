package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows {@code docs/deploying.md} with a real registry, while a client counts every request. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class DeployTest {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final String SHOP = "localhost:5000/shop:latest";
    /** Each image answers a health path of its own. */
    private static final String SERVE =
            "trap exit TERM; echo %1$s $WORD >/www/index.html; echo >/www/%1$s; httpd -f -p 80 -h /www & wait";

    private static final String CRASH = "echo no such table; exit 3";

    private static final String WITH_DATA = "COPY --chown=33:33 start /www/files/theme\nVOLUME /www/db";

    private static final String COMPOSE = """
            name: app
            services:
              web:
                image: localhost:5000/shop
                ports: ["8001:80"]
                volumes: ["files:/www/files"]
                x-covey: {login: registry, healthPath: /, diskBytes: 100MiB, rollout: {minReady: 1}}
              queue:
                image: localhost:5000/web:1
                user: "33"
                working_dir: /www
                shm_size: 1m
                ulimits: {nofile: {soft: 512, hard: 600}, nproc: 4096}
                entrypoint: [sh, -c]
                command:
                  - while sleep 1; do echo "$$(busybox id -u) in $$PWD, $$(ulimit -n) files:"
                    $$(busybox wget -qO- web/files/new); done
                healthcheck: {test: busybox grep -q size=1024k /proc/mounts}
                depends_on: {web: {condition: service_healthy}}
                x-covey: {login: registry}
              report:
                image: localhost:5000/web:1
                command: sh -c 'echo $WORD $$(cat /files/new); echo >/files/new; exit 7'
                volumes: ["files:/files:ro"]
                x-covey: {login: registry, cron: "30 2 * * *"}
            volumes:
              files: {x-covey: {bytes: 300MiB}}
            """;

    record Hosts(TestMachines machines, LabHost master, LabHost worker) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(DeployTest::hosts).skipAfterFailure();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost master = CLUSTER.get().master();
    private final LabHost worker = CLUSTER.get().worker();

    private static Hosts hosts(TestMachines machines) {
        TestMachines.needPodman();
        LabHost master = machines.host("master", 1);
        LabHost worker = machines.host("one", 2);
        PodmanSetup.prepare(worker);
        RunningProcess first = machines.start(master, "first", "create lab --no-worker");
        PodmanSetup.image(worker, "/root/web.tar");
        PodmanSetup.registry(worker, "/root/web.tar", "its-secret");
        TestMachines.ready(master, first);
        TestMachines.ready(
                worker, machines.start(worker, "join", "join " + machines.value(master, "join-info --role worker")));
        machines.covey(master, "node update one --label image-pulls=trusted");
        machines.covey(master, "secret create registry --user ci --from-file - <<<its-secret");
        return new Hosts(machines, master, worker);
    }

    @Test
    @Order(1)
    void aFirstVersionThatCrashesFailsWithItsLog() {
        push(CRASH);
        assertThat(covey("cluster create shop --port 8000 --instance-port 81 --login registry --image " + SHOP))
                .contains("| no such table", "crashed 3 times", "exit code 3")
                .endsWith("exit 1\n");
    }

    /** The client that starts here runs through all roll-outs. */
    @Test
    @Order(2)
    void aFileRepairsItAndChangesNothingTheSecondTime() {
        push(SERVE.formatted("one"));
        assertThat(apply(SHOP, "a", "/one")).contains("1 updated").endsWith("exit 0\n");
        assertThat(page(8000)).isEqualTo("one a");
        startClient(8000, 20, "%{http_code}", "codes");
        assertThat(apply(SHOP, "a", "/one"))
                .contains("; 0 KiB of it were new", "1 unchanged")
                .endsWith("exit 0\n");
    }

    @Test
    @Order(3)
    void aNewImageUnderTheSameTagIsDeployedWithOnlyItsNewLayer() {
        push(SERVE.formatted("two"));
        assertThat(apply(SHOP, "a", "/two"))
                .containsPattern("; [1-9][0-9]? KiB of it were new")
                .contains("1 updated")
                .endsWith("exit 0\n");
        assertThat(page(8000)).isEqualTo("two a");
        assertThat(master.run("find /var/lib/covey/images -size +100k")).hasLineCount(1);
        assertThat(machines.outputs()).contains("the engine had 1 of its 2 layers");
    }

    @Test
    @Order(4)
    void aMissingTagAndABadImageFailAndChangeNothing() {
        assertThat(apply("localhost:5000/shop:none", "b", "/two"))
                .contains("shop:none")
                .endsWith("exit 1\n");
        push(CRASH);
        assertThat(apply(SHOP, "b", "/three"))
                .contains("| no such table", "rolled back")
                .endsWith("exit 1\n");
        assertThat(page(8000)).isEqualTo("two a");
        assertThat(covey("service logs shop --since 1h --grep 'SUCH (table|row)' -i"))
                .as("the logs of replaced instances")
                .contains("shop-1 ", "no such table");
        assertThat(covey("service logs shop --until 1h")).isEqualTo("exit 0\n");
    }

    @Test
    @Order(5)
    void aRollbackServesTheVersionBeforeAndNoRequestHasFailed() {
        assertThat(covey("cluster rollback shop")).endsWith("exit 0\n");
        assertThat(page(8000)).isEqualTo("one a");
        assertThat(covey("cluster history shop"))
                .containsPattern("5 .*Current.*rollback to 2\\s+4 .*Failed.*environment, image\\s+3 .*Replaced");
        assertThat(master.run("cat /root/codes").lines()).hasSizeGreaterThan(10).containsOnly("200");
    }

    @Test
    @Order(6)
    void aChangeWithoutANewVersionIsCheckedToo() {
        for (String verb : List.of("update", "rollout")) {
            assertThat(covey("service %1$s shop --health-path /no-%1$s".formatted(verb)))
                    .contains("the previous one is back", "GET /no-" + verb)
                    .endsWith("exit 1\n");
            VpnTestCluster.until(
                    "it serves again", () -> covey("service show shop").contains("Active"));
        }
        assertThat(covey("service update shop --health-path /index.html")).endsWith("exit 0\n");
        write("{kind: cluster, name: shop, healthPath: /missing, startupTimeoutSeconds: 5}");
        assertThat(covey("apply -f /root/shop.yaml"))
                .contains("the previous one is back", "GET /missing")
                .endsWith("exit 1\n");
        machines.covey(master, "cluster delete shop --yes");
    }

    @Test
    @Order(7)
    void aContainerFollowsItsImageAndItsOldFilesGoToTheTrash() {
        write("""
                - {kind: image, name: app, reference: "%s", login: registry}
                - {kind: instance, name: box, image: app, ports: [{outside: 8080, inside: 80}]}
                """.formatted(SHOP));
        assertThat(covey("apply -f /root/shop.yaml"))
                .contains("instance 'box': | no such table")
                .endsWith("exit 1\n");
        push(SERVE.formatted("three"));
        assertThat(covey("apply -f /root/shop.yaml")).endsWith("exit 0\n");
        assertThat(page(8080)).isEqualTo("three");
        assertThat(TestMachines.trash(master)).contains("shop", "box");
        write("{kind: instance, name: box, environment: {WORD: c}}");
        assertThat(covey("apply -f /root/shop.yaml --no-wait")).endsWith("exit 0\n");
        assertThat(covey("apply -f /root/shop.yaml")).contains("Restarting").endsWith("exit 0\n");
        assertThat(page(8080)).isEqualTo("three c");
    }

    @Test
    @Order(8)
    void onlyTheFilesOfTheNamedImageRemainOnceTheTrashIsEmptied() {
        assertThat(master.run("ls /var/lib/covey/images").lines()).hasSizeGreaterThan(3);
        machines.covey(master, "trash empty --forever");
        VpnTestCluster.until(
                "the others are pruned",
                BOUND,
                () -> master.run("ls /var/lib/covey/images").lines().count() == 3);
        assertThat(TestMachines.asked(master, "images").findValuesAsString("name"))
                .containsExactly("app");
    }

    @Test
    @Order(9)
    void aComposeFileDeploysASiteWithDataAQueueWorkerAndAJob() {
        push(SERVE.formatted("one"), WITH_DATA);
        write(COMPOSE);
        master.run("echo WORD=nightly >/root/.env");
        assertThat(covey("apply -f /root/shop.yaml")).endsWith("exit 0\n");
        assertThat(site("files/theme")).as("the volume has the image's files").isEqualTo(SERVE.formatted("one"));
        assertThat(
                        covey(
                                "instance exec app-web-1 -- sh -c 'busybox stat -c %u /www/files/theme; echo upload >/www/files/new; echo row >/www/db/new'"))
                .startsWith("33\n");
        VpnTestCluster.until(
                "the worker reaches the site by its name",
                () -> machines.covey(master, "project logs app queue").contains("33 in /www, 512 files: upload"));

        assertThat(covey("job run app-report"))
                .contains("nightly upload", "Read-only")
                .endsWith("exit 7\n");
        assertThat(covey("job runs app-report")).containsPattern("app-report-run-.*exit code 7");
        assertThat(covey("job logs app-report")).contains("nightly upload");
        VpnTestCluster.until("the alarm", () -> covey("events").contains("Job 'app-report' has a failed run"));
    }

    @Test
    @Order(10)
    void aProgramThatAsksOnlyDnsFindsTheNamesOfItsNetwork() {
        for (String name : List.of("web", "app-web.cluster.internal", "app-web-1")) {
            assertThat(covey("instance exec app-queue-1 -- busybox nslookup %s.".formatted(name)))
                    .containsPattern("Name:\\s+%s\\s+Address: (169\\.254|10)\\.".formatted(name))
                    .endsWith("exit 0\n");
        }
        assertThat(covey("node show one")).doesNotContain("dnsmasq");
    }

    /** The good version also names a volume at the image's VOLUME. */
    @Test
    @Order(11)
    void theSiteKeepsItsFilesAndItsRequestsThroughAGoodAndABadVersion() {
        startClient(8001, 100, "%{http_code} %{time_total}", "visits");
        String automatic =
                TestMachines.asked(master, "volumes/app-web-db").path("id").asString();
        push(SERVE.formatted("two"), WITH_DATA);
        write(COMPOSE.replace("files:/www/files", "files:/www/files\", \"db:/www/db")
                + "  db: {x-covey: {bytes: 300MiB}}");
        assertThat(covey("apply -f /root/shop.yaml")).endsWith("exit 0\n");
        assertThat(TestMachines.asked(master, "volumes/app-db").path("id").asString())
                .as("the same volume under its new name")
                .isEqualTo(automatic);
        System.out.println("The longest request: " + master.run("sort -k2 -n /root/visits | tail -n 1"));
        push(CRASH, WITH_DATA);
        assertThat(covey("apply -f /root/shop.yaml"))
                .contains("| no such table", "rolled back")
                .endsWith("exit 1\n");

        assertThat(Stream.of("", "files/new", "db/new").map(this::site)).containsExactly("two", "upload", "row");
        assertThat(master.run("cut -c1-3 /root/visits").lines())
                .hasSizeGreaterThan(10)
                .containsOnly("200");
    }

    @Test
    @Order(12)
    void deletingTheServiceKeepsItsNamedVolumes() {
        VpnTestCluster.until(
                "the engine has no volume",
                () -> worker.run("podman volume ls -q").isBlank());
        assertThat(covey("service delete app-web")).endsWith("exit 0\n");

        assertThat(TestMachines.trash(master)).contains("app-web");
        assertThat(covey("volume list")).contains("app-db", "app-files");
        assertThat(covey("job run app-report -- cat /files/new")).isEqualTo("upload\nexit 0\n");
    }

    /** The client keeps its source port, and the container gets another address in each start. */
    @Test
    @Order(13)
    void aUdpClientFollowsAHostPortToTheNextVersion() {
        PodmanSetup.socatImage(master, "/root/socat.tar");
        machines.covey(master, "image import socat /root/socat.tar");
        String echo = " -- sh -c 'trap exit TERM; socat UDP-RECVFROM:53,fork SYSTEM:\"read x; echo $WORD\" & wait'";
        assertThat(covey("service create dns --image socat --env WORD=one --host-port 53:53/udp" + echo))
                .endsWith("exit 0\n");
        awaitDatagram("one");
        assertThat(covey("instance create other --image socat --port 53:53/udp" + echo))
                .contains("Port 53/udp of node 'one' is in use by service 'dns'");
        write("[OPTIONS]\nenable: 1\n[CLUSTER dns]\nIN ACCEPT -p udp -dport 53 -source " + master.address());
        machines.covey(master, "firewall apply /root/shop.yaml");
        VpnTestCluster.until("the rules are confirmed", () -> machines.exit(master, "firewall confirm --force") == 0);
        assertThat(covey("instance exec app-queue-1 -- busybox nslookup queue."))
                .as("neither the port nor its rules affect the network's own name server")
                .endsWith("exit 0\n");

        assertThat(covey("cluster rollout dns --env WORD=two --min-ready 1")).endsWith("exit 0\n");
        awaitDatagram("two");

        machines.covey(master, "instance stop dns-1");
        assertThat(covey("cluster rollout dns --env WORD=three"))
                .contains("'covey instance start dns-1'")
                .endsWith("exit 1\n");
    }

    private void awaitDatagram(String answer) {
        String ask = "echo | socat -t 0.3 - UDP:%s:53,sourceport=40000".formatted(worker.address());
        VpnTestCluster.until(
                "the answer is " + answer, () -> master.tried(BOUND, ask).contains(answer));
    }

    private String site(String path) {
        return master.run(BOUND, "curl -sS -m 100 %s:8001/%s".formatted(worker.address(), path))
                .strip();
    }

    private void push(String script) {
        push(script, "");
    }

    /** Pushes the common base with one more layer, which holds this script, and with further instructions. */
    private void push(String script, String instructions) {
        worker.run(BOUND, """
                set -e
                mkdir -p /root/build && cd /root/build
                echo '%1$s' >start
                printf 'FROM localhost:5000/web:1\\nCOPY start /\\nCMD ["/bin/sh", "/start"]\\n' >Containerfile
                echo '%3$s' >>Containerfile
                podman build -q --layers=false --creds ci:its-secret -t %2$s .
                podman push -q --creds ci:its-secret %2$s
                podman rmi %2$s localhost:5000/web:1
                """.formatted(script, SHOP, instructions));
    }

    private String apply(String image, String word, String healthPath) {
        write("""
                {kind: cluster, name: shop, image: "%s", memoryBytes: 64MiB, port: 8000, instancePort: 80,
                 maxSize: 1, healthPath: %s, rollout: {minReady: 1}, environment: {WORD: %s}}
                """.formatted(image, healthPath, word));
        return covey("apply -f /root/shop.yaml");
    }

    private void write(String yaml) {
        master.run("cat >/root/shop.yaml <<'END'\n" + yaml + "\nEND");
    }

    /** Runs a command once, and returns its output followed by its exit code. */
    private String covey(String arguments) {
        String output = master.run(BOUND, machines.command(arguments) + " 2>&1 && echo exit 0 || echo exit $?");
        System.out.println(output);
        return output;
    }

    private String page(int port) {
        return master.run("curl -sS -m 20 %s:%d".formatted(worker.address(), port))
                .strip();
    }

    /**
     * Requests a page ten times a second, each time on a new connection, and writes a line for each request to a file
     * in /root. One curl sends all requests, because its start costs far more than a request does.
     */
    private void startClient(int port, int timeoutSeconds, String lineFormat, String file) {
        master.start(file, """
                stdbuf -oL curl -s --rate 10/s -m %d -H 'Connection: close' -w '%s\\n' \
                    -o /dev/null '%s:%d/?[1-20000]' >/root/%s
                """.formatted(timeoutSeconds, lineFormat, worker.address(), port, file));
    }
}
