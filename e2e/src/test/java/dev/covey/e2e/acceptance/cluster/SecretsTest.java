package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.ShellWords;
import dev.covey.wire.UserCredentials;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What nobody may read is in no log, event, error, process list, database or readable file, and leaves the disks with
 * its owner.
 */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SecretsTest {

    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final String DATA = "/var/lib/covey";

    /** Passes through SSH, two shells and the option parser of the joining machine. */
    private static final String NODE = "--two $(id) \"it's\" 🇩🇪/1";

    private static final String SSH_PASSWORD = "ssh-Secret-4711";

    record Hosts(TestMachines machines, LabHost one, LabHost two) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(
                    machines -> new Hosts(machines, machines.host("one", 1), machines.host("two", 2)))
            .skipAfterFailure();

    private static final Map<String, String> secrets = new LinkedHashMap<>();
    private static final Map<String, String> places = new LinkedHashMap<>();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost one = CLUSTER.get().one();
    private final LabHost two = CLUSTER.get().two();

    @Test
    @Order(1)
    void aServerIsConnectedWhileEverySecretIsInUse() {
        serversLogin();
        List<RunningProcess> watchers = List.of(watch(one), watch(two));
        RunningProcess server = machines.start(one, "server", "create 'EU · production'");
        VpnTestCluster.until("ready", () -> one.exitOf(SHORT, "test -e " + DATA + "/run/ready") == 0);
        people();
        inbound();
        connect();
        keys();
        watchers.forEach(RunningProcess::close);
        places.put("output of the server", server.output());
    }

    @Test
    @Order(2)
    void filesArePrivateAndNoProcessShowsAJoinString() {
        for (LabHost host : List.of(one, two)) {
            // The package for servers that are brought in is nobody's secret; it is unpacked
            // with the modes that a program has.
            String rest = DATA + "/package -prune -o ! -type l -perm /077 -print";
            assertThat(host.run("find " + DATA + " -path " + rest))
                    .as("files of %s that others may read", host.name())
                    .isEmpty();
            String on = " on " + host.name();
            String processes = host.run("tr '\\0' '\\n' < /root/processes");
            assertThat(processes).contains("covey.jar", "PATH=").doesNotContain("covey1-");
            places.put("processes" + on, processes);
            places.put("logs" + on, text(host, DATA + "/log /var/log " + DATA + "/core"));
        }
        places.put("database", text(one, DATA + "/store"));
        assertThat(places.get("database")).contains("anna");
    }

    @Test
    @Order(3)
    void noSecretIsInAnOutputALogAProcessOrTheDatabase() {
        for (String list : List.of("events", "operation list", "node list", "user list")) {
            capture(list, list + " -o json");
        }
        capture("another user of the same name", "user create anna");
        String token = secret("token");
        answer("refused write", "clusters/self/users -X POST -d {}", token);
        answer("refused reading", "audit", token);
        answer("audit", "audit", secret("local token of one"));
        assertThat(places.get("audit")).contains("anna");
        answer("wrong token", "audit", token + "x");
        secrets.forEach(this::nowhere);
    }

    @Test
    @Order(4)
    void deletedSecretsLeaveTheWorker() {
        String inbound = "inbound create '🇩🇪 Frankfurt | 1' --masquerade 10.77.0.9:443 --route east"
                + " --force --port 443 --node=";
        machines.covey(one, "route create east");
        machines.covey(one, inbound + ShellWords.quote(NODE));
        machines.covey(one, "inbound update '🇩🇪 Frankfurt | 1' --no-probes");
        machines.covey(one, "user create 'bob (phone)'");
        List<String> revoked = secretsOnTheWorkers("'bob (phone)'");
        machines.covey(one, "user revoke 'bob (phone)' --yes");
        revoked.forEach(this::awaitErased);
        List<String> deleted = secretsOnTheWorkers("'bob (phone)'");
        machines.covey(one, "user delete 'bob (phone)' --yes");
        deleted.forEach(this::awaitErased);

        String key = two.run("grep -aoE '[A-Za-z0-9_-]{43}' " + DATA + "/agent/desired | head -n 1")
                .strip();
        assertThat(key).hasSize(43);
        machines.covey(one, "inbound delete '🇩🇪 Frankfurt | 1' --yes");
        awaitErased(key);
        machines.covey(one, inbound + ShellWords.quote(NODE));
        machines.covey(one, "inbound update '🇩🇪 Frankfurt | 1' --no-probes");
    }

    @Test
    @Order(5)
    void aRemovedWorkerErasesItself() {
        List<String> erased = new ArrayList<>(secretsOnTheWorkers("anna"));
        erased.add(secret("node key of two"));
        VpnTestCluster.until("its core runs", () -> two.run("ps -eo args").contains("xray"));
        two.run("touch " + DATA + "/mine.backup");
        assertThat(machines.covey(one, "node show " + ShellWords.lastArgument(NODE)))
                .containsPattern("Purposes +vpn\n");
        assertThat(machines.covey(one, "node remove --yes --compromised " + ShellWords.lastArgument(NODE)))
                .contains("covey user revoke", "0 certificates ordered");

        awaitRetired(erased);
        assertThat(machines.tried(two, "status")).contains("was removed from its cluster");
        two.run("rm " + DATA + "/mine.backup");
    }

    @Test
    @Order(6)
    void aMasterThatWasOffErasesItself() {
        joinAgain("master");
        VpnTestCluster.until(
                "it has the masters' keys", () -> two.exitOf(SHORT, "test -s " + DATA + "/pki/seal.key") == 0);
        remember(two, "authority's key", "sed -n 2p " + DATA + "/pki/ca.key");
        remember(two, "sealing key", "sed -n 2p " + DATA + "/pki/seal.key");
        two.powerOff();
        machines.covey(one, "node remove again --yes --force");
        two.boot();
        two.run("setsid -f " + DATA + "/run/supervise.sh </dev/null >/dev/null 2>&1");

        VpnTestCluster.until("it has heard", () -> Files.exists(two.written(DATA + "/removed")));
        awaitRetired(List.of(secret("authority's key of two"), secret("sealing key of two")));
    }

    @Test
    @Order(7)
    void leavingCanKeepTheData() {
        joinAgain("worker");
        assertThat(machines.covey(two, "leave --yes --keep-data")).contains("is kept in");
        two.run("test -s " + DATA + ".left-*/pki/node.key");
    }

    /** Before anybody looks at processes: these commands show it. */
    private void serversLogin() {
        two.run("echo 'root:%s' | chpasswd".formatted(SSH_PASSWORD));
        one.run("printf 'not-%s' > /root/wrong".formatted(SSH_PASSWORD));
        one.run("printf '%s' > /root/right".formatted(SSH_PASSWORD));
        one.run("ssh-keygen -q -t ed25519 -N '' -f /root/key");
        secrets.put("password of the server", SSH_PASSWORD);
        remember(one, "SSH key", "sed -n 3p /root/key");
    }

    private RunningProcess watch(LabHost host) {
        return host.start(
                "watch",
                "bash -c 'while sleep 0.1; do cat /proc/[0-9]*/{cmdline,environ}; done"
                        + " > /root/processes 2>/dev/null'");
    }

    private void people() {
        remember(one, "administrator's password", "cat " + DATA + "/admin-password");
        secrets.put("token", machines.value(one, "token create ci --role viewer"));
        machines.covey(one, "user create anna");
        String link = machines.value(one, "user link anna");
        secrets.put("subscription", link.substring(link.lastIndexOf('/') + 1));
        String join = machines.value(one, "join-info");
        secrets.put("join string", join.substring("covey1-".length()));
    }

    private void inbound() {
        machines.covey(one, "route create west");
        String inbound = "inbound create in1 --node one --port 443 --masquerade 10.77.0.9:443";
        machines.covey(one, inbound + " --route west --force");
        machines.covey(one, "inbound update in1 --no-probes"); // That site does not exist.
        secrets.put("user's credential", credential("anna", "in1"));
        secrets.put("user's key for the node", nodeKey(one, secret("user's credential")));
        remember(one, "inbound's private key", "grep -aoE '[A-Za-z0-9_-]{43}' " + DATA + "/agent/desired | head -n 1");
    }

    /** With a wrong password, with a key that the server does not know, and as it should be. */
    private void connect() {
        machines.startSshd(two, "none");
        String hostKey = two.run("ssh-keygen -lf /etc/covey-test/host_key.pub | cut -d' ' -f2")
                .strip();
        String connect = "node connect %s --host-key %s --purposes vpn --name=%s "
                .formatted(two.address(), hostKey, ShellWords.quote(NODE));
        capture("wrong password", connect + "--password-stdin < /root/wrong");
        capture("wrong key", connect + "--key /root/key");
        capture("right password", connect + "--password-stdin < /root/right");
        assertThat(places.get("right password")).contains("Verify");
        one.run("rm /root/wrong /root/right /root/key");
    }

    private void capture(String what, String command) {
        places.put(what, machines.tried(one, command));
    }

    private void keys() {
        for (LabHost host : List.of(one, two)) {
            remember(host, "node key", "sed -n 2p " + DATA + "/pki/node.key");
        }
        remember(one, "authority's key", "sed -n 2p " + DATA + "/pki/ca.key");
        remember(one, "sealing key", "sed -n 2p " + DATA + "/pki/seal.key");
        remember(one, "local token", "grep -oE '[A-Za-z0-9_-]{40,}' " + DATA + "/run/local.json");
    }

    /** Returns the user's credentials on both workers, and the keys that those derive them from. */
    private List<String> secretsOnTheWorkers(String user) {
        String first = credential(user, "in1");
        String second = credential(user, "Frankfurt");
        assertThat(first).isNotEqualTo(second);
        return List.of(first, nodeKey(one, first), second, nodeKey(two, second));
    }

    private String credential(String user, String inbound) {
        Pattern link = Pattern.compile("vless://([0-9a-f-]{36})@.*#.*" + inbound);
        List<String> found = new ArrayList<>();
        VpnTestCluster.until(
                "a link to " + inbound,
                () -> found.addAll(link.matcher(machines.covey(one, "user link --direct " + user))
                        .results()
                        .map(each -> each.group(1))
                        .toList()));
        return found.getFirst();
    }

    /** The worker's assignments hold both the key and the inbound's id, in the form of UUIDs. */
    private static String nodeKey(LabHost worker, String credential) {
        List<String> found = new ArrayList<>();
        VpnTestCluster.until("the worker has it", () -> {
            List<String> all = worker.run("grep -aoE '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}' %s/agent/desired || :"
                            .formatted(DATA))
                    .lines()
                    .toList();
            return found.addAll(all.stream()
                    .filter(key -> all.stream()
                            .anyMatch(id -> UserCredentials.forInbound(key, id).equals(credential)))
                    .toList());
        });
        return found.getFirst();
    }

    private void awaitErased(String secret) {
        Awaitility.await()
                .atMost(SHORT)
                .untilAsserted(() -> assertThat(filesWith(one, secret) + filesWith(two, secret))
                        .isEmpty());
    }

    /** Lists the files in which a node could have left a secret. */
    private static String filesWith(LabHost host, String secret) {
        return host.run("grep -rlaF -D skip --exclude-dir=package -e %s %s /var/log /etc/covey  2>/dev/null || :"
                        .formatted(secret, DATA))
                .strip();
    }

    private void awaitRetired(List<String> erased) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(two.run("ps -eo args")).doesNotContain("supervise.sh", "covey.jar", "xray", "etcd"));
        erased.forEach(secret -> assertThat(filesWith(two, secret)).isEmpty());
        assertThat(filesWith(two, "'PRIVATE KEY'")).isEmpty();
        assertThat(two.run("cd " + DATA + " && find . -type f ! -path './log/*' ! -name" + " '*.backup'")
                        .lines())
                .isSubsetOf("./removed", "./format", "./lock", "./run/supervise.sh", "./run/supervisor.pid");
    }

    private void joinAgain(String role) {
        machines.covey(two, "join --service --node-name again " + machines.value(one, "join-info --role " + role));
    }

    private String secret(String what) {
        return Objects.requireNonNull(secrets.get(what), what);
    }

    private void answer(String what, String path, String token) {
        String header = " -H 'Authorization: Bearer " + token + "'";
        places.put(what, one.run("curl -sk https://127.0.0.1:8443/v1/" + path + header));
        assertThat(places.get(what)).as(what).startsWith("{");
    }

    private void nowhere(String what, String secret) {
        assertThat(secret).as(what).hasSizeGreaterThan(8);
        places.forEach((where, content) -> assertThat(content.contains(secret))
                .as("the %s in the %s", what, where)
                .isFalse());
    }

    /** What was written on this host; its root is an overlay of the machine's. */
    private static String text(LabHost host, String paths) {
        return host.run("find " + paths + " -type f -newer /etc/hosts -exec cat {} +");
    }

    private void remember(LabHost host, String what, String command) {
        String output = host.run(command).strip();
        secrets.put(what + " of " + host.name(), output.substring(output.lastIndexOf('\n') + 1));
    }
}
