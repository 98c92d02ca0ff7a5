package dev.covey.e2e.bench;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Lets a container write a gigabyte of logs, and searches them beside grep. */
record LogsBench(BenchReport report) {
    private static final Duration BOUND = Duration.ofMinutes(10);
    private static final int ROUNDS = 3;

    /** One piece is 1 MB of an access log, with one rare line. */
    private static final String PIECE = """
            awk 'BEGIN { srand(1); for (i = 1; i < 8000; i++)
              printf "10.%d.%d.%d - - \\"GET /shop/items/%07d?session=%09d HTTP/1.1\\" 200 %05d " \\
                "\\"-\\" \\"Mozilla/5.0 (X11; Linux x86_64) Firefox\\"\\n",
                rand() * 255, rand() * 255, rand() * 255, rand() * 9e6, rand() * 9e8, rand() * 9e4
              print "payment refused: timeout after 3000 ms" }' >/root/image/piece
            tar -C /root/image -cf /root/noisy.tar .
            """;

    private static final Map<String, String> SEARCHES = new TreeMap<>(Map.of(
            "word", "'payment refused'", "expression", "'(timeout|error) after [0-9]+'", "any-case", "PAYMENT -i"));

    void run() {
        TestMachines.play(machines -> {
            int pieces = report.quick() ? 100 : 1000;
            GuestLab lab = new GuestLab(machines, true);
            lab.master.run(PIECE);
            // Logs may take only 5 % of their disk.
            lab.master.run("mount -m -t tmpfs -o size=40g logs /var/lib/covey/agent/instance-logs");
            lab.covey("image import noisy /root/noisy.tar");
            lab.covey(
                    "instance create noisy --image noisy --memory 64M -- sh -c 'i=0; while [ $((i += 1)) -le %d ]; do cat /piece; sleep 0.04; done; echo finished; sleep 1d'"
                            .formatted(pieces));
            VpnTestCluster.until(
                    "it has finished",
                    BOUND,
                    () -> lab.covey("instance logs noisy --lines 1").contains("finished"));
            lab.master.run(
                    BOUND, "for _ in $(seq %d); do cat /root/image/piece; done >/root/plain; sync".formatted(pieces));
            long kept = lab.covey("instance logs noisy --grep refused").lines().count();
            report.publish(BenchResult.alone("logs/kept", 100.0 * kept / pieces, "%", BenchTarget.atLeast(100)));
            report.publish(BenchResult.free(
                    "logs/no-search", seconds(lab.master, machines.command("instance logs noisy --lines 1")), "s"));
            SEARCHES.forEach((name, pattern) -> report.publish(new BenchResult(
                    "logs/" + name,
                    seconds(lab.master, machines.command("instance logs noisy --grep " + pattern)),
                    OptionalDouble.of(seconds(lab.master, "LC_ALL=C.UTF-8 grep -E %s /root/plain".formatted(pattern))),
                    "s",
                    Optional.of(BenchTarget.ratioAtMost(3)))));
        });
    }

    /** Returns the best of some runs. The output goes to a file, because grep stops early for /dev/null. */
    private static double seconds(LabHost host, String command) {
        return IntStream.range(0, ROUNDS)
                .mapToDouble(_ -> {
                    long start = System.nanoTime();
                    host.run(BOUND, command + " >/root/found");
                    return (System.nanoTime() - start) / 1e9;
                })
                .min()
                .orElseThrow();
    }
}
