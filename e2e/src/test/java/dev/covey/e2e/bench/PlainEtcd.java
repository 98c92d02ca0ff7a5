package dev.covey.e2e.bench;

import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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

    /** Short, because a write that a member passed to a lost leader is answered only after seven seconds. */
    private static final Duration WRITE_TIMEOUT = Duration.ofMillis(100);

    private final List<ProcessBuilder> commands = new ArrayList<>();
    private final List<Process> members = new ArrayList<>();
    private final int base = BenchInstallation.freeBase();

    PlainEtcd(Path directory, int size) throws IOException {
        String cluster = IntStream.range(0, size)
                .mapToObj(i -> "n" + i + "=" + peerUrl(i))
                .collect(Collectors.joining(","));
        for (int i = 0; i < size; i++) {
            commands.add(new ProcessBuilder(
                            PROGRAMS.resolve("etcd").toString(),
                            "--name=n" + i,
                            "--data-dir=" + directory.resolve("etcd" + i),
                            "--listen-client-urls=" + clientUrl(i),
                            "--advertise-client-urls=" + clientUrl(i),
                            "--listen-peer-urls=" + peerUrl(i),
                            "--initial-advertise-peer-urls=" + peerUrl(i),
                            "--initial-cluster=" + cluster,
                            "--peer-auto-tls")
                    .redirectError(ProcessBuilder.Redirect.DISCARD));
            members.add(commands.getLast().start());
        }
        awaitHealth();
    }

    private void awaitHealth() {
        List<String> command = new ArrayList<>(healthCommand());
        command.add("--cluster");
        TwoNetworkLab.until(
                () -> ShellRunner.run(Duration.ofMinutes(1), command).exit() == 0);
    }

    /**
     * Sends the leader a signal, and returns the milliseconds until another member accepts a write. Then it starts the
     * old leader again.
     */
    double pauseAfter(String signal) throws IOException {
        int leader = URI.create(leaderUrl()).getPort() - base;
        HttpRequest put = HttpRequest.newBuilder(URI.create(clientUrl((leader + 1) % members.size()) + "/v3/kv/put"))
                .timeout(WRITE_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"))
                .build();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            TwoNetworkLab.until(() -> succeeds(client, put));
            ShellRunner.must("kill", "-" + signal, "" + members.get(leader).pid());
            long began = System.nanoTime();
            TwoNetworkLab.until(() -> succeeds(client, put));
            return (System.nanoTime() - began) / 1e6;
        } finally {
            members.get(leader).destroyForcibly().onExit().join();
            members.set(leader, commands.get(leader).start());
            awaitHealth();
        }
    }

    private static boolean succeeds(HttpClient client, HttpRequest request) {
        return client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) -> failure == null && response.statusCode() == 200)
                .join();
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
