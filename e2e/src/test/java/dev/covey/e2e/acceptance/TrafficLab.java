package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.pki.secretfile.SecretFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A VPN and an elastic cluster called "web" on workers, with a host for their clients and one for the internet. */
public final class TrafficLab {
    private static final Duration SHORT = Duration.ofSeconds(20);

    /** An edit that takes Xray's only profile out of the subscription's list. */
    private static final String FIRST_PROFILE = "s/^\\[//; s/]$//";

    /** The slow page names its worker before it waits, so that a failure can be attributed. */
    private static final String IMAGES = """
            cd /root/image && mkdir -p www/cgi-bin
            cat >www/cgi-bin/slow <<'END'
            #!/bin/sh
            echo; echo "on <$COVEY_HOST>"; sleep 4; echo done
            END
            chmod +x www/cgi-bin/slow
            for each in blue green; do
                echo $each done >www/version
                tar --sort=name --mtime=@0 -cf /root/$each.tar .
            done
            """;

    public final List<LabHost> workers;
    public final LabHost client;
    public final LabHost internet;
    private final TestMachines machines;
    private final Supplier<LabHost> master;

    /** Adds the hosts 10 and 20. Each command runs on the host that {@code master} returns at that time. */
    public TrafficLab(TestMachines machines, Supplier<LabHost> master, List<LabHost> workers) {
        this.machines = machines;
        this.master = master;
        this.workers = workers;
        client = machines.host("client", 10);
        internet = machines.host("internet", 20);
    }

    /** Starts the elastic cluster, and an inbound with a route of the same name on each of the VPN servers. */
    public void deploy(List<LabHost> vpnServers) {
        internet.address(TrafficClient.WEB_SERVER + "/24");
        machines.startSite(internet, 443);
        machines.startWeb(internet);
        importImages();
        covey("flavor create small --cpu 0.2 --memory 64MiB");

        for (LabHost worker : vpnServers) {
            covey("route create " + worker.name());
            covey("inbound create %1$s --node %1$s --route %1$s --masquerade %2$s"
                    .formatted(worker.name(), internet.address()));
        }
        covey("cluster create web --image blue --flavor small --min 3 --max 3 --port 8000"
                + " --instance-port 80 --health-path /version --drain 10 -- httpd -f -p 80 -h"
                + " /www");
        covey("cluster update web --min-ready 2 --max-client-connections 100");
    }

    /** Imports the site's two versions, "blue" and "green". Their digests are the same each time. */
    public void importImages() {
        LabHost host = master.get();
        PodmanSetup.image(host, "/root/web.tar");
        host.run(IMAGES);
        machines.covey(host, "image import blue /root/blue.tar");
        machines.covey(host, "image import green /root/green.tar");
    }

    /** Connects sing-box to the first of these VPN servers, and Xray to the last. */
    public void startApps(List<LabHost> servers) {
        // The latency test of sing-box would add bytes that the web server never sees.
        startApp("sing-box", "sing-box", servers.getFirst().name(), "s/urltest/selector/");
        awaitConnection("sing-box", 2080, "/1");
        startApp("xray", "xray", servers.getLast().name(), FIRST_PROFILE);
        awaitConnection("xray", 10808, "/1");
    }

    /**
     * Connects another Xray for a new user. Its traffic goes to a web server of its own, so {@link #bytesServed} and
     * {@link #bytesCounted} both leave it out.
     *
     * @return a shell command for the client's host that downloads that many bytes
     */
    public String startSeparateApp(String user, LabHost server, int bytes) {
        internet.run("mkdir -p /root/www && head -c %d /dev/zero >/root/www/file".formatted(bytes));
        internet.start("httpd", "busybox httpd -f -p 8081 -h /root/www");
        startApp("xray", user, server.name(), FIRST_PROFILE + "; s/\"port\": *1080/\"port\":1081/g");
        return awaitConnection(user, 10818, ":8081/file");
    }

