package dev.covey.e2e.acceptance.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;

/** A host with a SOCKS and HTTP proxy and a WireGuard peer, and the exits of the routes "exit-…". */
final class ExitServers {
    final LabHost host;

    private static final String SECOND_ADDRESS = "10.77.0.144";

    private final VpnTestCluster cluster;

    ExitServers(VpnTestCluster cluster, EchoInternet internet) {
        this.cluster = cluster;
        host = cluster.machines().host("proxy", 24);
        internet.serves(host);
        host.run("""
                cd /root; umask 077; wg genkey >server.key; wg genkey >client.key
                ip link add wg0 type wireguard || wireguard-go wg0 >/dev/null 2>&1
                wg set wg0 listen-port 51820 private-key server.key peer $(wg pubkey <client.key) allowed-ips 10.9.0.2
                ip address add 10.9.0.1/24 dev wg0; ip link set wg0 up; sysctl -q net.ipv4.ip_forward=1
                nft 'table ip wg { chain out { type nat hook postrouting priority 100; iif wg0 masquerade; }; }'
                echo '{"inbounds": [{"type": "mixed", "listen": "0.0.0.0", "listen_port": 1080,
                  "users": [{"username": "covey", "password": "a secret"}]}]}' >proxy.json
                """);
        var _ = host.start("proxy", TestMachines.program("sing-box", "COVEY_SING_BOX") + " run -c /root/proxy.json");
    }

    void createExits() {
        LabHost master = cluster.active().orElseThrow();
        String profile = host.run("""
                cd /root; cat <<END
                [Interface]
                PrivateKey = $(cat client.key)
                Address = 10.9.0.2/32
                [Peer]
                PublicKey = $(wg pubkey <server.key)
                Endpoint = %s:51820
                END
                """.formatted(host.address()));
        master.run("echo a secret >/root/password; echo '%s' >/root/wg.conf".formatted(profile));
        cluster.workers().getFirst().address(SECOND_ADDRESS + "/32");
        String proxy = "://%s:1080 --username covey --password /root/password".formatted(host.address());
        Map.of(
                        "exit-socks",
                        "--proxy socks5" + proxy,
                        "exit-http",
                        "--when-down direct --proxy http" + proxy,
                        "exit-wireguard",
                        "--node four --wireguard /root/wg.conf",
                        "exit-worker",
                        "--inbound " + VpnTestCluster.inbound(cluster.workers().getLast()),
                        "exit-address",
                        "--node four --source-address " + SECOND_ADDRESS)
                .forEach((name, options) -> cluster.covey(
                        "exit create %1$s --route %1$s --all-traffic --probe-url http://probe.other.example.org/ %2$s"
                                .formatted(name, options)));
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                TestMachines.asked(master, "exits").path("items"))
                        .allMatch(exit -> exit.at("/status/state").asString().equals("Up")));
    }

    /** Returns the address that the internet sees. */
    String addressOf(String exit) {
        return switch (exit) {
            case "exit-worker" -> cluster.workers().getLast().address();
            case "exit-address" -> SECOND_ADDRESS;
            default -> host.address();
        };
    }
}
