package dev.covey.e2e.acceptance.masters;

import dev.covey.e2e.acceptance.CountingWriter;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.runtime.task.TaskRunner;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import tools.jackson.databind.JsonNode;

/**
 * Takes a cluster from 1 to 3 to 5 to 3 to 1 masters in a dozen steps. At a random moment of each, a random Java or
 * etcd process is killed or frozen, or its host is cut off. {@code -Dcovey.seed=N} repeats the choice of faults.
 */
@Tag("acceptance")
@Tag("long")
@Tag("debian13")
final class MasterChurnTest {

    private static final Duration OUTAGE = Duration.ofSeconds(3);
    private static final Duration SHORT = Duration.ofSeconds(20);

    private static void churn() {
        long seed = Long.getLong("covey.seed", new Random().nextLong());
        System.out.println("MasterChurnTest: -Dcovey.seed=" + seed);
        TestMachines.play(machines -> {
            try (TaskRunner tasks = new TaskRunner("churn")) {
                new Churn(machines, new Random(seed), tasks).run();
            }
        });
    }

    @RepeatedTest(17)
    void hundredsOfStepsEndWithALeaderAndLoseNothing() {
        churn();
    }

    private static final class Churn {
        private final TestMachines machines;
        private final Random random;
        private final TaskRunner tasks;
        private final List<LabHost> hosts;
        private final List<LabHost> masters = new ArrayList<>();
        private final Map<LabHost, RunningProcess> processes = new LinkedHashMap<>();
        private final Map<LabHost, String> joins = new HashMap<>();
        private final CountingWriter writer;

        Churn(TestMachines machines, Random random, TaskRunner tasks) {
            this.machines = machines;
            this.random = random;
            this.tasks = tasks;
            hosts = IntStream.rangeClosed(1, 5)
                    .mapToObj(i -> machines.host("n" + i, i))
                    .toList();
            LabHost first = hosts.getFirst();
            processes.put(first, TestMachines.ready(first, machines.start(first, "node", "create lab")));
            masters.add(first);
            writer = new CountingWriter(hosts, machines.value(first, "token create writer --role admin"));
            tasks.every(Duration.ofMillis(200), writer::step);
        }

        void run() {
            String twice = joinString("master,worker --uses 2");
            join(hosts.get(1), twice);
            join(hosts.get(2), twice);
            masters.addAll(hosts.subList(1, 3));
            step("two join with one string", 3, () -> true);
            transfer(3);

            LabHost witness = hosts.getLast();
            join(hosts.get(3), joinString("master,worker"));
            join(witness, joinString("witness"));
            masters.add(hosts.get(3));
            step("a master and a witness join at once", 5, () -> true);
            transfer(5);
            joins.remove(witness);
            step("the witness leaves", 4, () -> Set.of(0, 3).contains(covey("node remove n5 --yes --force")));
            processes.remove(witness);
            witness.powerOff();

            swap(remove(3));
            LabHost worker = remove(1);
            masters.add(worker);
            step("add " + worker.name(), 3, () -> covey("master add --no-wait " + worker.name()) == 0);
            transfer(3);
            remove(1);
            remove(1);
        }

        private String joinString(String role) {
            return machines.value(masters.getFirst(), "join-info --role " + role);
        }

        private void join(LabHost host, String string) {
            joins.put(host, "join " + string);
            processes.put(host, machines.start(host, "node", "join " + string));
        }

        private int covey(String arguments) {
            return machines.exit(masters.getFirst(), arguments);
        }

        private LabHost standby() {
            List<LabHost> standbys =
                    masters.stream().filter(host -> !isActive(host)).toList();
            return standbys.get(random.nextInt(standbys.size()));
        }

        private static boolean isActive(LabHost host) {
            return host.exitOf(
                            SHORT,
                            "curl -fs -m 9 --unix-socket /var/lib/covey/run/api.sock"
                                    + " http://localhost/readyz?active=true")
                    == 0;
        }

        private void transfer(int voters) {
            String command = "master transfer " + standby().name();
            step(command, voters, () -> covey(command) == 0);
        }