    /**
     * Gives all users of a server a speed limit and a SOCKS exit on the internet's host, and connects another Xray for
     * a new user. That forwards a UDP port on the client's loopback to the same port of the web server's address.
     */
    public void startCallApp(String user, LabHost server, int port) {
        internet.run("""
                echo '{"inbounds": [{"type": "socks", "listen": "::", "listen_port": 1080}]}' >/root/proxy.json
                """);
        internet.start("proxy", TestMachines.program("sing-box", "COVEY_SING_BOX") + " run -c /root/proxy.json");
        internet.start("probed", "busybox httpd -f -p 8082 -h /tmp");
        covey("exit create proxy --route %s --all-traffic --proxy socks5://%s:1080 --probe-url http://%s:8082/"
                .formatted(server.name(), internet.address(), TrafficClient.WEB_SERVER));
        String forwarder = """
                {"protocol":"tunnel","listen":"127.0.0.1","port":%1$d,\
                "settings":{"address":"%2$s","port":%1$d,"network":"udp"}},\
                """.formatted(port, TrafficClient.WEB_SERVER);
        startApp(
                "xray",
                user,
                server.name(),
                FIRST_PROFILE + "; s/\"port\": *1080/\"port\":1082/g; s/\"inbounds\": *\\[/&%s/".formatted(forwarder));
        List.of(user, "xray", "sing-box").forEach(each -> covey("user update %s --speed-limit 20".formatted(each)));
    }

    /** Lets a worker reach the internet and run containers. */
    public static void prepare(LabHost worker) {
        worker.route("11.77.0.0/24 dev eth0");
        PodmanSetup.prepare(worker);
    }

    private void startApp(String app, String user, String route, String edit) {
        covey("user create %s --route %s --limit 1000GB".formatted(user, route));
        String fetch = "curl -fsk '%s?format=%s' | sed '%s' | tee /root/%s.json"
                .formatted(machines.value(master.get(), "user link " + user), app, edit, user);
        until(user + " has a server", () -> client.run(fetch).contains("vless"));
        String program = TestMachines.program(app, app.equals("xray") ? "COVEY_XRAY" : "COVEY_SING_BOX");
        client.start(user, "%s run -c /root/%s.json".formatted(program, user));
    }

    /** Waits until a download through an app succeeds, and returns its command. */
    private String awaitConnection(String user, int socks, String portAndPath) {
        String download = "curl -fs -o /dev/null --socks5 127.0.0.1:%d http://%s%s"
                .formatted(socks, TrafficClient.WEB_SERVER, portAndPath);
        until(user + " connects", () -> client.exitOf(Duration.ofMinutes(1), download) == 0);
        return download;
    }

    /** Gives the elastic cluster a floating address, and makes the clients use it alone. */
    public void useFloatingAddress() {
        String address = client.address().replaceFirst("[0-9]+$", "160");
        covey("cluster update web --floating-address " + address);
        until("both load balancers serve", () -> offeredBalancers().size() == 2);
        String holder = holder().name();
        assertThat(machines.tried(master.get(), "cluster show web")).contains(address + ", held by " + holder);
        SecretFile.write(client.path(TrafficClient.BALANCERS), address);
    }

    public void covey(String arguments) {
        machines.covey(master.get(), arguments);
    }

    /** Ends the clients and their endless downloads. */
    public void stop(RunningProcess traffic) {
        client.run("touch /root/stop");
        internet.run(": < /dev/tcp/127.0.0.1/82");
        assertThat(traffic.await(Duration.ofMinutes(2))).isZero();
        assertThat(traffic.output()).doesNotContain("Exception in thread");
    }

    /** Returns the settings and the status of the elastic cluster. */
    public JsonNode web() {
        return TestMachines.answer(master.get(), "/v1/clusters")
                .path("items")
                .valueStream()
                .filter(cluster -> cluster.path("name").asString("").equals("web"))
                .map(cluster -> TestMachines.answer(
                                master.get(),
                                "/v1/clusters/web/" + cluster.path("id").asString())
                        .path("elastic"))
                .findFirst()
                .orElseThrow();
    }

    public List<String> offeredBalancers() {
        return web().path("balancers")
                .valueStream()
                .filter(each -> each.path("serves").asBoolean())
                .map(each -> each.path("address").asString())
                .sorted()
                .toList();
    }

    /** Waits until exactly one worker holds the floating address, and returns it. */
    public LabHost holder() {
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

    public long bytesServed() {
        return internet.run("cat < /dev/tcp/127.0.0.1/81")
                .lines()
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    public long bytesCounted() {
        return Stream.of("sing-box", "xray")
                .mapToLong(user -> TestMachines.asked(master.get(), "users/" + user)
                        .path("usedBytes")
                        .asLong())
                .sum();
    }

    /** Returns what helps to explain a failure. */
    public String logs() {
        return workers.stream()
                        .map(worker ->
                                worker.tried(SHORT, "tail -n 30 /var/log/units.log" + " /var/lib/covey/log/covey.log"))
                        .collect(Collectors.joining("\n"))
                + machines.tried(master.get(), "cluster show web")
                + machines.tried(master.get(), "events");
    }
}
