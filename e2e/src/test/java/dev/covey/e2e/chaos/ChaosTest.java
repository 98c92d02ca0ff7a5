package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.NodeLogs;
import dev.covey.e2e.lab.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test behind {@code ./dev chaos}, whose options arrive as system properties. */
@Tag("acceptance")
final class ChaosTest {

    /** What CI plays. The steps are named, because a new kind of step changes what every seed draws. */
    private static final String SHORT_RUN = "kill:w1+kill:w2,resize+systemd-reload@3,flush-firewall:w1,"
            + "hostile-container:w1,hostile-user:w1+hung-program:w2,power-cut:holder";

    /** These delete a single container, which is refused at the previous release's feature level. */
    private static final Set<String> NEED_ALL_FEATURES = Set.of("hostile-container", "trash-singleton");

    @Test
    void theClusterKeepsItsPromisesThroughOperationsAndFaults(@TempDir Path folder) {
        long seed = Long.getLong("covey.seed", 1);
        // A cluster either has the newest features or can go back to the previous release.
        boolean mayUpgrade = Integer.getInteger("covey.minutes") != null
                ? seed % 2 == 1
                : System.getProperty("covey.steps", SHORT_RUN).contains("upgrade");

        List<ChaosStep> steps = ChaosStep.all().stream()
                .filter(step -> mayUpgrade
                        ? !NEED_ALL_FEATURES.contains(step.name())
                        : !step.name().equals("upgrade"))
                .toList();
        Supplier<Optional<List<ScheduledStep>>> rounds = rounds(new ChaosSchedule(steps, seed));
        TestMachines.needPodman();
        String _ = TestImages.path("tiny.qcow2");
        System.out.println("seed " + seed);
        List<String> findings = new ArrayList<>();
        TestMachines.play(machines -> {
            ChaosCluster cluster = new ChaosCluster(machines, folder, mayUpgrade);
            ChaosRun run = new ChaosRun(cluster);
            findings.addAll(run.play(rounds));
            if (!findings.isEmpty()) {
                saveEvents(cluster, folder.resolve("events"));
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

    private static void saveEvents(ChaosCluster cluster, Path file) throws IOException {
        String events = cluster.machines.tried(cluster.masters.getFirst(), "events --last 1000");
        NodeLogs.save("events.log", Files.write(file, events.lines().toList().reversed()));
    }
}
