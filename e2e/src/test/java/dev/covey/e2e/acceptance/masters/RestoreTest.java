package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The only master is lost forever; another machine, at another address, takes its place. */
@Tag("acceptance")
final class RestoreTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final String PASSPHRASE = "COVEY_BACKUP_PASSPHRASE='an iron, often' ";

    @Test
    void aBackupRestoresALostMasterOnAnotherMachine() {
        TestMachines.play(machines -> {
            runScenario(machines);
        });
    }

    private static void runScenario(TestMachines machines) {
        LabHost one = machines.host("one", 1);
        LabHost two = machines.host("two", 2);
        LabHost work = machines.host("work", 4);
        RunningProcess _ = TestMachines.ready(one, machines.start(one, "first", "create lab"));
        String join = machines.value(one, "join-info --role worker");
        RunningProcess worker = TestMachines.ready(work, machines.start(work, "join", "join --node-name work " + join));
        machines.covey(one, "route create berlin");
        machines.covey(one, "user create anna --route berlin");
        String link = machines.value(one, "user link anna");
        String subscription = link.substring(link.indexOf("/sub/"));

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
        one.powerOff();

        two.run("echo '" + content + "' | base64 -d > /root/saved");
        two.run("echo '" + oldKeys + "' > /root/old.pem");
        String wrong = "COVEY_BACKUP_PASSPHRASE=another " + machines.command("backup restore /root/saved");
        assertThat(two.tried(BOUND, wrong)).contains("The passphrase does not match");
        assertThat(two.exitOf(SHORT, "test -e /var/lib/covey/node.json")).isNotZero();
        two.run("printf 'an iron, often' > /root/passphrase");
        RunningProcess restored = TestMachines.ready(
                two, machines.start(two, "restored", "backup restore /root/saved --passphrase-file /root/passphrase"));
        assertThat(two.exitOf(SHORT, "curl -fsk -m 10 https://127.0.0.1:8443" + subscription))
                .isZero();
        assertThat(machines.covey(two, "status")).contains("lab", "1 master, 2 workers");

        // Who shows the old master's key is nobody here.
        String dial = "sleep 2 | openssl s_client -connect 127.0.0.1:8445 -servername %s 2>&1 "
                .formatted(TestMachines.serverName(two));
        assertThat(two.tried(SHORT, dial + "-cert /root/old.pem -key /root/old.pem"))
                .contains("alert");
        String own = "-cert /var/lib/covey/pki/node.crt -key /var/lib/covey/pki/node.key";
        assertThat(two.tried(SHORT, dial + own)).doesNotContain("alert");

        worker.signal("TERM");
        assertThat(worker.await(BOUND)).isNotNegative();
        assertThat(machines.covey(work, "reconnect " + two.address())).contains("now connects");
        RunningProcess again = TestMachines.ready(work, machines.start(work, "again", "server"));
        until("the worker is heard", () -> heard(machines, two));
        assertThat(machines.tried(two, "backup restore /root/saved")).contains("holds node 'one'");
        theLostMasterComesBack(machines, one, two, work, again);
        aCopyOfTheDirectoryIsABackup(machines, two, restored);
    }

    /** Two incarnations run. The later one says so, and the administrator chooses. */
    private static void theLostMasterComesBack(
            TestMachines machines, LabHost one, LabHost two, LabHost work, RunningProcess worker) {
        one.boot();
        RunningProcess _ = TestMachines.ready(one, machines.start(one, "back", "server"));
        until("the status says so", () -> machines.tried(two, "status").contains("also runs elsewhere"));
        System.out.println(machines.tried(two, "status"));
        worker.signal("TERM");
        assertThat(worker.await(BOUND)).isNotNegative();
        machines.covey(work, "reconnect " + one.address());
        RunningProcess _ = TestMachines.ready(work, machines.start(work, "back", "server"));
        until("the worker follows the earlier one", () -> heard(machines, one));
        one.powerOff();
        work.powerOff();
    }

    private static String incarnation(LabHost master) {
        return TestMachines.asked(master, "masters").at("/recovered/epoch").asString();
    }

    private static void aCopyOfTheDirectoryIsABackup(TestMachines machines, LabHost two, RunningProcess node) {
        String restore = "backup restore --from-dir /root/copy";
        machines.covey(two, "route create after");
        String before = incarnation(two);
        node.signal("TERM");
        assertThat(node.await(BOUND)).isNotNegative();
        two.run("mv /var/lib/covey /root/copy");
        assertThat(machines.tried(two, restore + " /root/saved")).contains("either a PLACE or --from-dir");
        RunningProcess _ = TestMachines.ready(two, machines.start(two, "copied", restore));
        assertThat(machines.covey(two, "route list")).contains("berlin", "after");
        assertThat(incarnation(two)).isGreaterThan(before);
        assertThat(machines.covey(two, "status")).containsPattern("Epoch +" + incarnation(two));
    }

    private static boolean heard(TestMachines machines, LabHost master) {
        return machines.covey(master, "node show work -o json").contains("\"live\":{");
    }
}
