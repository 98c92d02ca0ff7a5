package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Follows {@code docs/deploying.md} with a real registry, while a client counts every request. */
@Tag("acceptance")
@Tag("e2e")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class DeployTest {
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final String SHOP = "localhost:5000/shop:latest";
    private static final String SERVE = "trap exit TERM; echo %s $WORD >/www/index.html; httpd -f -p 80 -h /www & wait";
    private static final String CRASH = "echo no such table; exit 3";

    record Hosts(TestMachines machines, LabHost master, LabHost worker) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(DeployTest::hosts).skipAfterFailure();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost master = CLUSTER.get().master();
    private final LabHost worker = CLUSTER.get().worker();

    private static Hosts hosts(TestMachines machines) {
        TestMachines.needPodman();
        return new Hosts(machines, machines.host("master", 1), machines.host("one", 2));
    }

    @Test
    @Order(1)
    void aFirstVersionThatCrashesFailsWithItsLog() {
        PodmanSetup.prepare(worker);
        RunningProcess first = machines.start(master, "first", "create lab --no-worker");
        PodmanSetup.image(worker, "/root/web.tar");
        PodmanSetup.registry(worker, "/root/web.tar", "its-secret");
        TestMachines.ready(master, first);
        TestMachines.ready(
                worker, machines.start(worker, "join", "join " + machines.value(master, "join-info --role worker")));
        machines.covey(master, "secret create registry --user ci --from-file - <<<its-secret");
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
        assertThat(apply(SHOP, "a")).contains("1 updated").endsWith("exit 0\n");
        assertThat(page(8000)).isEqualTo("one a");
        String request = "curl -s -m 20 -o /dev/null -w \"%{http_code}\\n\" " + worker.address() + ":8000";
        master.start("client", "sh -c 'while sleep 0.1; do %s; done >/root/codes'".formatted(request));
        assertThat(apply(SHOP, "a"))
                .contains("; 0 KiB of it were new", "1 unchanged")
                .endsWith("exit 0\n");
    }

    @Test
    @Order(3)
    void aNewImageUnderTheSameTagIsDeployedWithOnlyItsNewLayer() {
        push(SERVE.formatted("two"));
        assertThat(apply(SHOP, "a"))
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
        assertThat(apply("localhost:5000/shop:none", "b")).contains("shop:none").endsWith("exit 1\n");
        push(CRASH);
        assertThat(apply(SHOP, "b")).contains("| no such table", "rolled back").endsWith("exit 1\n");
        assertThat(page(8000)).isEqualTo("two a");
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
        write("{kind: cluster, name: shop, healthPath: /missing, startupTimeoutSeconds: 5}");
        assertThat(covey("apply -f /root/shop.yaml")).contains("GET /missing").endsWith("exit 1\n");
        machines.covey(master, "cluster delete shop --yes");
    }

    @Test
    @Order(7)
    void aContainerFollowsItsImageOnlyWithAConfirmation() {
        write("""
                - {kind: image, name: app, reference: "%s", login: registry}
                - {kind: instance, name: box, image: app, ports: [{outside: 8080, inside: 80}]}
                """.formatted(SHOP));
        assertThat(covey("apply -f /root/shop.yaml"))
                .contains("instance 'box': | no such table")
                .endsWith("exit 1\n");
        push(SERVE.formatted("three"));
        assertThat(covey("apply -f /root/shop.yaml --plan")).contains("replaces its own disk");
        assertThat(covey("apply -f /root/shop.yaml")).contains("own disk").doesNotEndWith("exit 0\n");
        assertThat(covey("apply -f /root/shop.yaml --yes")).endsWith("exit 0\n");
        assertThat(page(8080)).isEqualTo("three");
        write("{kind: instance, name: box, environment: {WORD: c}}");
        assertThat(covey("apply -f /root/shop.yaml --no-wait")).endsWith("exit 0\n");
        assertThat(covey("apply -f /root/shop.yaml")).contains("Restarting").endsWith("exit 0\n");
        assertThat(page(8080)).isEqualTo("three c");
    }

    @Test
    @Order(8)
    void onlyTheFilesOfTheNamedImageRemain() {
        VpnTestCluster.until(
                "the others are pruned",
                BOUND,
                () -> master.run("ls /var/lib/covey/images").lines().count() == 3);
        assertThat(TestMachines.asked(master, "images").findValuesAsString("name"))
                .containsExactly("app");
    }

    /** Pushes the common base with one more layer, which holds this script. */
    private void push(String script) {
        worker.run(BOUND, """
                set -e
                mkdir -p /root/build && cd /root/build
                echo '%1$s' >start
                printf 'FROM localhost:5000/web:1\\nCOPY start /\\nCMD ["/bin/sh", "/start"]\\n' >Containerfile
                podman build -q --layers=false --creds ci:its-secret -t %2$s .
                podman push -q --creds ci:its-secret %2$s
                podman rmi %2$s localhost:5000/web:1
                """.formatted(script, SHOP));
    }

    private String apply(String image, String word) {
        write("""
                {kind: cluster, name: shop, image: "%s", memoryBytes: 64MiB, port: 8000, instancePort: 80,
                 maxSize: 1, healthPath: /, rollout: {minReady: 1}, environment: {WORD: %s}}
                """.formatted(image, word));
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
}
