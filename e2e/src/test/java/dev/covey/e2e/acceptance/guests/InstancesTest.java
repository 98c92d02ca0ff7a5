package dev.covey.e2e.acceptance.guests;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Guests run on workers, whatever becomes of agents and masters, and go when they are deleted. */
@Tag("acceptance")
@Tag("debian13")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class InstancesTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(20);

    private static final long MKNOD_AND_NET_RAW = (1L << 27) | (1L << 13);

    /** Gives the window another size once something runs in it. */
    private static final String RESIZE = "(sleep 2; stty -F /dev/tty cols 132 rows 43)";

    private static final String UNTIL_RESIZED = "until busybox stty size | busybox grep 132; do sleep 1; done";

    /** A web server that says whose it is, and since when there has been its disk. */
    private static final String RUN =
            "-- /bin/sh -c 'echo one; echo two; hostname >/www/index.html; [ -e /www/since ] || cat"
                    + " /proc/sys/kernel/random/uuid >/www/since; trap exit TERM; httpd -f -p 80 -h /www & wait'";

    @RegisterExtension
    static final ClassCluster<Scenario> CLUSTER = new ClassCluster<>(machines -> {
        TestMachines.needPodman();
        return new Scenario(machines);
    });

    @Test
    @Order(1)
    void guestsArePlacedOnWorkersWithCapacity() {
        CLUSTER.get().place();
    }

    @Test
    @Order(2)
    void aCrashIsListedAsAFailure() {
        CLUSTER.get().oneCrashesAndIsDeleted();
    }

    @Test
    @Order(3)
    void logsAndExecWork() {
        CLUSTER.get().peopleLookIntoIt();
    }

    @Test
    @Order(4)
    void aMigrationSendsOnlyTheChangesInItsPause() {
        CLUSTER.get().itMigratesWithOnlyItsChanges();
    }

    @Test
    @Order(5)
    void oneWorkerPullsAnImageForAll() {
        CLUSTER.get().oneWorkerAsksARegistryForAll();
    }

    @Test
    @Order(6)
    void aSecretReachesOnlyItsWorkerAndANewValueRestartsItsUser() {
        CLUSTER.get().useSecrets();
    }

    @Test
    @Order(7)
    void aGuestReachesOnlyTheInternetAndTheAllowList() {
        CLUSTER.get().filterEgress();
    }

    @Test
    @Order(8)
    void instancesReachEachOtherOnlyInTheirNetwork() {
        CLUSTER.get().useNetworks();
    }

    @Test
    @Order(9)
    void instancesRunWithoutAgentAndMaster() {
        CLUSTER.get().loseAgentAndMaster();
    }

    @Test
    @Order(10)
    void aDeletedInstanceReturnsFromTheTrashUntilThatIsEmptied() {
        CLUSTER.get().deleteRestoreAndErase();
    }

    @Test
    @Order(11)
    void theLogOfACrashOutlivesItsContainer() {
        CLUSTER.get().readOldLog();
    }

    static final class Scenario {
        private final TestMachines machines;
        private final LabHost master;
        private final LabHost one;
        private final LabHost two;
        private @Nullable RunningProcess first;
        private @Nullable RunningProcess agent;

        Scenario(TestMachines machines) {
            this.machines = machines;
            master = machines.host("master", 1);
            one = machines.host("one", 2);
            two = machines.host("two", 3);
            PodmanSetup.prepare(one);
            PodmanSetup.prepare(two);
        }

        void place() {
            first = TestMachines.ready(master, machines.start(master, "first", "create lab --no-worker"));
            PodmanSetup.image(master, "/root/web.tar");
            assertThat(machines.covey(master, "image import web /root/web.tar")).contains("is ready");
            assertThat(machines.covey(master, "image import web /root/web.tar"))
                    .as("once more")
                    .contains("is ready");
            assertThat(machines.tried(master, "image import bad /etc/passwd")).contains("not a tar file");
            machines.covey(master, "flavor create small --cpu 0.5 --memory 64MiB --disk 100MB");

            agent = joined(one);
            joined(two);
            until(
                    "the workers say what they have",
                    () -> machines.exit(master, create("a", "--apart web --env GREETING=hello")) == 0);
            machines.covey(
                    master, create("b", "--apart web --cap-add NET_RAW,MKNOD,NEW_PRIVILEGES --max-processes 77"));
            assertThat(machines.tried(master, create("c", "--apart web").replace("8080", "8079")))
                    .contains("No worker can take it", "2 with another 'web'");
            serves("a");
            serves("b");
            assertThat(machines.covey(master, "instance list -o json")).doesNotContain("hello");
            assertThat(machines.tried(master, "image delete web --yes")).contains("'a' and 2 more");
            assertThat(machines.tried(master, "node remove one --yes")).contains("Delete them first");

            assertPrivileges("a", 0, 2048);
            assertPrivileges("b", MKNOD_AND_NET_RAW, 77);
            assertThat(machines.covey(master, "instance exec a cat /proc/1/status"))
                    .contains("NoNewPrivs:\t1");
            assertThat(machines.covey(master, "instance exec a cat /proc/self/status"))
                    .contains("NoNewPrivs:\t1");
            assertThat(machines.covey(master, "instance exec b cat /proc/1/status"))
                    .contains("NoNewPrivs:\t0");
        }

        void filterEgress() {
            LabHost place = placeOf("a");
            LabHost outside = machines.host("outside", 40);
            machines.covey(master, "network create wide --range 10.78.0.0/16");
            for (String address : List.of("11.77.0.40", "10.78.0.40", "169.254.169.254")) {
                outside.address(address + "/32");
                place.route(address + " dev eth0");
            }
            outside.start("web", "busybox httpd -f -p 8000");
            place.start("web", "busybox httpd -f -p 8000");
            until("the worker reaches them all", () -> reached(place, "").size() == 7);

            // A network with the range of other machines gives no access to them.

            machines.covey(
                    master,
                    "instance create sly --image web --flavor small --network wide --node %s %s"
                            .formatted(place.name(), "-- /bin/sh -c 'trap exit TERM; while sleep 1; do :; done'"));
            place.run(inside("sly") + " ip route add 10.78.0.40 via 10.78.0.1");
            assertThat(reached(place, inside("sly"))).containsExactly("internet");
            machines.covey(master, "instance delete sly");
            machines.covey(master, "network delete wide --yes");

            String guest = inside("a");
            assertThat(reached(place, guest)).containsExactly("internet");
            machines.covey(master, "cluster update --guest-allow-network 0.0.0.0/0");
            until(
                    "a range opens no node",
                    () -> reached(place, guest).equals(List.of("internet", "neighbour", "routed")));
            machines.covey(master, "cluster update --guest-allow-network " + place.address());
            until("an address does", () -> reached(place, guest).equals(List.of("internet", "worker")));
            machines.covey(master, "cluster update --guest-allow-network ''");
            until("all is closed again", () -> reached(place, guest).equals(List.of("internet")));

            place.run("nft delete table inet $(nft list tables | grep -o 'cvy-.*-egress')");
            until("the filter returns", () -> reached(place, guest).equals(List.of("internet")));
        }

        /** Returns which of some ports accept a connection from a command with this prefix. */
        private List<String> reached(LabHost place, String prefix) {
            return place.run(BOUND, """
        try() { ! %s timeout 5 bash -c ": </dev/tcp/${2/://}" 2>/dev/null || echo $1; }
        try internet 11.77.0.40:8000; try metadata 169.254.169.254:8000; try neighbour 10.77.0.40:8000
        try routed 10.78.0.40:8000
        try worker %s:8000; try console 10.77.0.1:8443; try agents 10.77.0.1:8444
        """.formatted(prefix, place.address()))
                    .lines()
                    .toList();
        }

        private String inside(String instance) {
            return "nsenter -n -t $(podman inspect -f '{{.State.Pid}}' covey-%s)"
                    .formatted(TestMachines.asked(master, "instances/" + instance)
                            .path("id")
                            .asString(""));
        }

        void useNetworks() {
            agent = theyReachEachOtherInTheirNetworkOnly(Objects.requireNonNull(agent));
        }

        void loseAgentAndMaster() {
            itGoesOnWithoutAgentAndMaster(Objects.requireNonNull(first), Objects.requireNonNull(agent));
        }

        void readOldLog() {
            assertThat(machines.tried(master, "instance logs crash"))
                    .as("after its container was erased")
                    .contains("last words", "code 3");
        }

        private static String create(String name, String more) {
            return "instance create %s --image web --flavor small --port 8080:80 %s %s".formatted(name, more, RUN);
        }

        private RunningProcess joined(LabHost host) {
            String string = machines.value(master, "join-info --role worker");
            String join = "join --node-name %s %s".formatted(host.name(), string);
            return TestMachines.ready(host, machines.start(host, "join", join));
        }

        private LabHost placeOf(String instance) {
            return machines.covey(master, "instance explain " + instance).contains("is on 'one'") ? one : two;
        }

        private void serves(String instance) {
            LabHost place = placeOf(instance);
            until(
                    instance + " answers",
                    () -> master.tried(SHORT, "curl -s -m 5 http://" + place.address() + ":8080/")
                            .strip()
                            .equals(instance));
        }

        private void assertPrivileges(String instance, long capabilities, int processes) {
            String cat = "instance exec " + instance + " cat ";
            String bounding =
                    machines.covey(master, cat + "/proc/1/status").replaceAll("(?s).*CapBnd:.([0-9a-f]+).*", "$1");
            assertThat(Long.parseLong(bounding, 16) & MKNOD_AND_NET_RAW).isEqualTo(capabilities);
            assertThat(machines.covey(master, cat + "/sys/fs/cgroup/pids/pids.max"))
                    .isEqualTo(processes + "\n");
        }

        void oneCrashesAndIsDeleted() {
            machines.covey(
                    master,
                    "instance create crash --image web --flavor small --no-wait -- /bin/sh -c 'echo"
                            + " last words; exit 3'");
            until(
                    "its failure is listed",
                    () -> machines.covey(master, "instance failures").contains("code 3"));
            machines.covey(master, "instance delete crash");
        }

        void peopleLookIntoIt() {
            assertThat(machines.covey(master, "instance logs a --lines 1")).isEqualTo("two\n");
            assertThat(machines.covey(master, "instance exec a -- env")).contains("GREETING=hello");
            assertThat(machines.exit(master, "instance exec a -- sh -c 'exit 7'"))
                    .isEqualTo(7);
            assertThat(machines.tried(master, "instance exec a nothing-like-that"))
                    .contains("nothing-like-that");
            String sum = "head -c 3000000 /dev/urandom | tee /root/bytes | sha256sum";
            String sent = master.run(sum);
            String back = master.run(
                    BOUND, machines.command("instance exec a cat") + " </root/bytes 2>/dev/null | sha256sum");
            assertThat(back).as("bytes there and back").isEqualTo(sent);
            String since = asked(placeOf("a"), "since");
            String screen = master.run(
                    BOUND,
                    "printf 'tty; %s; exit 3\\n' | script -qec \"%s & ".formatted(UNTIL_RESIZED, RESIZE)
                            + machines.command("instance exec a")
                            + "\" /dev/null; echo code $?");
            assertThat(screen).contains("/dev/pts/", "43 132", "code 3");

            assertThat(machines.covey(master, "instance restart a")).contains("is restarting");
            until(
                    "it has begun twice",
                    () -> machines.covey(master, "instance logs a").equals("one\ntwo\none\ntwo\n"));
            serves("a");
            assertThat(asked(placeOf("a"), "since")).as("its disk").isEqualTo(since);
        }

        void itMigratesWithOnlyItsChanges() {
            machines.covey(
                    master,
                    "instance create mover --image web --flavor small --prefer one -- sh -c 'trap \"busybox rm /www/pid;"
                            + " echo down >>/www/log; exit\" TERM; busybox ls /www; echo $$ >/www/pid;"
                            + " while :; do sleep 1 & wait; done'");
            machines.covey(master, "instance exec mover -- busybox dd if=/dev/urandom of=/www/big bs=1M count=20");
            for (String target : List.of("two", "one")) {
                String log = machines.covey(master, "instance migrate mover " + target);
                System.out.println(log);
                assertThat(log).containsPattern("Sent the last [0-9]{1,2} KiB");
                until(
                        "it has started with what it left at its shutdown",
                        () -> machines.tried(master, "instance logs mover").equals("big\nlog\n"));
            }
            assertThat(machines.covey(master, "instance exec mover cat /www/log"))
                    .isEqualTo("down\ndown\n");
            machines.covey(master, "instance delete mover");
        }

        /** Only one of them can reach it. */
        void oneWorkerAsksARegistryForAll() {
            PodmanSetup.image(one, "/root/web.tar");
            String reference = PodmanSetup.registry(one, "/root/web.tar", "its-secret");
            String pull = "image pull pulled %s --node one".formatted(reference);
            String login = " --login registry";
            machines.covey(master, "secret create registry --user ci --from-file - <<<another");
            assertThat(machines.tried(master, pull + login)).contains("image-pulls=trusted");
            machines.covey(master, "node update one --label image-pulls=trusted");
            assertThat(machines.tried(master, pull)).contains(reference, "authentication");
            assertThat(machines.tried(master, pull + login)).contains(reference, "authentication");
            machines.covey(master, "secret update registry --from-file - <<<its-secret");
            assertThat(machines.tried(master, "image pull pulled localhost:5000/none --node one" + login))
                    .contains("localhost:5000/none:latest")
                    .doesNotContain("authentication");
            machines.covey(master, pull + login);
            assertThat(machines.covey(master, "image list")).containsPattern("pulled .* ready");
            assertThat(machines.covey(master, pull + login)).contains("; 0 KiB of it were new");
            assertThat(machines.tried(master, pull.replace("pulled", "web") + login))
                    .contains("already an image");
            // As after a restore.
            master.run("rm /var/lib/covey/images/"
                    + TestMachines.asked(master, "images/pulled").path("digest").asString());
            until(
                    "the master warns of it",
                    () -> machines.tried(master, "nodes").contains("other workers: 'pulled'"));
            machines.covey(master, pull + login);
            until("the warning ends", () -> !machines.tried(master, "nodes").contains("'pulled'"));
            String digest =
                    one.run("cat /root/registry/docker/registry/v2/repositories/web/_manifests/tags/1/current/link");
            machines.covey(master, "image pull pinned localhost:5000/web@" + digest.strip() + " --node one" + login);
            machines.covey(master, "image delete pinned --yes");
            assertThat(one.run("podman images")).as("nothing is left").doesNotContain("5000");
        }

        void useSecrets() {
            machines.covey(master, "secret create word --from-file - <<<first-word");
            machines.covey(master, "secret create key --from-file - <<<first-key");
            machines.covey(
                    master,
                    "instance create vault --image web --flavor small --node one --secret WORD=word --secret"
                            + " /run/secrets/key=key -- /bin/sh -c 'trap exit TERM; while sleep 1; do :; done'");
            String read = "instance exec vault -- sh -c 'echo $WORD; cat /run/secrets/key /kept'";
            machines.covey(master, "instance exec vault -- sh -c 'echo , kept >/kept'");
            assertThat(machines.covey(master, read)).isEqualTo("first-word\nfirst-key, kept\n");
            String container = "covey-"
                    + TestMachines.asked(master, "instances/vault").path("id").asString("");
            assertThat(one.run("podman exec --user 1234 %s cat /run/secrets/key".formatted(container)))
                    .contains("first-key");
            assertThat(machines.exit(master, "instance exec vault -- sh -c 'echo >/run/secrets/key'"))
                    .isNotZero();
            assertThat(filesWith(one, "first-key")).isNotBlank();
            assertThat(filesWith(two, "first-key")).as("another worker").isBlank();
            assertThat(machines.covey(master, "instance snapshot vault vault-2"))
                    .contains("masters");
            assertThat(filesWith(master, "first-key\\|first-word"))
                    .as("the store, the log and the snapshot")
                    .isBlank();
            machines.covey(master, "image delete vault-2 --yes");

            assertThat(machines.covey(master, "secret update word --from-file - <<<second-word"))
                    .contains("Instance 'vault' restarts");
            machines.covey(master, "secret update key --from-file - <<<second-key");
            until(
                    "it has the new values",
                    () -> machines.tried(master, read).equals("second-word\nsecond-key, kept\n"));
            assertThat(machines.covey(master, "instance failures")).doesNotContain("vault");
            until(
                    "the old values are erased",
                    () -> filesWith(one, "first-key\\|first-word").isBlank());

            assertThat(machines.tried(master, "secret delete key --yes")).contains("in use by 'vault'");
            machines.covey(master, "instance delete vault");
            machines.covey(master, "secret delete key --yes");
        }

        private static String filesWith(LabHost host, String pattern) {
            return host.run("grep -rla -D skip '%s' /var/lib/covey || :".formatted(pattern));
        }

        private RunningProcess theyReachEachOtherInTheirNetworkOnly(RunningProcess agent) {
            until(
                    "only the bridge of instances without a network is there",
                    () -> interfaces(one).size() == 1 && interfaces(two).size() == 1);
            List<List<String>> shared = List.of(interfaces(one), interfaces(two));
            master.run("ssh-keygen -q -t ed25519 -N '' -f /root/key");
            master.run("printf '#!/bin/sh\nhostname >/www/first\n' >/root/first.sh");
            machines.covey(master, "keypair create ops --public-key /root/key.pub");
            machines.covey(master, "network create back");
            machines.covey(master, "network create other --range 10.201.0.0/24");
            inNetwork("left", one, "back");
            inNetwork("right", two, "back");
            inNetwork("stranger", one, "other");
            String right = addressOf("right");
            assertThat(machines.covey(master, "instance exec right -- cat /root/.ssh/authorized_keys"))
                    .isEqualTo(master.run("cat /root/key.pub"));
            until("one reaches the other", () -> heard(one, "left", right).equals("right"));
            assertThat(machines.covey(master, "instance exec left -- busybox wget -q -O -" + " http://right/first"))
                    .as("by name")
                    .isEqualTo("right\n");
            RunningProcess restarted = containersSurvive(agent);
            assertThat(heard(two, "right", addressOf("left"))).isEqualTo("left");
            assertThat(heard(one, "stranger", right)).as("another network").isEmpty();
            assertThat(two.tried(SHORT, "curl -s -m 5 http://127.0.0.1:8081/first")
                            .strip())
                    .as("a published port")
                    .isEqualTo("right");
            new NetworkCutOff(machines, master, one).assertTheWorkerUndoesIt("stranger");
            assertThat(machines.tried(master, "network delete back --yes")).contains("'left'");
            for (String each : List.of("left", "right", "stranger")) {
                machines.covey(master, "instance delete " + each);
            }
            machines.covey(master, "image delete pulled --yes");
            machines.covey(master, "network delete back --yes");
            machines.covey(master, "keypair delete ops --yes");
            until(
                    "the containers in the trash keep no network",
                    () -> interfaces(one).equals(shared.get(0))
                            && interfaces(two).equals(shared.get(1)));
            return restarted;
        }

        private static List<String> interfaces(LabHost host) {
            return host.run("ls /sys/class/net | grep cvy- || :").lines().toList();
        }

        /** Restarts the agent, whose session must hold nothing that containers depend on. */
        private RunningProcess containersSurvive(RunningProcess agent) {

            String helpers = ("ps -o pid=,sid=,comm= -p $(pgrep -d, --ns $$ --nslist net -f '^[^ ]*(podman"
                            + " system|wireguard-go)'),$(podman inspect -f '{{.State.ConmonPid}}'"
                            + " covey-%s)")
                    .formatted(TestMachines.asked(master, "instances/left")
                            .path("id")
                            .asString(""));
            String before = one.run(helpers);
            String session = one.run("ps -o sid= -p $(pgrep --ns $$ --nslist net -o java)")
                    .strip();
            assertThat(before).contains("podman", "conmon").doesNotContain(" " + session + " ");
            agent.signal("TERM");
            var _ = agent.await(BOUND);
            assertThat(heard(two, "right", addressOf("left"))).isEqualTo("left");
            RunningProcess restarted = TestMachines.ready(one, machines.start(one, "restarted", "server"));
            String byName = "instance exec left -- busybox wget -q -O - http://right/first";
            until("names resolve", () -> machines.tried(master, byName).equals("right\n"));
            assertThat(one.run(helpers)).as("the same processes").isEqualTo(before);
            return restarted;
        }

        private void inNetwork(String name, LabHost place, String network) {
            machines.covey(
                    master,
                    "instance create %s --image pulled --flavor small --node %s --network %s --keypair ops"
                                    .formatted(name, place.name(), network)
                            + " --user-data /root/first.sh --port %s:80 -- sh -c 'trap exit TERM; httpd -f -p 80 -h /www & wait'"
                                    .formatted(name.equals("stranger") ? "8082" : "8081"));
        }

        private String addressOf(String instance) {
            return TestMachines.asked(master, "instances/" + instance)
                    .path("address")
                    .asString("");
        }

        /** What an instance gets from an address. */
        private String heard(LabHost place, String instance, String address) {
            return place.tried(SHORT, "%s curl -s -m 5 http://%s/first".formatted(inside(instance), address))
                    .strip();
        }

        private void itGoesOnWithoutAgentAndMaster(RunningProcess first, RunningProcess agent) {
            String onOne = placeOf("a") == one ? "a" : "b";
            agent.signal("KILL");
            assertThat(agent.await(BOUND)).isNotZero();
            serves(onOne);
            first.signal("KILL");
            assertThat(first.await(BOUND)).isNotZero();
            machines.start(one, "back", "server");
            one.run("podman kill $(podman ps -q)");
            until(
                    "its worker starts it again without a master",
                    () -> !one.run("podman ps -q").isBlank());
            TestMachines.ready(master, machines.start(master, "again", "server"));
            until("all is well", () -> running() == 2);
            serves(onOne);
        }

        private long running() {
            return machines.covey(master, "instance list")
                    .lines()
                    .filter(line -> line.contains("Running"))
                    .count();
        }

        private static String asked(LabHost place, String path) {
            return place.tried(SHORT, "curl -s -m 5 http://127.0.0.1:8080/" + path)
                    .strip();
        }

        void deleteRestoreAndErase() {
            LabHost place = placeOf("a");
            String since = asked(place, "since");
            assertThat(since).hasSize(36);
            String id = TestMachines.asked(master, "instances/a").path("id").asString();
            // The instance that waits for a worker would take its place.
            machines.covey(master, "instance delete c");
            machines.covey(master, "instance delete a");
            until(
                    "it is stopped and kept",
                    () -> place.run("podman inspect -f '{{.State.Running}}' covey-" + id)
                            .strip()
                            .equals("false"));
            assertThat(place.exitOf(SHORT, "curl -s -m 5 http://127.0.0.1:8080/"))
                    .isNotZero();
            machines.covey(master, "trash restore a");
            until("its disk is as it was", () -> asked(place, "since").equals(since));

            List.of("a", "b").forEach(each -> machines.covey(master, "instance delete " + each));
            machines.covey(master, "trash empty --forever");
            machines.covey(master, "image delete web --yes");
            until(
                    "nothing is left of them",
                    () -> (one.run("podman ps -aq") + two.run("podman ps -aq")).isBlank()
                            && !place.run("podman images").contains("covey")
                            && master.run("ls /var/lib/covey/images").isBlank());
            until(
                    "nor of their bridge and filter",
                    () -> interfaces(place).isEmpty()
                            && !place.run("nft list tables").contains("-egress"));
            until(
                    "its environment is erased",
                    () -> place.run("grep -rla -D skip GREETING /var/lib/covey || :")
                            .isBlank());
            until(
                    "its secrets are erased",
                    () -> filesWith(one, "second-key\\|second-word").isBlank());
        }
    }
}
