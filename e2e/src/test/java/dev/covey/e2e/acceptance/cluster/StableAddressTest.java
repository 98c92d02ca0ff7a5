package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.BindServer;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three masters behind a virtual IP, a name in BIND, HAProxy, and a zone of their own. The active one is frozen:
 * whoever came by any of them goes on, also a worker that has no other way.
 */
@Tag("acceptance")
@Tag("long")
final class StableAddressTest {

    private static final String VIRTUAL_IP = "10.77.0.50";
    private static final String BALANCER = "10.77.0.30";
    private static final String ZONE = "lab.example.org";
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Path DOCUMENT = Path.of("../docs/servers.md");

    @Test
    void clientsOfAStableAddressSurviveTheLossOfTheActiveMaster() throws IOException {
        String balancing = documented("frontend covey");
        TestMachines.play(machines -> {
            new Scenario(machines).run(balancing);
        });
    }

    /** A block of the document, with the addresses that hosts of a test have. */
    private static String documented(String line) throws IOException {
        return List.of(Files.readString(DOCUMENT).split("```")).stream()
                .filter(block -> block.contains(line))
                .findFirst()
                .orElseThrow()
                .replaceFirst("^text\\S*\n", "")
                .replace("10.0.0.", "10.77.0.");
    }

    /** The masters, a worker, and a client that knows only what stays. */
    private static final class Scenario {
        private final TestMachines machines;
        private final Map<LabHost, RunningProcess> masters = new LinkedHashMap<>();
        private final LabHost one;
        private final LabHost worker;
        private final LabHost client;

        Scenario(TestMachines machines) {
            this.machines = machines;
            one = machines.host("one", 1);
            worker = machines.host("worker", 4);
            client = machines.host("client", 9);
        }

        void run(String balancing) {
            BindServer dns = BindServer.on(machines.host("dns", 53));
            threeMasters();
            LabHost balancer = machines.host("balancer", 30);
            balancer.run("cat >/root/haproxy.cfg <<'END'\n" + balancing + "\nEND");
            String haproxy = TestMachines.program("haproxy", "COVEY_HAPROXY");
            balancer.start("haproxy", haproxy + " -db -f /root/haproxy.cfg");

            refusesWhatIsTaken();
            one.run("cat >/root/covey.key <<'END'\n" + dns.key() + "\nEND");
            machines.covey(
                    one,
                    "address set --virtual-ip %s --balancer %s --dns-name %s --dns-server 10.77.0.53 --tsig-key-file /root/covey.key"
                            .formatted(VIRTUAL_IP, BALANCER, BindServer.NAME));
            until("one holds the address", () -> holders(List.of()).size() == 1);
            dns.serves(client);
            List<String> all =
                    masters.keySet().stream().map(LabHost::address).sorted().toList();
            until("the name leads to all", () -> BindServer.addresses(client).equals(all));
            machines.covey(one, "address set --dns-zone " + ZONE);
            balancer.run("printf 'nameserver 10.77.0.2\\nnameserver 10.77.0.3\\n' >/etc/resolv.conf");
            aWorkerKnowsNoOtherWay();
            aClientKnowsNoOtherWay();

            LabHost old = active();
            until("the zone names it", () -> named(balancer).equals(old.address()));
            frozen(old);
            reachedAtAll("another is active");
            until(
                    "the worker follows",
                    () -> comesByTheVirtualIp()
                            && machines.covey(client, "node show worker").contains("Ready"));
            until(
                    "the name leads to the others",
                    () -> !BindServer.addresses(client).contains(old.address()));
            until("the zone names another", () -> !named(balancer).equals(old.address()));
            thawed(old);
            reachedAtAll("it is back");
        }

        /** What the masters themselves say who the active one is. */
        private static String named(LabHost asking) {
            return asking.run("getent ahostsv4 active." + ZONE + " | head -n 1 | cut -d' ' -f1")
                    .strip();
        }

        private void threeMasters() {
            RunningProcess first = machines.start(one, "first", "create lab --no-worker");
            masters.put(one, TestMachines.ready(one, first));
            for (int i = 2; i <= 3; i++) {
                LabHost host = machines.host("m" + i, i);
                String string = machines.value(one, "join-info --role master");
                RunningProcess joined = machines.start(host, "join", "join " + string);
                masters.put(host, TestMachines.ready(host, joined));
            }
            until(
                    "three vote",
                    () -> TestMachines.asked(one, "masters")
                                    .at("/quorum/voters")
                                    .asInt()
                            == 3);
        }

