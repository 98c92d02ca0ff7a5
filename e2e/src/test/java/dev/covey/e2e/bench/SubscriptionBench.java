package dev.covey.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Grows a cluster with three real workers to 100,000 users, and measures subscriptions at three sizes. wrk runs on the
 * active master's host, to which no rate limit applies.
 */
record SubscriptionBench(BenchReport report) {

    private static final Path WRK = Path.of("/usr/bin/wrk");
    private static final int SAMPLE = 500;

    void run() throws IOException {
        if (!Files.isExecutable(WRK)) {
            report.say("wrk is not on this machine (package wrk): subscriptions are left out.");
            return;
        }
        try (ScaleCluster cluster = new ScaleCluster()) {
            cluster.addWorkers(cluster.bootWorkers(3));
            LabHost laptop = cluster.lab.host("laptop", 30);
            double seconds = 0;
            for (int users : report.quick() ? List.of(10_000) : List.of(10_000, 30_000, 100_000)) {
                String size = "/" + users / 1000 + "k";
                long began = System.nanoTime();
                cluster.addUsers(users);
                try (AllInboundsClient client = new AllInboundsClient(laptop, cluster.subscription("user-" + users))) {
                    assertThat(client.servers()).isEqualTo(3);
                    seconds += (System.nanoTime() - began) / 1e9;
                }
                report.publish(BenchResult.free("users/all-work" + size, seconds, "s"));
                measure(cluster, users, size);
            }
        }
    }

    private void measure(ScaleCluster cluster, int users, String size) throws IOException {
        LabHost master = cluster.active();
        List<String> paths = IntStream.rangeClosed(1, SAMPLE)
                .mapToObj(n -> cluster.subscription("user-" + n * (users / SAMPLE)))
                .map(url -> URI.create(url).getPath())
                .toList();
        Files.writeString(master.path("/root/wrk.lua"), script(paths));
        wrk(master, 10); // compiles what runs often
        List<Double> rates = new ArrayList<>();
        List<Double> highs = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            String printed = wrk(master, 4);
            rates.add(number(printed, "Requests/sec: +([0-9.]+)"));
            highs.add(millis(printed));
        }
        report.publish(BenchResult.alone(
                "subscriptions" + size, BenchReport.middle(rates), "1/s", BenchTarget.atLeast(10_000)));
        report.publish(
                BenchResult.alone("subscriptions-p99" + size, BenchReport.middle(highs), "ms", BenchTarget.atMost(20)));
        report.publish(BenchResult.free("users/master-memory" + size, mebibytes(master), "MiB"));
        report.publish(BenchResult.free(
                "users/worker-memory" + size, mebibytes(cluster.workers().getFirst()), "MiB"));
    }

    private static double mebibytes(LabHost host) {
        return HostLoad.of(List.of(host)).residentBytes() / 0x1p20;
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

    private static String wrk(LabHost master, int seconds) {
        String printed = master.run(
                "%s --threads=1 --connections=32 --duration=%ds --latency --script=/root/wrk.lua https://%s:8443"
                        .formatted(WRK, seconds, master.address()));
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
