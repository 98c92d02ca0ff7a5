package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.pki.secretfile.SecretFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A master and three workers that serve a VPN and an elastic cluster called "web". The first worker runs under systemd,
 * the others under Covey's own supervisor.
 */
final class SoakCluster {
    private static final Duration SHORT = Duration.ofSeconds(20);

    /** The slow page names its worker before it waits, so that a failure can be attributed. */
    private static final String IMAGES = """
            cd /root/image && mkdir -p www/cgi-bin
            cat >www/cgi-bin/slow <<'END'
            #!/bin/sh
            echo; echo "on <$COVEY_HOST>"; sleep 4; echo done
            END
            chmod +x www/cgi-bin/slow
            for each in blue green; do echo $each done >www/version; tar -cf /root/$each.tar .; done
            """;

    final List<LabHost> workers;
    final LabHost client;
    final LabHost internet;
    private final TestMachines machines;
    final LabHost master;

    SoakCluster(TestMachines machines) {
        this(machines, List.of("one", "two", "three"));
    }

    SoakCluster(TestMachines machines, List<String> workerNames) {
        this.machines = machines;
        master = machines.host("master", 1);
        workers = workerNames.stream()
                .map(name -> machines.host(name, 2 + workerNames.indexOf(name)))
                .toList();
        client = machines.host("client", 10);
        internet = machines.host("internet", 20);
    }

    void start() {
        RunningProcess first = machines.start(master, "first", "create lab --no-worker");

        TestMachines.ready(master, first);
        workers.getFirst().startSystemd();
        List<RunningProcess> joins = workers.stream().map(this::join).toList();
        joins.forEach(join ->
                assertThat(join.await(Duration.ofMinutes(3))).as(join::output).isZero());
        deployServices();
    }

    /** Starts the VPN, its clients and the elastic cluster on nodes that have joined. */
    void deploy() {
        deployServices();
        startApps(workers);
    }

    private void deployServices() {
        internet.address(SoakClient.WEB_SERVER + "/24");
        machines.startSite(internet, 443);
        machines.startWeb(internet);
        PodmanSetup.image(master, "/root/web.tar");
        master.run(IMAGES);
        covey("image import blue /root/blue.tar");
        covey("image import green /root/green.tar");
        covey("flavor create small --cpu 0.2 --memory 64MiB");

        for (LabHost worker : workers) {
            covey("route create " + worker.name());
            covey("inbound create %1$s --node %1$s --route %1$s --masquerade %2$s"
                    .formatted(worker.name(), internet.address()));
        }
        covey("cluster create web --image blue --flavor small --min 3 --max 3 --port 8000"
                + " --instance-port 80 --health-path /version --drain 10 -- httpd -f -p 80 -h"
                + " /www");
        covey("cluster update web --min-ready 2 --max-client-connections 100");
    }

    /** Connects the VPN clients to the first two of these workers. */
    void startApps(List<LabHost> servers) {
        // The latency test of sing-box would add bytes that the web server never sees.
        startApp("sing-box", "COVEY_SING_BOX", servers.get(0).name(), "s/urltest/selector/", 2080);
        startApp("xray", "COVEY_XRAY", servers.get(1).name(), "s/^\\[//; s/]$//", 10808);
    }

    static void prepare(LabHost worker) {
        worker.route("11.77.0.0/24 dev eth0");
        PodmanSetup.prepare(worker);
    }

    private RunningProcess join(LabHost worker) {
        prepare(worker);
        return machines.start(
                worker,
                "join",
                "join --service --node-name %s %s"
                        .formatted(worker.name(), machines.value(master, "join-info --role worker")));
    }

