package dev.covey.e2e.bench;

import dev.covey.e2e.acceptance.MigrationComparison;
import java.util.Optional;
import java.util.OptionalDouble;

/** Measures what a client notices of a live migration, beside QEMU alone, driven over QMP. */
record MigrationBench(BenchReport report) {

    void run() {

        MigrationComparison longest = MigrationComparison.run(report.times(1, 10));
        report.publish(new BenchResult(
                "migration/bridged",
                (double) longest.covey().bridged(),
                OptionalDouble.of((double) longest.plainWait()),
                "ms",
                Optional.empty()));
        report.publish(BenchResult.free(
                "migration/private-network", (double) longest.covey().routed(), "ms"));
        report.publish(
                BenchResult.free("migration/pause", (double) longest.covey().pause(), "ms"));
    }
}
