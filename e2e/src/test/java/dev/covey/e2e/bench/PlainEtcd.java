package dev.covey.e2e.bench;

import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Stock etcd on loopback with its defaults and TLS between members, to compare with. */
final class PlainEtcd implements AutoCloseable {

    private static final Path PROGRAMS = Path.of(System.getProperty("covey.bench.etcd", ""));
    private static final Pattern RATE = Pattern.compile("Requests/sec:\\s*([0-9.]+)");

    private final List<Process> members = new ArrayList<>();
    private final int base = BenchInstallation.freeBase();

    PlainEtcd(Path directory, int size) throws IOException {
        String cluster = IntStream.range(0, size)
                .mapToObj(i -> "n" + i + "=" + peerUrl(i))
                .collect(Collectors.joining(","));
        for (int i = 0; i < size; i++) {
            members.add(new ProcessBuilder(
                            PROGRAMS.resolve("etcd").toString(),
                            "--name=n" + i,
                            "--data-dir=" + directory.resolve("etcd" + i),
                            "--listen-client-urls=" + clientUrl(i),
                            "--advertise-client-urls=" + clientUrl(i),
                            "--listen-peer-urls=" + peerUrl(i),
                            "--initial-advertise-peer-urls=" + peerUrl(i),
                            "--initial-cluster=" + cluster,
                            "--peer-auto-tls")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start());
        }
        TwoNetworkLab.until(
                () -> ShellRunner.run(Duration.ofMinutes(1), healthCommand()).exit() == 0);
    }

    static boolean isInstalled() {
        return Files.isExecutable(PROGRAMS.resolve("benchmark"));
    }

    private String clientUrl(int member) {
        return "http://127.0.0.1:" + (base + member);
    }

    private String peerUrl(int member) {
        return "https://127.0.0.1:" + (base + 10 + member);
    }

    List<String> healthCommand() {
        return List.of(PROGRAMS.resolve("etcdctl").toString(), "--endpoints=" + clientUrl(0), "endpoint", "health");
    }

    /** Returns the command that stores its standard input on the leader. */
    List<String> putCommand() {
        return List.of(PROGRAMS.resolve("etcdctl").toString(), "--endpoints=" + leaderUrl(), "put", "file");
    }

    /** Runs etcd's own benchmark against the leader: transactions of one put of 256 bytes. */
    double transactionsPerSecond(int clients, int total) {
        List<String> command = List.of(
                PROGRAMS.resolve("benchmark").toString(),
                "txn-put",
                "--endpoints=" + leaderUrl(),
                "--conns=" + clients,
                "--clients=" + clients,
                "--total=" + total,
                "--val-size=256",
                "--key-space-size=64");
        String report = ShellRunner.run(Duration.ofMinutes(10), command).orThrow(command);
        return Double.parseDouble(
                RATE.matcher(report).results().findFirst().orElseThrow().group(1));
    }

    private String leaderUrl() {
        List<String> command = new ArrayList<>(healthCommand().subList(0, 3));
        command.addAll(List.of("status", "--cluster"));
        return ShellRunner.run(Duration.ofMinutes(1), command)
                .orThrow(command)
                .lines()
                .filter(line -> line.contains(", true, false, "))
                .findFirst()
                .orElseThrow()
                .split(",")[0];
    }

    @Override
    public void close() {
        members.forEach(member -> member.destroyForcibly().onExit().join());
    }
}
