package dev.covey.e2e.bench;

import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Changes per second through the REST API of three masters, in turns with plain transactions on three etcd members.
 * There is no warm-up: the first pass is what a new cluster does.
 */
record StoreBench(BenchReport report) {

    void run() throws IOException {
        try (ThreeMasters masters = new ThreeMasters();
                PlainEtcd etcd = PlainEtcd.isInstalled() ? new PlainEtcd(masters.directory, 3) : null) {
            List<Runnable> writers = IntStream.range(0, 64)
                    .mapToObj(i -> masters.writer(0, "user" + i))
                    .toList();
            for (int pass = 1; pass <= report.times(2, 4); pass++) {
                for (int clients : List.of(1, 16, 64)) {
                    double ours = rate(writers.subList(0, clients));
                    OptionalDouble theirs = etcd == null
                            ? OptionalDouble.empty()
                            : OptionalDouble.of(etcd.transactionsPerSecond(clients, clients == 1 ? 2_000 : 10_000));
                    report.publish(new BenchResult(
                            "put/3n/%dc/pass%d".formatted(clients, pass), ours, theirs, "1/s", Optional.empty()));
                }
            }
        }
    }

    /** Returns how many writes a second these clients make together. */
    double rate(List<Runnable> writers) {
        long began = System.nanoTime();
        long end = began + Duration.ofSeconds(report.times(5, 12)).toNanos();
        AtomicLong done = new AtomicLong();
        try (TaskRunner tasks = new TaskRunner("clients")) {
            writers.stream()
                    .map(writer -> CompletableFuture.runAsync(
                            () -> {
                                while (System.nanoTime() < end) {
                                    writer.run();
                                    done.incrementAndGet();
                                }
                            },
                            tasks))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return done.get() * 1e9 / (System.nanoTime() - began);
    }
}
