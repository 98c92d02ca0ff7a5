package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.BindServer;
import dev.covey.e2e.acceptance.PebbleServer;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Masters, and load balancers, show everybody what an ACME service issued for their names. */
@Tag("acceptance")
@Tag("long")
final class PublicCertificateTest {

    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final String SERVICE = "--directory " + PebbleServer.DIRECTORY;

    @Test
    void mastersServeTheCertificateThatAnAcmeServiceIssues() {
        TestMachines.play(machines -> new Scenario(machines).run());
    }

    @Test
    void aFormerMasterOrdersACertificateForItsOwnName() {
        TestMachines.play(machines -> new Scenario(machines).swapKeepsLinkTrusted());
    }

    @Test
    void addressesAndTheNamesOfSubscriptionUrlsAreTrustedUnderEveryMaster() {
        TestMachines.play(machines -> new Scenario(machines).withoutNames());
    }

    private static final class Scenario {
        private final TestMachines machines;
        private final LabHost one;
        private final LabHost two;
        private final LabHost front;
        private final LabHost service;

        Scenario(TestMachines machines) {
            this.machines = machines;
            one = machines.host("one", 1);
            two = machines.host("two", 2);
            front = machines.host("front", 3);
            service = machines.host("service", 40);
            for (LabHost host : List.of(one, two, front, service)) {
                host.run("printf '10.77.0.1 one.example.org\\n"
                        + "10.77.0.2 two.example.org\\n"
                        + "10.77.0.2 new.example.org\\n"
                        + "10.77.0.3 shop.example.org vpn.example.org\\n"
                        + "10.77.0.40 pebble\\n"
                        + "' >>/etc/hosts");
            }
        }

        void run() {
            PebbleServer.start(service);
            TestMachines.ready(one, machines.start(one, "first", "create lab --no-worker"));
            assertThat(machines.tried(one, "cert acme --agree")).contains("No master has a DNS name or a public IP");
            machines.covey(one, "node update one --public-address one.example.org");
            join();
            assertThat(machines.tried(one, "cert acme " + SERVICE)).contains("Add --agree");
            machines.covey(one, "cert acme --agree --email anna@example.org " + SERVICE);
            bothShow("Pebble", "one.example.org", "two.example.org");
            assertThat(machines.covey(one, "cert list")).contains("provided");

            machines.covey(one, "node update two --public-address new.example.org");
            bothShow("Pebble", "one.example.org", "new.example.org");
            assertThat(machines.covey(two, "nodes")).contains("one", "two");

            machines.covey(one, "cert acme --off");
            bothShow("covey");
            aShopHasOneToo();
            anInboundGetsOne("front", "vpn.example.org");
            theShopHasAName();
        }

        void withoutNames() {
            PebbleServer.start(service);
            TestMachines.ready(one, machines.start(one, "first", "create lab"));
            machines.covey(one, "cert acme --agree " + SERVICE);
            untilTrusted(one.address());
            assertThat(service.exitOf(
                            SHORT,
                            "openssl s_client -connect %s:8443 </dev/null | openssl x509 -noout -checkend 604800"
                                    .formatted(one.address())))
                    .as("it ends within a week")
                    .isOne();
            String string = machines.value(one, "join-info --role worker");
            TestMachines.ready(two, machines.start(two, "join", "join --node-name two " + string));

            machines.swap(one, two);
            untilTrusted(two.address());
            untilKeyIsOwn(one);
            untilTrusted(one.address());

            // The second name leads to no master.
            machines.covey(
                    two,
                    "cluster update --yes --subscription-urls https://new.example.org:8443/sub,https://shop.example.org/sub");
            untilTrusted("new.example.org", two.address());
        }

        private static void untilKeyIsOwn(LabHost worker) {
            until(
                    "it has replaced the masters' key",
                    () -> worker.exitOf(SHORT, "cd /var/lib/covey/pki && test -e acme.pem -a ! -e acme-inherited.pem")
                            == 0);
        }

        private void untilTrusted(String... hosts) {
            for (String host : hosts) {
                until(
                        host + " is trusted",
                        () -> service.exitOf(
                                        SHORT, "curl -s -m 15 --cacert /root/root.pem https://%s:8443/".formatted(host))
                                == 0);
            }
        }

