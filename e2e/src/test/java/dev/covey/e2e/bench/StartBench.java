package dev.covey.e2e.bench;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how soon the program is there and how much memory it holds: as built, and with the caches of classes that an
 * installed program has.
 */
final class StartBench {

    private static final double MIB = 1 << 20;
    private static final long SETTLED_MILLIS = 10_000;

    private final BenchReport report;

    StartBench(BenchReport report) {
        this.report = report;
    }

    void run() throws IOException {
        Path directory = TempDirectories.make();
        try {
            Path built = Files.createDirectory(directory.resolve("built"));
            Path installed = Files.createDirectory(directory.resolve("installed"));
            measure(
                    BenchInstallation.built(built).founded(built.resolve("data")),
                    BenchInstallation.installed(installed).founded(installed.resolve("data")));
        } finally {
            TempDirectories.delete(directory);
        }
    }

    /** In turns, so that what disturbs one disturbs both. */
    private void measure(BenchInstallation.Home built, BenchInstallation.Home installed) throws IOException {
        List<Double> builtMillis = new ArrayList<>();
        List<Double> installedMillis = new ArrayList<>();
        for (int i = 0; i < report.times(3, 9); i++) {
            builtMillis.add(start(built));
            installedMillis.add(start(installed));
        }
        publish("ready/built", BenchReport.middle(builtMillis), "ms", BenchTarget.atMost(3000));
        publish("ready/installed", BenchReport.middle(installedMillis), "ms", BenchTarget.atMost(1500));
        running(built, "built", List.of(System.getProperty("covey.root") + "/covey"));
        running(installed, "installed", installed.installation().command());
    }

    private static double start(BenchInstallation.Home home) {
        try (BenchInstallation.Node node = home.up()) {
            return node.readyMillis();
        }
    }

    private void running(BenchInstallation.Home home, String how, List<String> launcher) throws IOException {
        try (BenchInstallation.Node server = home.up();
                BenchInstallation.Node worker = home.worker()) {
            TaskRunner.pause(Duration.ofMillis(SETTLED_MILLIS));
            publish("memory/server/" + how, server.memory() / MIB, "MiB", BenchTarget.atMost(220));
            report.publish(BenchResult.free("memory/all/" + how, server.memoryOfAll() / MIB, "MiB"));
            publish("memory/worker/" + how, worker.memory() / MIB, "MiB", BenchTarget.atMost(80));
            new StatusBench(report).run(how, launcher, home.data());
        }
    }

    private void publish(String name, double value, String unit, BenchTarget target) {
        report.publish(BenchResult.alone(name, value, unit, target));
    }
}