        private void refusesWhatIsTaken() {
            String taken = machines.tried(one, "address set --virtual-ip " + client.address());
            assertThat(taken).contains("10.77.0.9 is in use");
            assertThat(machines.tried(one, "address set --virtual-ip 10.77.0.255"))
                    .contains("first or last");
            String away = machines.tried(one, "address set --virtual-ip 192.0.2.1");
            assertThat(away).contains("is in none of the active master's networks");
            one.run("tsig-keygen covey >/root/wrong.key");
            String wrong = machines.tried(
                    one,
                    "address set --dns-name %s --dns-server 10.77.0.53 --tsig-key-file /root/wrong.key"
                            .formatted(BindServer.NAME));
            assertThat(wrong).contains("it refuses the key (BADSIG)");
        }

        /** It joins as ever; then the masters' own addresses are closed to it. */
        private void aWorkerKnowsNoOtherWay() {
            String string = machines.value(one, "join-info");
            RunningProcess joined = machines.start(worker, "join", "join --node-name worker " + string);
            TestMachines.ready(worker, joined);
            worker.run("nft add table inet t");
            worker.run("nft add chain inet t out '{ type filter hook output priority 0; }'");
            for (LabHost master : masters.keySet()) {
                worker.run("nft add rule inet t out ip daddr %s reject".formatted(master.address()));
            }
            until("it goes by the virtual IP", () -> comesByTheVirtualIp());
        }

        private boolean comesByTheVirtualIp() {
            String to = "dst " + VIRTUAL_IP + " dport = :8444";
            return !worker.run("ss -Htn state established " + to).isBlank();
        }

        private void aClientKnowsNoOtherWay() {
            String authorities = one.run("cat /var/lib/covey/pki/authorities.crt");
            client.run("cat >/root/ca.crt <<'END'\n" + authorities + "\nEND");
            String token = machines.value(one, "token create client --role admin");
            client.run("printf %s '" + token + "' >/root/token");
            machines.covey(
                    client, "login --server https://%s:8443 --token %s --ca /root/ca.crt".formatted(VIRTUAL_IP, token));
            reachedAtAll("at first");
        }

        /** By curl, which checks the certificate's names, and by the command line. */
        private void reachedAtAll(String when) {
            for (String at : List.of(VIRTUAL_IP, BALANCER, BindServer.NAME)) {
                until(when + ": " + at, () -> {
                    String get =
                            "curl -fs -m 5 --cacert /root/ca.crt -H \"Authorization: Bearer $(cat /root/token)\" https://%s:8443/v1/clusters/self/nodes"
                                    .formatted(at);
                    return client.exitOf(SHORT, get) == 0;
                });
            }
            assertThat(machines.covey(client, "nodes")).contains("worker");
        }

        /** It must have lost the address before another takes it, and no code of it runs. */
        private void frozen(LabHost old) {
            process(old).signal("STOP");
            until("another holds the address", () -> {
                List<LabHost> now = holders(List.of(old));
                assertThat(now).hasSizeLessThan(2);
                return now.size() == 1 && !now.getFirst().equals(old);
            });
        }

        private void thawed(LabHost old) {
            process(old).signal("CONT");
            until("the old one stands by", () -> {
                assertThat(holders(List.of(old))).hasSizeLessThan(2);
                return old.tried(SHORT, "curl -sk -m 5 https://127.0.0.1:8443/readyz")
                        .contains("\"role\":\"standby\"");
            });
        }

        /**
         * Who has the address. Those in {@code last} are asked last: if they have it then, and another had it before,
         * both have had it at once.
         */
        private List<LabHost> holders(List<LabHost> last) {
            List<LabHost> asked = new ArrayList<>(masters.keySet());
            asked.removeAll(last);
            asked.addAll(last);
            return asked.stream()
                    .filter(host -> host.run("ip -4 -o addr").contains(VIRTUAL_IP + "/"))
                    .toList();
        }

        private LabHost active() {
            String url = "curl -fsk -m 4 https://127.0.0.1:8443/readyz?active=true";
            return masters.keySet().stream()
                    .filter(host -> host.exitOf(SHORT, url) == 0)
                    .findFirst()
                    .orElseThrow();
        }

        private RunningProcess process(LabHost master) {
            return Objects.requireNonNull(masters.get(master));
        }
    }
}
