package dev.covey.e2e.acceptance.guests;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.HeartbeatInstance;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A singleton moves from worker to worker as these are lost, and never runs on two at once. */
@Tag("acceptance")
final class SingletonTest {

    @Test
    void theOldSingletonStopsBeforeItsReplacementStarts() {
        TestMachines.needPodman();
        TestMachines.play(machines -> {
            new Story(machines).run();
        });
    }

    private static final class Story {
        private final TestMachines machines;
        private final LabHost master;
        private final LabHost one;
        private final LabHost two;

        Story(TestMachines machines) {
            this.machines = machines;
            master = machines.host("master", 1);
            one = machines.host("one", 2);
            two = machines.host("two", 3);
        }

        void run() {
            TestMachines.ready(master, machines.start(master, "first", "create lab --no-worker"));
            PodmanSetup.image(master, "/root/web.tar");
            machines.covey(master, "image import web /root/web.tar");
            machines.covey(master, "flavor create small --cpu 0.5 --memory 64MiB");
            RunningProcess agent = joined(one);
            until(
                    "the worker says what it has",
                    () -> machines.exit(master, "instance create db --class singleton" + HeartbeatInstance.RUN) == 0);
            RunningProcess other = joined(two);
            until("it runs", () -> !HeartbeatInstance.of(one).isEmpty());

            one.unplug();
            moves("unplugged", one, two);
            one.plug();
            until("what is left of it goes", () -> one.run("podman ps -aq").isBlank());
            // The first move had the default lease, and the others have the shortest.
            machines.covey(master, "cluster update --singleton-lease 8s");
            int beats = HeartbeatInstance.of(two).size();
            until(
                    "it runs on with the new lease",
                    () -> HeartbeatInstance.of(two).size() > beats + 30);

            other.signal("STOP");
            moves("agent frozen", two, one);
            other.signal("CONT");
            until("what is left of it goes", () -> two.run("podman ps -aq").isBlank());

            agent.signal("KILL");
            moves("agent killed", one, two);
            assertThat(machines.covey(master, "instance explain db")).contains("was on 'one' before");
        }

        private RunningProcess joined(LabHost host) {
            PodmanSetup.prepare(host);
            String string = machines.value(master, "join-info --role worker");
            String join = "join --node-name %s %s".formatted(host.name(), string);
            return TestMachines.ready(host, machines.start(host, "join", join));
        }

        private static void moves(String how, LabHost from, LabHost to) {
            double lost = HeartbeatInstance.now(from);
            until("it runs elsewhere: " + how, () -> !HeartbeatInstance.of(to).isEmpty());
            double last = HeartbeatInstance.of(from).getLast();
            double first = HeartbeatInstance.of(to).getFirst();
            System.out.printf("%s: ended after %.1f s, served again after %.1f s%n", how, last - lost, first - lost);
            assertThat(last).as("the last sign of the old one").isLessThan(first);
        }
    }
}
