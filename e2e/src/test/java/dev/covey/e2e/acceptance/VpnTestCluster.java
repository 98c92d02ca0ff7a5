package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.pollinterval.IterativePollInterval.iterative;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.ShellWords;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.pollinterval.PollInterval;
import tools.jackson.databind.JsonNode;

/** Masters and workers on hosts of their own, and a web server that only the workers can reach. */
public final class VpnTestCluster {

    static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /** Ever more seldom: a look costs as much as a node that runs for a second. */
    private static final PollInterval POLL_INTERVALS = iterative(
            pause -> pause.compareTo(MAX_PAUSE) < 0 ? pause.multipliedBy(5).dividedBy(4) : pause,
            Duration.ofMillis(100));

    public static final String SITE = "10.77.0.20:443";

    private final TestMachines machines;
    private final Map<LabHost, RunningProcess> masters = new LinkedHashMap<>();
    private final LabHost one;
    private final LabHost site;
    private final LabHost web;
    private final List<LabHost> workers;

    public VpnTestCluster(TestMachines machines) {
        this.machines = machines;
        one = machines.host("one", 1);
        workers = List.of(machines.host("four", 4), machines.host("five", 5));
        site = machines.host("site", 20);
        web = machines.host("web", 21);
        machines.startSite(site, 443);
        machines.startWeb(web);
        // A public address: users may not reach private networks through a worker.
        web.address("11.77.0.21/24");
        web.run("nft add table inet t");
        web.run("nft add chain inet t in '{ type filter hook input priority 0; policy drop; }'");
        web.run("nft add rule inet t in iif lo accept");
        for (LabHost worker : workers) {
            worker.route("11.77.0.0/24 dev eth0");
            // The host's boot does what cron would, if Covey finds a cron to tell.
            worker.run("test -e /usr/sbin/cron || ln -s /bin/true /usr/sbin/cron");
            web.run("nft add rule inet t in ip saddr " + worker.address() + " accept");
        }
    }

    /** A host that is no part of the cluster and cannot reach the web server. */
    public LabHost outsider(String name, int number) {
        LabHost host = machines.host(name, number);
        host.route("11.77.0.0/24 dev eth0");
        assertThat(host.exitOf(Duration.ofSeconds(9), "curl -m 1 http://11.77.0.21/1"))
                .isEqualTo(28);
        return host;
    }

    /** What everything that was started has said last. */
    public String outputs() {
        StringBuilder all = new StringBuilder(machines.outputs());
        for (LabHost worker : workers) {
            all.append("==== ").append(worker.name()).append('\n');
            all.append(worker.tried(Duration.ofSeconds(5), "tail -n 50 /var/lib/covey/log/covey.log"));
        }
        return all.toString();
    }

    /** Waits for something that will be so, and says how long that took. */
    public static void until(String what, Callable<Boolean> condition) {
        until(what, SOON, condition);
    }

    public static void until(String what, Duration bound, Callable<Boolean> condition) {
        long began = System.nanoTime();
        Awaitility.await(what)
                .atMost(bound)
                .pollInterval(POLL_INTERVALS)
                .ignoreExceptions()
                .until(condition);
        System.out.printf("%s: %d ms%n", what, (System.nanoTime() - began) / 1_000_000);
    }

    /** Makes it, on its first master. */
    public void up() {
        RunningProcess up = machines.startOptimized(one, "up", "up --masquerade " + SITE);
        masters.put(one, up);
        until("the cluster is up", () -> {
            assertThat(up.alive()).as(up::output).isTrue();
            return up.output().contains("Ports to open");
        });
        assertThat(up.output()).contains("vless://").contains("covey1-");
        assertThat(status().at("/cluster/status/state").asString()).isEqualTo("Active");
    }

    /** Brings in another master by a join string that works once. */
    public void join(String name, int number) {
        LabHost host = machines.host(name, number);
        String string = machines.value(one, "join-info --role master");
        RunningProcess joined = machines.start(host, "join", "join " + string);
        masters.put(host, joined);
        until(name + " is ready", () -> {
            assertThat(joined.alive()).as(joined::output).isTrue();
            return joined.output().contains("ready");
        });
        assertThat(machines.exit(site, "join " + string)).as("used twice").isEqualTo(5);
    }

    public void mastersVote(int count) {
        until(
                count + " vote",
                () -> TestMachines.asked(one, "masters").at("/quorum/voters").asInt() == count);
    }

    private JsonNode status() {
        return Json.readTree(Json.utf8(covey("status -o json")));
    }

    /** Brings in both workers over SSH and has users go through them, and only them. */
    public void connectWorkers() {
        one.run("ssh-keygen -q -t ed25519 -N '' -f /root/key");
        String key = one.run("cat /root/key.pub").strip();
        workers.forEach(worker -> connect(worker, key));
        moveUsersToWorkers();
    }