        private LabHost remove(int voters) {
            LabHost leaving = masters.size() == 2 ? standby() : masters.get(random.nextInt(masters.size()));
            masters.remove(leaving);
            step(
                    "remove " + leaving.name(),
                    voters,
                    () -> covey("master remove --yes --force --no-wait " + leaving.name()) == 0);
            return leaving;
        }

        /** Starts the swap again if a fault made it fail and undo itself. */
        private void swap(LabHost worker) {
            step("swap to " + worker.name(), 3, () -> {
                LabHost asked = processes.keySet().stream()
                        .filter(Churn::isActive)
                        .findFirst()
                        .orElseThrow();
                JsonNode last = TestMachines.asked(asked, "operations").at("/items/0");
                String id = last.path("id").asString("");
                String state = last.at("/status/state").asString("");
                if (id.isEmpty() || state.equals("Failed")) {
                    machines.exit(asked, "master swap " + worker.name());
                } else if (state.equals("AwaitingCode")) {
                    machines.exit(
                            asked,
                            "operation confirm --no-wait "
                                    + id
                                    + " "
                                    + machines.value(asked, "operation show " + id + " --code"));
                } else if (state.equals("Succeeded")) {
                    List<String> names = TestMachines.asked(worker, "masters").findValuesAsString("name");
                    masters.add(worker);
                    masters.removeIf(host -> !names.contains(host.name()));
                }
                return masters.contains(worker);
            });
        }

        private void step(String name, int voters, Callable<Boolean> command) {
            CompletableFuture<Void> fault = fault(name);
            until(name, command);
            fault.join();
            long before = writer.acknowledged();
            until("  writes go on", () -> writer.acknowledged() > before);
            int members = Math.max(voters, masters.size());
            until("  %d of %d members vote".formatted(voters, members), () -> {
                JsonNode group = TestMachines.asked(masters.getFirst(), "masters");
                return group.path("items").size() == members
                        && group.at("/quorum/voters").asInt() == voters
                        && group.at("/quorum/reached").asInt() == voters
                        && !group.findValuesAsString("state").contains("unreachable");
            });
            masters.forEach(writer::verify);
        }

        private CompletableFuture<Void> fault(String step) {
            LabHost victim = List.copyOf(processes.keySet()).get(random.nextInt(processes.size()));
            String program = random.nextBoolean() ? "java" : "covey-etcd";
            String kind = List.of("KILL", "STOP", "cut").get(random.nextInt(3));
            int millis = random.nextInt(step.matches(".*(join|swap|add).*") ? 8000 : 400);
            System.out.printf("%s: %s %s on %s after %d ms%n", step, kind, program, victim.name(), millis);
            return CompletableFuture.runAsync(
                    () -> {
                        TaskRunner.pause(Duration.ofMillis(millis));
                        inject(victim, kind, program);
                    },
                    tasks);
        }

        private void inject(LabHost victim, String kind, String program) {
            if (kind.equals("cut")) {
                victim.unplug();
                TaskRunner.pause(OUTAGE);
                victim.plug();
                return;
            }
            // The host has a process namespace of its own. A worker has no etcd, only its agent.
            String pid = victim.tried(SHORT, "pgrep -ox " + program + " || pgrep -ox java")
                    .strip();
            victim.tried(SHORT, "kill -" + kind + " " + pid);
            if (kind.equals("STOP")) {
                TaskRunner.pause(OUTAGE);
                victim.tried(SHORT, "kill -CONT " + pid);
                Objects.requireNonNull(processes.get(victim)).signal("CONT");
            }
        }

        /** Waits, and meanwhile starts nodes again that have ended, as systemd would. */
        private void until(String what, Callable<Boolean> condition) {
            VpnTestCluster.until(what, () -> {
                processes.replaceAll((host, node) -> node.alive() ? node : restart(host, node));
                return condition.call();
            });
        }

        private RunningProcess restart(LabHost host, RunningProcess ended) {
            if (host.equals(hosts.getLast()) && !joins.containsKey(host)) {
                return ended;
            }
            boolean joined = Files.exists(host.path("/var/lib/covey/node.json"));
            return machines.start(host, "node", joined ? "server" : Objects.requireNonNull(joins.get(host)));
        }
    }
}
