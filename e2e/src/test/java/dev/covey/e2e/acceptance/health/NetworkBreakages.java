package dev.covey.e2e.acceptance.health;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Creates inbounds, exits and a load balancer, and the ways to break each. */
final class NetworkBreakages {
    private final HealthLab lab;
    private final String singBox = TestMachines.program("sing-box", "COVEY_SING_BOX");
    private final Map<String, RunningProcess> programs = new HashMap<>();

    NetworkBreakages(HealthLab lab) {
        this.lab = lab;
    }

    List<ClusterBreakage> create() {
        lab.machines.startSite(lab.outside, 443);
        lab.machines.startWeb(lab.outside);
        startSecondSite();
        lab.one.run("echo secret >/root/password");
        String drop =
                "nft 'table inet t { chain in { type filter hook input priority 0; iif != lo tcp dport 7001 drop; }; }'";
        return List.of(
                new ClusterBreakage(
                        "A firewall blocks an inbound",
                        "blocked",
                        "[Uu]nreachable",
                        () -> lab.two.run(drop),
                        () -> lab.two.run("nft delete table inet t"),
                        inbound("blocked", lab.two, 7001, 443)),
                new ClusterBreakage(
                        "A masquerade site is down",
                        "masked",
                        "[Mm]asquerade",
                        () -> stop("site"),
                        this::startSecondSite,
                        inbound("masked", lab.three, 7002, 444)),
                blockedTunnel(),
                exit("An exit's proxy is down", "gone", 1081, "refuses connections", () -> stop("gone")),
                exit(
                        "An exit's proxy changes its password",
                        "locked",
                        1082,
                        "refuses its login",
                        () -> startProxy("locked", 1082, "other")),
                stoppedBalancer());
    }

    /** Deletes what would fail with a node, except the inbound "masked". */
    void delete() {
        Stream.of(
                        "exit delete gone",
                        "exit delete locked",
                        "inbound delete gone",
                        "inbound delete locked",
                        "inbound delete blocked",
                        "service delete front",
                        "instance delete near",
                        "instance delete far")
                .forEach(command -> lab.machines.tried(lab.one, command + " --yes"));
    }

    private void startSecondSite() {
        programs.put("site", lab.machines.startSite(lab.outside, 444));
    }

    private void stop(String program) {
        Optional.ofNullable(programs.remove(program)).ifPresent(RunningProcess::close);
    }

    private BooleanSupplier inbound(String name, LabHost worker, int port, int sitePort) {
        lab.covey("route create " + name);
        lab.covey("inbound create %1$s --node %2$s --port %3$d --route %1$s --masquerade %4$s:%5$d"
                .formatted(name, worker.name(), port, lab.outside.address(), sitePort));
        return () -> shakesHands(lab, worker, port);
    }

    /** An inbound passes a stranger's handshake on to its site. */
    static boolean shakesHands(HealthLab lab, LabHost worker, int port) {
        return lab.succeeds("timeout 4 openssl s_client -connect %s:%d </dev/null 2>&1 | grep -q site.test"
                .formatted(worker.address(), port));
    }

    private void startProxy(String name, int port, String password) {
        stop(name);
        lab.outside.run("""
                echo '{"inbounds": [{"type": "mixed", "listen": "0.0.0.0", "listen_port": %d,
                  "users": [{"username": "covey", "password": "%s"}]}]}' >/root/%s.json
                """.formatted(port, password, name));
        programs.put(name, lab.outside.start(name, "%s run -c /root/%s.json".formatted(singBox, name)));
    }

    private ClusterBreakage exit(String title, String name, int port, String cause, Runnable damage) {
        Runnable repair = () -> startProxy(name, port, "secret");
        repair.run();
        var _ = inbound(name, lab.four, 6000 + port, 443);
        lab.covey(
                "exit create %1$s --route %1$s --all-traffic --probe-url http://%2$s/1 --proxy socks5://%3$s:%4$d --username covey --password /root/password"
                        .formatted(name, HealthLab.WEB_SERVER, lab.outside.address(), port));
        lab.covey("user create %1$s --route %1$s".formatted(name));
        VpnTestCluster.until(
                "the route is live",
                () -> lab.api("routes/" + name).at("/status/live").asInt() == 1);
        var user = new VpnSubscriber(
                lab.machines.host(name, port - 1050), lab.machines.value(lab.one, "user link " + name));
        var _ = user.start(singBox);
        return new ClusterBreakage(title, name, cause, damage, repair, () -> user.downloads(1));
    }

    private ClusterBreakage blockedTunnel() {

        Map.of("near", "two", "far", "three")
                .forEach((name, node) -> lab.covey(
                        "instance create %1$s --image app --flavor small --node %2$s --network private -- /serve %1$s"
                                .formatted(name, node)));
        BooleanSupplier works =
                () -> lab.machines.exit(lab.one, "instance exec near -- timeout 4 wget -qO- http://far/health") == 0;
        return new ClusterBreakage(
                "A firewall blocks a private network",
                "three",
                "UDP port 8447",
                () -> {
                    lab.three.run(
                            "nft 'table inet t { chain in { type filter hook input priority 0; udp dport 8447 drop; }; }'");
                    var _ = works.getAsBoolean();
                },
                () -> lab.three.run("nft delete table inet t"),
                works);
    }

    private ClusterBreakage stoppedBalancer() {
        lab.covey(
                "service create front --image app --flavor small --port 8000 --instance-port 80 --health-path /health --min-ready 1 --drain 1 -- /serve front");
        Consumer<String> signal =
                name -> lab.workers().forEach(worker -> worker.run("pkill -%s haproxy || :".formatted(name)));
        return new ClusterBreakage(
                "The load balancers hang",
                "front",
                "load balancer",
                () -> signal.accept("STOP"),
                () -> signal.accept("CONT"),
                () -> lab.workers().stream().anyMatch(worker -> lab.serves(worker, 8000, "health")));
    }
}
