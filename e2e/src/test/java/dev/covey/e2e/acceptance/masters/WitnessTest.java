package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two masters and a witness survive the loss of any one, also when the master that is left had been away: with Proxmox
 * VE's QDevice it would go on without what was written meanwhile.
 */
@Tag("acceptance")
@Tag("long")
final class WitnessTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(20);

    @Test
    void twoMastersAndAWitnessSurviveTheLossOfOne() {
        TestMachines.play(machines -> {
            new Scenario(machines).run();
        });
    }

    /** What happens to three machines. */
    private static final class Scenario {
        private final TestMachines machines;
        private final LabHost one;
        private final LabHost two;
        private final LabHost third;

        Scenario(TestMachines machines) {
            this.machines = machines;
            one = machines.host("one", 1);
            two = machines.host("two", 2);
            third = machines.host("third", 3);
        }

        void run() {
            RunningProcess first = TestMachines.ready(one, machines.start(one, "first", "create lab"));
            joined(third, "witness");
            until("it waits for a second master", () -> status().contains("add a second master"));
            RunningProcess second = joined(two, "master");
            until("three vote", () -> votes(one) == 3);
            itIsCalledAWitnessAndNeverLeads();

            second.signal("KILL");
            until("it is written without one master", () -> machines.writes(one, "without-two"));
            first.signal("KILL");
            back(two);
            until("who was away goes on", () -> machines.writes(two, "without-one"));
            assertThat(machines.covey(two, "route list")).contains("without-two", "without-one");
            back(one);
            until("all three are back", () -> votes(two) == 3);

            third.run("kill -9 $(cat /var/lib/covey/run/ready)");
            until("nobody misses it", () -> machines.writes(two, "without-the-witness"));
            RunningProcess witness = back(third);
            until("it votes again", () -> votes(two) == 3);
            itVotesInAnotherCluster();
            itLeaves(witness);
        }

        /** One process, a group for each. */
        private void itVotesInAnotherCluster() {
            LabHost four = machines.host("four", 4);
            RunningProcess other = TestMachines.ready(four, machines.start(four, "other", "create office"));
            String own = machines.value(one, "join-info --role witness");
            assertThat(machines.tried(third, "join " + own)).contains("This machine is already node");
            String string = machines.value(four, "join-info --role witness");
            machines.covey(third, "join --node-name third " + string);
            assertThat(machines.covey(four, "masters")).containsPattern("third +learner");
            third.run("cd /var/lib/covey && cmp run/ready others/*/run/ready");
            assertThat(machines.tried(third, "leave --yes")).contains("also votes in cluster 'office'");
            String place = third.run("echo /var/lib/covey/others/*").strip();
            machines.covey(third, "leave --yes --data-dir " + place);
            assertThat(third.exitOf(SHORT, "test -e " + place)).isNotZero();
            assertThat(votes(two)).isEqualTo(3);
            other.signal("TERM");
        }

        private RunningProcess joined(LabHost host, String role) {
            String string = machines.value(one, "join-info --role " + role);
            String join = "join --node-name %s %s".formatted(host.name(), string);
            return TestMachines.ready(host, machines.start(host, "join", join));
        }

        private RunningProcess back(LabHost host) {
            return TestMachines.ready(host, machines.start(host, "back", "server"));
        }

        private void itIsCalledAWitnessAndNeverLeads() {
            assertThat(status()).contains("2 masters, 1 witness", "the loss of 1 more vote");
            assertThat(machines.covey(one, "masters")).containsPattern("third +witness +true");
            assertThat(machines.tried(one, "master transfer third")).contains("is a witness");
            assertThat(machines.tried(one, "master swap third")).contains("is a witness");
            assertThat(machines.tried(one, "master add third")).contains("is a witness");
            assertThat(third.run("curl -fsk -m 5 https://127.0.0.1:8443/readyz"))
                    .contains("\"role\":\"witness\"");
        }

        private void itLeaves(RunningProcess witness) {
            assertThat(machines.covey(two, "node remove third --plan"))
                    .contains("one witness less", "may lose 0 more instead of 1");
            assertThat(machines.tried(two, "node remove third --yes")).contains("(--force)");
            machines.covey(two, "node remove third --yes --force");
            until("one vote is left", () -> votes(two) == 1);
            assertThat(witness.await(BOUND)).isNotZero();
            assertThat(witness.output()).contains("was removed from its cluster");
        }

        private String status() {
            return machines.covey(one, "status");
        }

        private long votes(LabHost host) {
            return TestMachines.asked(host, "masters").at("/quorum/reached").asLong();
        }
    }
}
