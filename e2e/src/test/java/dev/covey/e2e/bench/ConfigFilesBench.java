package dev.covey.e2e.bench;

import dev.covey.agent.cluster.files.ConfigMount;
import dev.covey.node.directory.DataDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;

/**
 * Measures configuration files through a mount on the active one of three masters. The peer is a file on the same disk;
 * a write to it is synced and followed by {@code etcdctl put} to three members.
 */
record ConfigFilesBench(BenchReport report) {
    private interface Action {
        void run() throws IOException;
    }

    void run() throws IOException {
        if (!Files.isWritable(Path.of("/dev/fuse"))) {
            report.say("files: needs /dev/fuse");
            return;
        }
        try (ThreeMasters masters = new ThreeMasters();
                PlainEtcd etcd = PlainEtcd.isInstalled() ? new PlainEtcd(masters.directory, 3) : null) {
            Path mount = Files.createDirectory(masters.directory.resolve("mount"));
            Optional<List<String>> put = Optional.ofNullable(etcd).map(PlainEtcd::putCommand);
            try (var _ = new ConfigMount(
                    List.of(System.getProperty("covey.app") + "/bin/covey-fs"),
                    new DataDirectory(masters.data(0)).filesSocket(),
                    mount)) {
                measure("1KiB", new byte[1 << 10], mount, put, report.times(30, 200));
                measure("1MiB", new byte[1 << 20], mount, put, report.times(10, 40));
            }
        }
    }

    private void measure(String name, byte[] content, Path mount, Optional<List<String>> put, int rounds)
            throws IOException {
        Path ours = mount.resolve(name);
        Path plain = Files.write(mount.resolveSibling(name), content);
        Random random = new Random(1);
        random.nextBytes(content);
        double write = median(rounds, () -> {
            // Equal contents are stored only once.
            ByteBuffer.wrap(content).putLong(random.nextLong());
            Files.write(ours, content);
        });
        OptionalDouble peer = put.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(median(rounds, () -> writeAndPut(plain, content, put.get())));
        report.publish(new BenchResult(
                "files/write/" + name,
                write / 1e6,
                peer.stream().map(nanos -> nanos / 1e6).findFirst(),
                "ms",
                Optional.empty()));
        report.publish(new BenchResult(
                "files/read/" + name,
                median(10 * rounds, () -> Files.readAllBytes(ours)) / 1e3,
                OptionalDouble.of(median(10 * rounds, () -> Files.readAllBytes(plain)) / 1e3),
                "us",
                Optional.empty()));
    }

    private static void writeAndPut(Path file, byte[] content, List<String> put) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(content));
            channel.force(true);
        }
        if (new ProcessBuilder(put)
                        .redirectInput(file.toFile())
                        .start()
                        .onExit()
                        .join()
                        .exitValue()
                != 0) {
            throw new IOException("etcdctl put failed");
        }
    }

    /** Returns nanoseconds, after as many rounds of warm-up. */
    private static double median(int rounds, Action action) throws IOException {
        long[] nanos = new long[rounds];
        for (int i = 0; i < 2 * rounds; i++) {
            long started = System.nanoTime();
            action.run();
            nanos[i % rounds] = System.nanoTime() - started;
        }
        Arrays.sort(nanos);
        return (double) nanos[rounds / 2];
    }
}
