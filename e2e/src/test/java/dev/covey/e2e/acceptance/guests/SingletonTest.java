package dev.covey.e2e.acceptance.guests;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.HeartbeatInstance;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A singleton moves from worker to worker as these are lost, and never runs on two at once. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SingletonTest {

    record Hosts(TestMachines machines, LabHost master, LabHost one, LabHost two) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(SingletonTest::hosts).skipAfterFailure();

    private static final Map<LabHost, RunningProcess> agents = new HashMap<>();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost master = CLUSTER.get().master();
    private final LabHost one = CLUSTER.get().one();
    private final LabHost two = CLUSTER.get().two();

    private static Hosts hosts(TestMachines machines) {
        TestMachines.needPodman();
        return new Hosts(machines, machines.host("master", 1), machines.host("one", 2), machines.host("two", 3));
    }

    @Test
    @Order(1)
    void aSingletonStartsOnTheFirstWorker() {
        TestMachines.ready(master, machines.start(master, "first", "create lab --no-worker"));
        PodmanSetup.image(master, "/root/web.tar");
        machines.covey(master, "image import web /root/web.tar");
        machines.covey(master, "flavor create small --cpu 0.5 --memory 64MiB");
        join(one);
        until(
                "the worker says what it has",
                () -> machines.exit(
                                master,
                                "instance create db --class singleton --disposable-disk" + HeartbeatInstance.RUN)
                        == 0);
        join(two);
        until("it runs", () -> !HeartbeatInstance.of(one).isEmpty());
    }

    @Test
    @Order(2)
    void itStopsOnAnUnpluggedWorkerBeforeItsReplacementStarts() {
        one.unplug();
        moves("unplugged", one, two);
        one.plug();
        until("what is left of it goes", () -> one.run("podman ps -aq").isBlank());
    }

    @Test
    @Order(3)
    void itStopsUnderAFrozenAgentBeforeItsReplacementStarts() {
        // The first move had the default lease, and the others have the shortest.
        machines.covey(master, "cluster update --singleton-lease 8s");
        int beats = HeartbeatInstance.of(two).size();
        until("it runs on with the new lease", () -> HeartbeatInstance.of(two).size() > beats + 30);

        agent(two).signal("STOP");
        moves("agent frozen", two, one);
        agent(two).signal("CONT");
        until("what is left of it goes", () -> two.run("podman ps -aq").isBlank());
    }

    @Test
    @Order(4)
    void itOutlivesAKilledAgentAndStopsOnceThatWorkerIsCutOff() {
        // A stand-in has to start within the lease, which takes some seconds on a busy machine.
        machines.covey(master, "cluster update --singleton-lease 20s");
        int beats = HeartbeatInstance.of(one).size();
        until(
                "it runs on with the default lease",
                () -> HeartbeatInstance.of(one).size() > beats + 40);
        agent(one).signal("KILL");
        double killed = HeartbeatInstance.now(one);
        until(
                "it runs for longer than a failover takes",
                () -> HeartbeatInstance.of(one).getLast() > killed + 27);
        assertThat(HeartbeatInstance.of(two)).isEmpty();
        one.unplug();
        moves("agent killed, then unplugged", one, two);
        assertThat(machines.covey(master, "instance explain db")).contains("was on 'one' before");
    }

    private static RunningProcess agent(LabHost worker) {
        return Objects.requireNonNull(agents.get(worker));
    }

    private void join(LabHost host) {
        PodmanSetup.prepare(host);
        String string = machines.value(master, "join-info --role worker");
        String join = "join --node-name %s %s".formatted(host.name(), string);
        agents.put(host, TestMachines.ready(host, machines.start(host, "join", join)));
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