    private void startApp(String app, String variable, String route, String edit, int socks) {
        covey("user create %s --route %s".formatted(app, route));
        String fetch = "curl -fsk '%s?format=%s' | sed '%s' | tee /root/%2$s.json"
                .formatted(machines.value(master, "user link " + app), app, edit);
        until(app + " has a server", () -> client.run(fetch).contains("vless"));
        client.start(app, "%s run -c /root/%s.json".formatted(TestMachines.program(app, variable), app));
        until(
                app + " connects",
                () -> client.exitOf(
                                Duration.ofMinutes(1),
                                "curl -fs -o /dev/null --socks5 127.0.0.1:%d http://%s/1"
                                        .formatted(socks, SoakClient.WEB_SERVER))
                        == 0);
    }

    /** Gives the elastic cluster a floating address, and makes the clients use it alone. */
    String useFloatingAddress() {
        String address = master.address().replaceFirst("[0-9]+$", "160");
        covey("cluster update web --floating-address " + address);
        until("both load balancers serve", () -> offeredBalancers().size() == 2);
        String holder = holder().name();
        assertThat(machines.tried(master, "cluster show web")).contains(address + ", held by " + holder);
        SecretFile.write(client.path(SoakClient.BALANCERS), address);
        return address;
    }

    void covey(String arguments) {
        machines.covey(master, arguments);
    }

    /** Runs a command that ends a worker's agent, and waits for the next agent. */
    void replaceAgent(LabHost worker, String command) {
        String daemons = "pgrep -f '[/]core/config.json|[h]aproxy.cfg|bin/[c]onmon'";
        String before = worker.run(daemons);
        String agent = worker.run("cat /var/lib/covey/run/ready").strip();
        worker.run(Duration.ofMinutes(2), command.replace("AGENT", agent));
        until(
                worker.name() + " has a new agent",
                () -> !worker.run("cat /var/lib/covey/run/ready").strip().equals(agent));
        assertThat(worker.run(daemons).lines())
                .as("daemons")
                .containsAll(before.lines().toList());
    }

    void powerOn(LabHost worker) {
        worker.boot();
        PodmanSetup.prepare(worker);
        if (worker.exitOf(SHORT, "pgrep -f '[s]upervise.sh'") != 0) {
            machines.start(worker, "again", "server");
        }
    }

    JsonNode web() {
        return TestMachines.answer(master, "/v1/clusters")
                .path("items")
                .valueStream()
                .filter(cluster -> cluster.path("name").asString("").equals("web"))
                .map(cluster -> TestMachines.answer(
                                master, "/v1/clusters/web/" + cluster.path("id").asString())
                        .path("elastic"))
                .findFirst()
                .orElseThrow();
    }

    /** Includes instances that only finish their requests. */
    JsonNode instances() {
        return TestMachines.asked(master, "instances").path("items");
    }

    List<String> offeredBalancers() {
        return web().path("balancers")
                .valueStream()
                .filter(each -> each.path("serves").asBoolean())
                .map(each -> each.path("address").asString())
                .sorted()
                .toList();
    }

    /** Waits until exactly one worker holds the floating address, and returns it. */
    LabHost holder() {
        List<String> names = new ArrayList<>();
        until("one worker holds the floating address", () -> {
            names.clear();
            web().at("/floating/heldBy").forEach(name -> names.add(name.asString()));
            return names.size() == 1;
        });
        return workers.stream()
                .filter(worker -> names.contains(worker.name()))
                .findFirst()
                .orElseThrow();
    }

    long bytesServed() {
        return internet.run("cat < /dev/tcp/127.0.0.1/81")
                .lines()
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    long bytesCounted() {
        return TestMachines.asked(master, "users")
                .path("items")
                .valueStream()
                .mapToLong(user -> user.path("usedBytes").asLong())
                .sum();
    }

    /** Returns what helps to explain a failure. */
    String logs() {
        return workers.stream()
                        .map(worker ->
                                worker.tried(SHORT, "tail -n 30 /var/log/units.log" + " /var/lib/covey/log/covey.log"))
                        .collect(Collectors.joining("\n"))
                + machines.tried(master, "cluster show web")
                + machines.tried(master, "events");
    }
}
