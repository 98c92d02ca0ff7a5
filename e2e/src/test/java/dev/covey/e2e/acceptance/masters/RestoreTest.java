package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The only master is lost forever; another machine, at another address, takes its place. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RestoreTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final String PASSPHRASE = "COVEY_BACKUP_PASSPHRASE='an iron, often' ";

    record Hosts(TestMachines machines, LabHost one, LabHost two, LabHost work) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(machines ->
                    new Hosts(machines, machines.host("one", 1), machines.host("two", 2), machines.host("work", 4)))
            .skipAfterFailure();

    private static final Map<LabHost, RunningProcess> nodes = new HashMap<>();
    private static String subscription = "";

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost one = CLUSTER.get().one();
    private final LabHost two = CLUSTER.get().two();
    private final LabHost work = CLUSTER.get().work();

    @Test
    @Order(1)
    void aBackupIsSavedOnceItHasASchedule() {
        start(one, "first", "create lab");
        String join = machines.value(one, "join-info --role worker");
        start(work, "join", "join --node-name work " + join);
        machines.covey(one, "route create berlin");
        machines.covey(one, "user create anna --route berlin");
        String link = machines.value(one, "user link anna");
        subscription = link.substring(link.indexOf("/sub/"));

        assertThat(machines.tried(one, "backup save")).contains("covey backup schedule");
        String schedule = "backup schedule --to /root/backups --every 0h";
        assertThat(one.tried(BOUND, PASSPHRASE + machines.command(schedule))).contains("Schedule saved");
        assertThat(machines.covey(one, "backup save")).contains("Write the backup", "Store the backup");
        String list = machines.covey(one, "backup list");
        String file =
                list.lines().filter(l -> l.contains(".backup")).findFirst().orElseThrow();
        String name = file.substring(file.indexOf("covey-")).strip();
        String content = one.run("base64 -w 0 /root/backups/" + name);
        String oldKeys = one.run("cat /var/lib/covey/pki/node.key /var/lib/covey/pki/node.crt");
        two.run("echo '" + content + "' | base64 -d > /root/saved");
        assertThat(two.tried(BOUND, PASSPHRASE + machines.command("backup restore /root/saved")))
                .contains("still runs on master 'one'");
        one.powerOff();

        two.run("echo '" + oldKeys + "' > /root/old.pem");
    }

    @Test
    @Order(2)
    void aWrongPassphraseRestoresNothing() {
        String wrong = "COVEY_BACKUP_PASSPHRASE=another " + machines.command("backup restore /root/saved");
        assertThat(two.tried(BOUND, wrong)).contains("The passphrase does not match");
        assertThat(two.exitOf(SHORT, "test -e /var/lib/covey/node.json")).isNotZero();
    }

    @Test
    @Order(3)
    void aBackupRestoresALostMasterOnAnotherMachine() {
        two.run("printf 'an iron, often' > /root/passphrase");
        start(two, "restored", "backup restore /root/saved --passphrase-file /root/passphrase");
        assertThat(two.exitOf(SHORT, "curl -fsk -m 10 https://127.0.0.1:8443" + subscription))
                .isZero();
        assertThat(machines.covey(two, "status")).contains("lab", "1 master, 2 workers");
    }

    @Test
    @Order(4)
    void theKeyOfTheLostMasterIsRejected() {
        // Who shows the old master's key is nobody here.
        String dial = "sleep 2 | openssl s_client -connect 127.0.0.1:8445 -servername %s 2>&1 "
                .formatted(TestMachines.serverName(two));
        assertThat(two.tried(SHORT, dial + "-cert /root/old.pem -key /root/old.pem"))
                .contains("alert");
        String own = "-cert /var/lib/covey/pki/node.crt -key /var/lib/covey/pki/node.key";
        assertThat(two.tried(SHORT, dial + own)).doesNotContain("alert");
    }

    @Test
    @Order(5)
    void aWorkerReconnectsToTheRestoredMaster() {
        stop(work);
        assertThat(machines.covey(work, "reconnect " + two.address())).contains("now connects");
        start(work, "again", "server");
        until("the worker is heard", () -> heard(two));
    }

    @Test
    @Order(6)
    void aRestoreDoesNotOverwriteANode() {
        assertThat(machines.tried(two, "backup restore /root/saved")).contains("holds node 'one'");
    }

    /** Two incarnations run. The later one says so, and the administrator chooses. */
    @Test
    @Order(7)
    void aLostMasterThatComesBackIsReportedAndCanBeChosen() {
        one.boot();
        start(one, "back", "server");
        until("the status says so", () -> machines.tried(two, "status").contains("also runs elsewhere"));
        System.out.println(machines.tried(two, "status"));
        stop(work);
        machines.covey(work, "reconnect " + one.address());
        start(work, "back", "server");
        until("the worker follows the earlier one", () -> heard(one));
        one.powerOff();
        work.powerOff();
    }

    @Test
    @Order(8)
    void aCopyOfTheDirectoryIsABackup() {
        String restore = "backup restore --from-dir /root/copy";
        machines.covey(two, "route create after");
        String before = incarnation(two);
        stop(two);
        two.run("mv /var/lib/covey /root/copy");
        assertThat(machines.tried(two, restore + " /root/saved")).contains("either a PLACE or --from-dir");
        start(two, "copied", restore);
        assertThat(machines.covey(two, "route list")).contains("berlin", "after");
        assertThat(incarnation(two)).isGreaterThan(before);
        assertThat(machines.covey(two, "status")).containsPattern("Epoch +" + incarnation(two));
    }

    private void start(LabHost host, String label, String arguments) {
        nodes.put(host, TestMachines.ready(host, machines.start(host, label, arguments)));
    }

    private static void stop(LabHost host) {
        RunningProcess node = Objects.requireNonNull(nodes.get(host));
        node.signal("TERM");
        assertThat(node.await(BOUND)).isNotNegative();
    }

    private static String incarnation(LabHost master) {
        return TestMachines.asked(master, "masters").at("/recovered/epoch").asString();
    }

    private boolean heard(LabHost master) {
        return machines.covey(master, "node show work -o json").contains("\"live\":{");
    }
}
