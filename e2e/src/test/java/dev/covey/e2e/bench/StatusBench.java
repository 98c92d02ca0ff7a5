package dev.covey.e2e.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Measures {@code covey status} as a whole process, in turns with {@code etcdctl}. */
final class StatusBench {

    private static final String TIMED = "LC_NUMERIC=C TIMEFORMAT='%R %U %S'; time \"$@\" >/dev/null 2>&1";

    private final BenchReport report;
    private final List<Cost> ours = new ArrayList<>();
    private final List<Cost> theirs = new ArrayList<>();

    private record Cost(double wallMillis, double cpuMillis) {}

    StatusBench(BenchReport report) {
        this.report = report;
    }

    /** Asks the master that runs from the data directory, and reports the medians. Call once. */
    void run(String name, List<String> launcher, Path data) throws IOException {
        List<String> status = new ArrayList<>(launcher);
        status.addAll(List.of("status", "--data-dir", data.toString()));
        Path directory = Files.createDirectory(data.resolveSibling("etcd"));
        try (PlainEtcd etcd = PlainEtcd.isInstalled() ? new PlainEtcd(directory, 1) : null) {
            for (int i = 0; i < report.times(9, 31); i++) {
                ours.add(measure(status));
                if (etcd != null) {
                    theirs.add(measure(etcd.healthCommand()));
                }
            }
        }
        report("status/" + name, Cost::wallMillis, 150);
        report("status/cpu/" + name, Cost::cpuMillis, 200);
    }

    private void report(String name, ToDoubleFunction<Cost> part, int aimMillis) {
        double our = median(ours, part).orElseThrow();
        Optional<BenchTarget> aim = Optional.of(BenchTarget.atMost(aimMillis));
        report.publish(new BenchResult(name, our, median(theirs, part), "ms", aim));
    }

    private static OptionalDouble median(List<Cost> costs, ToDoubleFunction<Cost> part) {
        return costs.stream().mapToDouble(part).sorted().skip(costs.size() / 2).findFirst();
    }

    /** Bash measures, because Java cannot ask for the processor time of a process that ended. */
    private static Cost measure(List<String> command) throws IOException {
        List<String> timed = new ArrayList<>(List.of("bash", "-c", TIMED, "-"));
        timed.addAll(command);
        Process process = new ProcessBuilder(timed).start();
        String times = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IllegalStateException(command + " failed");
        }
        double[] seconds =
                Stream.of(times.split(" ")).mapToDouble(Double::parseDouble).toArray();
        return new Cost(seconds[0] * 1000, (seconds[1] + seconds[2]) * 1000);
    }
}
