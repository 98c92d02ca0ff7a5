package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.node.program.XrayLocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Measures a download to a client that is 150 ms away, over a link that loses 1 % of its packets. The peer is plain
 * Xray with CUBIC, as on a stock Debian. Covey's core chooses its congestion control itself.
 */
record VpnDistanceBench(BenchReport report) {

    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final int SITE_PORT = 8443;

    private static final String SITE = """
            cd /root
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost \\
                -keyout key -out pem
            cat >site.cfg <<'END'
            listen site
                mode http
                bind 127.0.0.1:8443 ssl crt /root/both
            END
            cat pem key >both; sysctl -q net.ipv4.tcp_congestion_control=reno
            """;

    void run() {
        if (!HostPrograms.isRoot()) {
            report.say("A distant client needs root: it is left out.");
            return;
        }
        try (NamespaceLab lab = NamespaceLab.open()) {
            LabHost server = lab.host("server", 1);
            LabHost client = lab.host("client", 2);
            server.run(SITE);
            server.start("site", PlainHaproxy.PROGRAM + " -n 100 -f /root/site.cfg");
            server.start("web", "socat TCP-LISTEN:80,fork SYSTEM:'echo HTTP/1.0 200 OK; echo; cat /dev/zero'");
            String inbound = PlainXray.inbound(SITE_PORT).replace("\"flow\"", "\"email\": \"1\", \"flow\"");
            String core = XrayLocator.find().orElseThrow() + " serve -control /root/control";
            start(server, core, 1, "\"tag\": \"covey/bench/1\", " + inbound, "\"protocol\": \"freedom\"");
            String cubic = inbound.replace("\"security\"", "\"sockopt\": {\"tcpCongestion\": \"cubic\"}, \"security\"");
            start(server, PlainXray.PROGRAM + " run", 2, cubic, "\"protocol\": \"freedom\"");
            for (int port : List.of(1, 2)) {
                start(
                        client,
                        PlainXray.PROGRAM + " run",
                        port,
                        "\"protocol\": \"socks\"",
                        PlainXray.towards(port).replace("127.0.0.1", server.address()));
            }
            client.away(Duration.ofMillis(75), 0.01);
            await().atMost(BOUND).until(() -> megabits(client, 1, 2) > 0 && megabits(client, 2, 2) > 0);
            List<Double> ours = new ArrayList<>();
            List<Double> peer = new ArrayList<>();
            for (int i = 0; i < report.times(1, 3); i++) {
                ours.add(megabits(client, 1, 15));
                peer.add(megabits(client, 2, 15));
            }
            report.publish(new BenchResult(
                    "vpn/150ms-1%-loss",
                    BenchReport.middle(ours), OptionalDouble.of(BenchReport.middle(peer)), "Mbit/s", Optional.empty()));
        }
    }

    private static void start(LabHost host, String program, int port, String inbound, String outbound) {
        host.run("""
                cat >/root/%1$d.json <<'END'
                {"log": {"loglevel": "none"}, "inbounds": [{"port": %1$d, %2$s}], "outbounds": [{%3$s}]}
                END""".formatted(port, inbound, outbound));
        host.start("xray-" + port, "%s -config /root/%d.json".formatted(program, port));
    }

    private static double megabits(LabHost client, int proxy, int seconds) {
        String bytes = client.run(
                BOUND,
                "curl -s -m %d --noproxy '' --socks5 127.0.0.1:%d http://127.0.0.1/ | wc -c".formatted(seconds, proxy));
        return Long.parseLong(bytes.strip()) * 8e-6 / seconds;
    }
}