    /** The same by a join string, which saves installing the program. */
    public void joinWorkers() {
        String string = machines.value(one, "join-info --role worker --uses 2");
        List<RunningProcess> joining = workers.stream()
                .map(worker -> machines.start(worker, "join", "join " + string + " --node-name " + worker.name()))
                .toList();
        until(
                "the workers are ready",
                () -> joining.stream().allMatch(each -> each.output().contains("ready")));
        moveUsersToWorkers();
    }

    private void moveUsersToWorkers() {
        for (LabHost worker : workers) {
            covey("inbound create %s --node %s --masquerade %s --port 443 --route default"
                    .formatted(inbound(worker), worker.name(), SITE));
        }
        covey("inbound delete inbound-1 --yes");
        until(
                "both inbounds are active",
                () -> TestMachines.asked(one, "routes").toString().contains("\"live\":2"));
    }

    /** Returns the name of a worker's inbound as a shell word. Apps use the name as a tag. */
    public static String inbound(LabHost worker) {
        return ShellWords.quote("🇩🇪 \"Frankfurt\" | a/b?#%, " + worker.name());
    }

    private void connect(LabHost host, String key) {
        machines.startSshd(host, key);
        String connect = "node connect %s --key /root/key".formatted(host.address());
        assertThat(machines.tried(one, connect)).contains("SHA256:");
        String hostKey = host.run("ssh-keygen -lf /etc/covey-test/host_key.pub | cut -d' ' -f2")
                .strip();
        assertThat(covey(connect + " --host-key " + hostKey + " --name " + host.name()))
                .contains("Connect", "Check", "Upload", "Install", "Join", "Verify");
    }

    /** Runs a command on the active master. */
    public String covey(String arguments) {
        return machines.covey(active().orElseThrow(), arguments);
    }

    /** Its last line. */
    public String value(String arguments) {
        return machines.value(active().orElseThrow(), arguments);
    }

    /** The master that says it is the active one. */
    public Optional<LabHost> active() {
        return masters.keySet().stream()
                .filter(host -> process(host).alive())
                .filter(host -> host.exitOf(
                                Duration.ofSeconds(5), "curl -fsk -m 4" + " https://127.0.0.1:8443/readyz?active=true")
                        == 0)
                .findFirst();
    }

    public LabHost standby() {
        LabHost active = active().orElseThrow();
        return masters.keySet().stream()
                .filter(host -> !host.equals(active))
                .findFirst()
                .orElseThrow();
    }

    /** Begins to write to a user's notes through all masters but one. */
    public RunningProcess writeThroughAllBut(LabHost excepted, String user) {
        String token = value("token create writer-%s --role admin".formatted(excepted.name()));
        StringBuilder arguments = new StringBuilder(user + " " + token);
        masters.keySet().stream()
                .filter(host -> !host.equals(excepted))
                .forEach(host -> arguments.append(' ').append(host.address()));
        return machines.startClass(site, FirstWrite.class, arguments.toString());
    }

    private RunningProcess process(LabHost master) {
        return Objects.requireNonNull(masters.get(master));
    }

    /** Ends a master, and what it started, at once. */
    public void kill(LabHost master) {
        process(master).signal("KILL");
    }

    public void killAllMasters() {
        masters.values().forEach(running -> running.signal("KILL"));
    }

    /** Kills the node on a host that began as a master, and starts it again. */
    public void restart(LabHost host) {
        kill(host);
        process(host).await(SOON);
        startMaster(host);
    }

    public TestMachines machines() {
        return machines;
    }

    public LabHost site() {
        return site;
    }

    public List<LabHost> workers() {
        return workers;
    }

    void startMaster(LabHost host) {
        masters.put(host, machines.start(host, "again", "server"));
    }

    public void startMasters() {
        List.copyOf(masters.keySet()).forEach(this::startMaster);
        until("a master is active", () -> active().isPresent());
    }

    public LabHost worker(String address) {
        return workers.stream()
                .filter(w -> w.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    /** What is counted for each user, bytes. */
    public Map<String, Long> counted() {
        Map<String, Long> counted = new LinkedHashMap<>();
        Json.readTree(Json.utf8(covey("user list -o json")))
                .path("items")
                .forEach(user -> counted.put(
                        user.path("name").asString(), user.path("usedBytes").asLong()));
        return counted;
    }

    /** Lets slow downloads come to their end, which they would not before. */
    public void release() {
        web.run(": < /dev/tcp/127.0.0.1/82");
    }

    /** What the web server exchanged with each address, bytes. */
    public Map<String, Long> exchanged() {
        Map<String, Long> counts = new LinkedHashMap<>();
        web.run("cat < /dev/tcp/127.0.0.1/81")
                .lines()
                .map(line -> line.split(" "))
                .forEach(words -> counts.put(words[0], Long.valueOf(words[1])));
        return counts;
    }
}
