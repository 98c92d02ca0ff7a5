package dev.covey.e2e.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures subscriptions of a running master over HTTPS, with wrk from the same machine. */
final class SubscriptionBench {

    private static final Path WRK = Path.of("/usr/bin/wrk");
    private static final int SAMPLE = 500;

    private final BenchReport report;

    SubscriptionBench(BenchReport report) {
        this.report = report;
    }

    void run() throws IOException {
        if (!Files.isExecutable(WRK)) {
            report.say("wrk is not on this machine (package wrk): subscriptions are left out.");
            return;
        }
        Path directory = TempDirectories.make();
        try {
            BenchInstallation.Home home = BenchInstallation.copy(directory).founded(directory.resolve("data"));
            try (BenchInstallation.Node node = home.up()) {
                measure(directory, new BenchUsers(home.data()), node);
            }
        } finally {
            TempDirectories.delete(directory);
        }
    }

    private void measure(Path directory, BenchUsers benchUsers, BenchInstallation.Node node) throws IOException {
        int users = report.times(10_000, 100_000);
        double seconds = benchUsers.make(users);
        String size = "/" + users / 1000 + "k";
        report.publish(BenchResult.free("users-made" + size, users / seconds, "1/s"));
        Path script = directory.resolve("wrk.lua");
        Files.writeString(script, script(benchUsers.paths(SAMPLE)));
        wrk(benchUsers.server(), script, 10); // compiles what runs often
        List<Double> rates = new ArrayList<>();
        List<Double> highs = new ArrayList<>();
        for (int i = 0; i < report.times(3, 7); i++) {
            String printed = wrk(benchUsers.server(), script, report.times(3, 6));
            rates.add(number(printed, "Requests/sec: +([0-9.]+)"));
            highs.add(millis(printed));
        }
        report.publish(
                BenchResult.alone("subscriptions" + size, BenchReport.middle(rates), "1/s", BenchTarget.atLeast(5000)));
        report.publish(
                BenchResult.alone("subscriptions-p99" + size, BenchReport.middle(highs), "ms", BenchTarget.atMost(20)));
        report.publish(BenchResult.free("memory" + size, node.memory() / (double) (1 << 20), "MiB"));
    }

    /** A client asks for one user after another. */
    private static String script(List<String> paths) {
        return """
        local paths = { %s }
        local at = 0
        request = function()
            at = at %% #paths + 1
            return wrk.format("GET", paths[at])
        end
        done = function(summary)
            local e = summary.errors
            if e.status + e.connect + e.read + e.write + e.timeout > 0 then
                print("failed")
            end
        end
        """.formatted("\"" + String.join("\", \"", paths) + "\"");
    }

    private static String wrk(String server, Path script, int seconds) throws IOException {
        Process wrk = new ProcessBuilder(
                        WRK.toString(),
                        "--threads=1",
                        "--connections=32",
                        "--duration=" + seconds + "s",
                        "--latency",
                        "--script=" + script,
                        server)
                .redirectErrorStream(true)
                .start();
        String printed = new String(wrk.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (printed.contains("failed") || printed.contains("Non-2xx")) {
            throw new IllegalStateException("Some requests failed: " + printed);
        }
        return printed;
    }

    private static double millis(String printed) {
        Matcher found = match(printed, "99% +([0-9.]+)(us|ms|s)\\b");
        double factor = switch (found.group(2)) {
            case "us" -> 0.001;
            case "ms" -> 1;
            default -> 1000;
        };
        return Double.parseDouble(found.group(1)) * factor;
    }

    private static double number(String printed, String pattern) {
        return Double.parseDouble(match(printed, pattern).group(1));
    }

    private static Matcher match(String printed, String pattern) {
        Matcher found = Pattern.compile(pattern).matcher(printed);
        if (!found.find()) {
            throw new IllegalStateException("wrk did not say " + pattern + ": " + printed);
        }
        return found;
    }
}
