package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test behind {@code ./dev chaos}, whose options arrive as system properties. */
@Tag("acceptance")
final class ChaosTest {

    /** What CI plays. The steps are named, because a new kind of step changes what every seed draws. */
    private static final String SHORT_RUN =
            "kill:w1+kill:w2,restart:w1,kill:active,drain:w1,resize+systemd-reload@3,flush-firewall:w1,rollout,power-cut:holder";

    private static final Path LOGS =
            Path.of(System.getProperty("covey.root", ".."), "build/test/acceptance/ChaosTest/nodes");

    @Test
    void theClusterKeepsItsPromisesThroughOperationsAndFaults(@TempDir Path folder) {
        long seed = Long.getLong("covey.seed", 1);
        Supplier<Optional<List<ScheduledStep>>> rounds = rounds(new ChaosSchedule(ChaosStep.all(), seed));
        TestMachines.needPodman();
        String _ = TestImages.path("tiny.qcow2");
        System.out.println("seed " + seed);
        List<String> findings = new ArrayList<>();
        TestMachines.play(machines -> {
            boolean mayUpgrade = Integer.getInteger("covey.minutes") != null
                    || System.getProperty("covey.steps", SHORT_RUN).contains("upgrade");
            ChaosCluster cluster = new ChaosCluster(machines, folder, mayUpgrade);
            ChaosRun run = new ChaosRun(cluster);
            findings.addAll(run.play(rounds));
            if (!findings.isEmpty()) {
                saveLogs(cluster);
            }
            System.out.printf("%nTimeline, in seconds:%n%s%n", run.timeline());
            System.out.printf(
                    "Seed %d, %.1f minutes, %d findings. To repeat it:%n./dev chaos --seed %1$d --steps %s%n",
                    seed, cluster.clock.now() / 60, findings.size(), run.steps());
        });
        assertThat(findings)
                .withFailMessage(() -> "Seed %d has these findings:%n%s".formatted(seed, String.join("\n", findings)))
                .isEmpty();
    }

    private static Supplier<Optional<List<ScheduledStep>>> rounds(ChaosSchedule schedule) {
        Integer minutes = Integer.getInteger("covey.minutes");
        if (minutes == null) {
            Iterator<List<ScheduledStep>> named =
                    schedule.parse(System.getProperty("covey.steps", SHORT_RUN)).iterator();
            return () -> named.hasNext() ? Optional.of(named.next()) : Optional.empty();
        }
        List<Long> starts = new ArrayList<>();
        return () -> {
            starts.add(System.nanoTime());
            boolean over =
                    Duration.ofNanos(starts.getLast() - starts.getFirst()).toMinutes() >= minutes;
            return over ? Optional.empty() : Optional.of(schedule.next());
        };
    }

    /** Saves the events and each node's log, and prints the end of each. */
    private static void saveLogs(ChaosCluster cluster) throws IOException {
        Files.createDirectories(LOGS);
        for (LabHost node : cluster.nodes) {
            save(node.name(), node.tried(ChaosCluster.SHORT, "cat /var/log/units.log"));
        }
        String events = cluster.machines.tried(cluster.masters.getFirst(), "events --last 1000");
        save("events", String.join("\n", events.lines().toList().reversed()));
        System.out.println("The complete logs are in " + LOGS.normalize());
    }

    private static void save(String name, String text) throws IOException {
        Files.writeString(LOGS.resolve(name + ".log"), text);
        List<String> lines = text.lines().toList();
        System.out.println("==== " + name);
        lines.subList(Math.max(0, lines.size() - 12), lines.size()).forEach(System.out::println);
    }
}