        void swapKeepsLinkTrusted() {
            PebbleServer.start(service);
            TestMachines.ready(one, machines.start(one, "first", "create lab --public-address one.example.org"));
            machines.covey(one, "cert acme --agree " + SERVICE);
            String string = machines.value(one, "join-info --role worker");
            TestMachines.ready(two, machines.start(two, "join", "join --node-name two " + string));
            machines.covey(one, "user create anna");
            String fetch = "curl -fs -m 15 --cacert /root/root.pem " + machines.value(one, "user link anna");
            until("the master is trusted", () -> service.exitOf(SHORT, fetch) == 0);

            machines.swap(one, two);

            assertThat(service.exitOf(SHORT, fetch.replace("-fs", "-s")))
                    .as("trusted at once")
                    .isZero();
            untilKeyIsOwn(one);
            until("the worker is trusted", () -> service.exitOf(SHORT, fetch) == 0);
            anInboundGetsOne("one", "one.example.org");
        }

        /** Nobody runs its instances here: who leads to them answers the service. */
        private void aShopHasOneToo() {
            String string = machines.value(one, "join-info --role worker");
            TestMachines.ready(front, machines.start(front, "join", "join --node-name front " + string));
            PodmanSetup.image(one, "/root/web.tar");
            machines.covey(one, "image import web /root/web.tar");
            machines.covey(one, "flavor create small --memory 64MiB");
            machines.covey(one, "cluster create shop --image web --flavor small --port 80 --no-wait");
            until(
                    "somebody leads to it",
                    () -> machines.covey(one, "loadbalancer list").contains("front"));
            String add = "cluster domain add shop ";
            assertThat(machines.tried(one, add + "a.example.org --passthrough")).contains("protocol tcp");
            machines.covey(one, add + "nowhere.example.org --agree " + SERVICE);
            machines.covey(one, add + "shop.example.org " + SERVICE);
            until(
                    "the shop shows its certificate",
                    () -> service.tried(
                                    SHORT,
                                    "openssl s_client -connect 10.77.0.3:443 -servername"
                                            + " shop.example.org </dev/null 2>/dev/null |"
                                            + " openssl x509 -noout -issuer -ext"
                                            + " subjectAltName")
                            .matches("(?s).*Pebble.*shop.example.org.*"));
            until(
                    "it says what is wrong with the other",
                    () -> machines.covey(one, "cluster domain list shop").contains("has no address in DNS"));
        }

        /** The worker answers the challenge: through its sites if they hold port 80, otherwise by itself. */
        private void anInboundGetsOne(String node, String name) {
            machines.covey(
                    two,
                    "inbound create tls --node %s --port 9443 --transport ws --server-name %s --acme-directory %s"
                            .formatted(node, name, PebbleServer.DIRECTORY));
            until(
                    "the inbound is trusted",
                    () -> service.exitOf(
                                    SHORT, "curl -s -m 15 --cacert /root/root.pem https://%s:9443/".formatted(name))
                            == 0);
        }

        /** A real name server is told, and told again when it is gone. */
        private void theShopHasAName() {
            BindServer dns = BindServer.on(machines.host("dns", 53));
            one.run("cat >/root/covey.key <<'END'\n" + dns.key() + "\nEND");
            machines.covey(
                    one,
                    "address set --dns-name %s --dns-server 10.77.0.53 --tsig-key-file /root/covey.key"
                            .formatted(BindServer.NAME));
            dns.serves(service);
            String name = "shop." + BindServer.NAME;
            until(
                    "its name leads there",
                    () -> BindServer.addresses(service, name).equals(List.of(front.address())));
            machines.covey(one, "cluster delete shop --yes");
            until("its name is gone", () -> BindServer.addresses(service, name).isEmpty());
        }

        private void join() {
            String string = machines.value(one, "join-info --role master");
            RunningProcess joined =
                    machines.start(two, "join", "join --node-name two --public-address two.example.org " + string);
            TestMachines.ready(two, joined);
        }

        /** To who says which host it wants, as browsers do, and to who does not. */
        private void bothShow(String issuer, String... names) {
            for (LabHost master : List.of(one, two)) {
                until(master.name() + " shows one by " + issuer, () -> {
                    String shown = service.run(
                            "openssl s_client -connect %s:8443 </dev/null 2>/dev/null | openssl x509 -noout -issuer -ext subjectAltName"
                                    .formatted(master.address()));
                    return shown.contains(issuer) && List.of(names).stream().allMatch(shown::contains);
                });
            }
        }
    }
}
