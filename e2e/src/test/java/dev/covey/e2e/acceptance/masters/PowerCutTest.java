package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A master and a worker lose power and all unsynced data, and boot with a wrong clock. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class PowerCutTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @RegisterExtension
    static final ClassCluster<Scenario> CLUSTER = new ClassCluster<>(Scenario::new);

    @Test
    @Order(1)
    void nodesSurviveAPowerCutRightAfterCreateAndJoin() {
        CLUSTER.get().nodesSurviveAPowerCutRightAfterCreateAndJoin();
    }

    @Test
    @Order(2)
    void aClockThatStartsAYearAheadIsNotAccepted() {
        CLUSTER.get().aClockThatStartsAYearAheadIsNotAccepted();
    }

    @Test
    @Order(3)
    void aWrongTimeThatWasAcceptedCanBeSetBack() {
        CLUSTER.get().aWrongTimeThatWasAcceptedCanBeSetBack();
    }

    static final class Scenario {
        private final TestMachines machines;
        private final LabHost master;
        private final LabHost worker;
        private final LabHost site;
        private String token = "";
        private @Nullable VpnSubscriber anna;

        Scenario(TestMachines machines) {
            this.machines = machines;
            master = machines.host("one", 1, HostCondition.VOLATILE_DISK);
            worker = machines.host("work", 2, HostCondition.VOLATILE_DISK);
            site = machines.host("site", 20);
            site.address("11.77.0.21/24");
            worker.route("11.77.0.0/24 dev eth0");
            machines.startSite(site, 443);
            machines.startWeb(site);
        }

        private void start(LabHost host, String arguments) {
            var _ = TestMachines.ready(host, machines.start(host, "node", arguments));
        }

        private void cutPower(LabHost host, Duration clockAhead) {
            host.powerOff();
            host.boot();
            host.setClock(clockAhead);
            host.run("rm -f /var/lib/covey/run/ready"); // a new process may get the same id

            start(host, "server");
        }

        private String state(String user) {
            return TestMachines.asked(master, "users/" + user)
                    .at("/status/state")
                    .asString("");
        }

        /** Calls the API and verifies the certificate, by the clock of the calling host. */
        private String statusWithToken(LabHost from) {
            return from.tried(
                            Duration.ofSeconds(30),
                            "curl -s -o /dev/null -w '%%{http_code}' --cacert /var/lib/covey/pki/authorities.crt -H 'Authorization: Bearer %s' https://%s:8443/v1/clusters/self"
                                    .formatted(token, master.address()))
                    .strip();
        }

        private boolean annaDownloads() {
            return Objects.requireNonNull(anna).downloads(1000);
        }

        void nodesSurviveAPowerCutRightAfterCreateAndJoin() {
            start(master, "create lab --no-worker");
            cutPower(master, Duration.ZERO);
            start(worker, "join --node-name work " + machines.value(master, "join-info --role worker"));
            cutPower(worker, Duration.ZERO);
            until(
                    "the worker is back",
                    () -> TestMachines.asked(master, "nodes/work").path("live").isObject());
            machines.covey(master, "route create berlin");
            machines.covey(
                    master, "inbound create in --node work --masquerade 10.77.0.20:443 --port 443 --route" + " berlin");
            machines.covey(master, "user create anna --expires 30d");
            until(
                    "anna has a link",
                    () -> machines.covey(master, "user link anna -o json").contains("vless://"));
            anna = new VpnSubscriber(site, machines.value(master, "user link anna"));
            anna.start(TestMachines.program("sing-box", "COVEY_SING_BOX"));
            until("anna downloads", this::annaDownloads);
            token = machines.value(master, "token create ci --role admin --expires 30d");
        }

        void aClockThatStartsAYearAheadIsNotAccepted() {
            cutPower(master, YEAR);
            until(
                    "the warning names the command",
                    () -> machines.tried(master, "status").contains("covey time set"));
            System.out.println(machines.covey(master, "time show"));
            var doctor = machines.run(master, "doctor --quick");
            System.out.println(doctor.output());
            assertThat(doctor.output()).containsPattern("cluster time +bad");
            assertThat(doctor.exit()).isNotZero();
            assertThat(state("anna")).isEqualTo("active");
            assertThat(annaDownloads()).isTrue();
            assertThat(statusWithToken(worker)).isEqualTo("200");
        }

        void aWrongTimeThatWasAcceptedCanBeSetBack() {
            assertThat(machines.covey(master, "time set --yes")).contains("expires 1 user");
            until("anna has expired", () -> state("anna").equals("expired"));
            // The master renews its certificate now, which the right clock finds not yet valid.
            assertThat(statusWithToken(master)).isEqualTo("401");
            until("the worker refuses her", () -> !annaDownloads());

            cutPower(master, Duration.ZERO);
            until("the warning says so", () -> machines.tried(master, "status").contains("clock is behind"));
            assertThat(machines.exit(master, "doctor --quick")).isNotZero();
            assertThat(machines.covey(master, "time set --yes")).contains("restores 1 user");
            until("anna is active", () -> state("anna").equals("active"));
            until("the worker serves her again", this::annaDownloads);
            assertThat(statusWithToken(worker)).isEqualTo("200");
            until(
                    "all is well",
                    () -> machines.exit(master, "doctor --quick") == 0
                            && TestMachines.answer(master, "/v1/clusters/self")
                                    .path("conditions")
                                    .valueStream()
                                    .allMatch(each -> each.path("impact")
                                                    .asString()
                                                    .equals("advice")
                                            || each.path("type").asString().equals("node_slow")));
            System.out.println(machines.covey(master, "events"));
            assertThat(machines.covey(master, "cert list")).doesNotContainIgnoringCase("expired");
            Instant soon = Instant.now().plus(Duration.ofMinutes(1));
            assertThat(TestMachines.asked(master, "events").path("items"))
                    .isNotEmpty()
                    .allMatch(event ->
                            Instant.parse(event.path("createdAt").asString()).isBefore(soon));
        }
    }
}
