package dev.covey.e2e.acceptance.masters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three masters and a worker, each with a tenth of a core from its first command on. */
@Tag("acceptance")
@Tag("long")
final class SlowMachinesTest {

    @Test
    void slowNodesJoinAndVoteAndAreLostOnlyWhenPoweredOff() {
        TestMachines.play(machines -> {
            LabHost one = machines.host("one", 1, HostCondition.TENTH_OF_A_CORE);
            start(machines, one, "create lab");
            awaitReady(one);
            List<LabHost> others = List.of(
                    join(machines, one, "two", 2, "master"),
                    join(machines, one, "three", 3, "master"),
                    join(machines, one, "work", 4, "worker"));
            others.forEach(SlowMachinesTest::awaitReady);
            await(
                    "three vote",
                    () -> TestMachines.asked(one, "masters")
                                    .at("/quorum/reached")
                                    .asInt()
                            == 3);
            await(
                    "the masters are slow",
                    () -> TestMachines.asked(one, "nodes")
                                    .path("items")
                                    .valueStream()
                                    .filter(node ->
                                            node.path("slow").asString("").contains("CPU limit"))
                                    .count()
                            >= 3);

            await("two is active", () -> machines.exit(one, "master transfer two") == 0);
            await("a write succeeds", () -> machines.writes(one, "slowly"));
            await(
                    "all agents report to it",
                    () -> TestMachines.asked(one, "metrics").path("items").size() == 4);
            System.out.println(one.tried(Duration.ofMinutes(2), machines.command("status")));
            String events = machines.covey(one, "events --last 200");
            System.out.println(events);
            assertThat(events).contains("Node 'one' is slow. A CPU limit").doesNotContain("is lost");

            others.getLast().powerOff();
            await("the worker is lost", () -> machines.tried(one, "events").contains("Node 'work' is lost"));
        });
    }

    private static LabHost join(TestMachines machines, LabHost master, String name, int number, String role) {
        LabHost host = machines.host(name, number, HostCondition.TENTH_OF_A_CORE);
        start(machines, host, "join " + machines.value(master, "join-info --role " + role));
        return host;
    }

    private static void start(TestMachines machines, LabHost host, String command) {
        host.showProcessorLimit();
        RunningProcess _ = machines.start(host, "node", command);
    }

    private static void awaitReady(LabHost host) {
        await(host.name() + " is ready", () -> Files.exists(host.path("/var/lib/covey/run/ready")));
    }

    private static void await(String what, Callable<Boolean> condition) {
        long start = System.nanoTime();
        Awaitility.await(what)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(2))
                .pollInSameThread()
                .ignoreExceptions()
                .until(condition);
        System.out.printf(
                "%s after %d s%n",
                what, Duration.ofNanos(System.nanoTime() - start).toSeconds());
    }
}
