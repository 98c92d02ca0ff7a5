package dev.covey.e2e.bench;

import dev.covey.model.json.Json;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.fixtures.ShellRunner;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares one master and one worker with Nomad and Kubernetes in one run: at rest, a command, and creations. The
 * products take turns, and the first pass of creations has no warm-up.
 */
record PeersBench(BenchReport report) {

    /** The name of {@link FloorProgram} as a product. No aim refers to it. */
    static final String FLOOR = "floor";

    static final String USER = "{\"name\":\"NAME\",\"note\":\"paid\"}";

    private static final String USERS = "/v1/clusters/self/users";

    /** The rows whose aim differs from that for the other peers. */
    private static final Map<String, BenchTarget> OWN_AIMS = Map.of(
            "create/64c/pass2/kubernetes", BenchTarget.ratioAtLeast(1.2),
            "create/64c/pass3/kubernetes", BenchTarget.ratioAtLeast(1.2));

    /**
     * A running product.
     *
     * @param worker empty if it has none
     * @param command lists something short
     * @param creations measures creations per second with so many clients for so long
     */
    record Product(
            String name,
            List<ProcessHandle> master,
            List<ProcessHandle> worker,
            List<String> command,
            ToDoubleBiFunction<Integer, Duration> creations) {}

    void run() throws IOException {
        Path directory = TempDirectories.make();
        BenchInstallation installation = BenchInstallation.installed(directory);
        var home = new BenchInstallation.Home(installation, directory.resolve("master"), BenchInstallation.freeBase());
        String[] create = BenchInstallation.onLoopback(home.ports(), "create", "bench", "--no-worker");
        try (BenchInstallation.Node master = installation.node(home.data(), create);
                BenchInstallation.Node worker = home.worker();
                PeerServers peers = new PeerServers(directory)) {
            String token = home.covey("token", "create", "bench", "--role", "admin")
                    .lines()
                    .toList()
                    .getLast();
            HttpLoad api = HttpLoad.to(home.data(), token);
            List<Product> products = new ArrayList<>(List.of(new Product(
                    "covey",
                    master.processes(),
                    worker.processes(),
                    installation.command("nodes", "--data-dir", home.data().toString()),
                    (clients, time) -> api.rate(clients, time, "POST", USERS, USER))));
            if (PeerServers.areInstalled()) {
                products.addAll(List.of(peers.floor(installation.home()), peers.nomad(), peers.kubernetes()));
            } else {
                report.say(PeerServers.HOW_TO_INSTALL);
            }
            measure(products);
            bulk(api);
        } finally {
            new DataDirectory(home.data()).stopDaemons();
            TempDirectories.delete(directory);
        }
    }

    private void measure(List<Product> products) {
        TaskRunner.pause(Duration.ofSeconds(report.times(20, 45)));
        Map<ProcessHandle, Double> load = processorLoad(products);
        List<Product> withWorkers =
                products.stream().filter(each -> !each.worker().isEmpty()).toList();
        compare("idle/master", "% core", BenchTarget.atMost(0.7), products, each -> sum(each.master(), load));
        compare("idle/worker", "% core", BenchTarget.atMost(0.4), withWorkers, each -> sum(each.worker(), load));
        compare("memory/master", "MiB", BenchTarget.atMost(160), products, each -> mebibytes(each.master()));
        compare("memory/worker", "MiB", BenchTarget.atMost(95), withWorkers, each -> mebibytes(each.worker()));
        compare("command", "ms", BenchTarget.ratioAtMost(1.5), products, each -> millis(each.command()));
        Duration time = Duration.ofSeconds(report.times(5, 10));
        for (int pass = 1; pass <= 3; pass++) {
            for (int clients : List.of(1, 64)) {
                double aim = clients == 1 ? (pass == 1 ? 0 : 0.8) : (pass == 1 ? 0.7 : 1);
                compare(
                        "create/%dc/pass%d".formatted(clients, pass),
                        "1/s",
                        BenchTarget.ratioAtLeast(aim),
                        products,
                        each -> each.creations().applyAsDouble(clients, time));
            }
        }
    }

    /** Prints one line for each peer. The first product is Covey. */
    private void compare(
            String name, String unit, BenchTarget aim, List<Product> products, ToDoubleFunction<Product> figure) {
        double ours = figure.applyAsDouble(products.getFirst());
        if (products.size() == 1) {
            report.publish(BenchResult.alone(name, ours, unit, aim));
        }
        for (Product peer : products.subList(1, products.size())) {
            OptionalDouble theirs = OptionalDouble.of(figure.applyAsDouble(peer));
            String row = name + "/" + peer.name();
            Optional<BenchTarget> target =
                    peer.name().equals(FLOOR) ? Optional.empty() : Optional.of(OWN_AIMS.getOrDefault(row, aim));
            report.publish(new BenchResult(row, ours, theirs, unit, target));
        }
    }

    /** Returns each process's percentage of one core. */
    private Map<ProcessHandle, Double> processorLoad(List<Product> products) {
        Duration time = Duration.ofSeconds(report.times(15, 30));
        Map<ProcessHandle, Double> load = new HashMap<>();
        products.stream()
                .flatMap(each -> Stream.concat(each.master().stream(), each.worker().stream()))
                .forEach(process -> load.put(process, processorMillis(process)));
        TaskRunner.pause(time);
        load.replaceAll((process, before) -> (processorMillis(process) - before) * 100 / time.toMillis());
        return load;
    }

    private static double processorMillis(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e6;
    }

    private static double sum(List<ProcessHandle> processes, Map<ProcessHandle, Double> load) {
        return processes.stream()
                .mapToDouble(process -> load.getOrDefault(process, 0.0))
                .sum();
    }

    private static double mebibytes(List<ProcessHandle> processes) {
        return processes.stream().mapToLong(BenchInstallation.Node::resident).sum() / (double) (1 << 20);
    }

    private static double millis(List<String> command) {
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            long began = System.nanoTime();
            ShellRunner.run(Duration.ofMinutes(1), command).orThrow(command);
            times.add((System.nanoTime() - began) / 1e6);
        }
        return BenchReport.middle(times);
    }

    private void bulk(HttpLoad api) {
        String items = IntStream.range(0, 10_000)
                .mapToObj(i -> "{\"name\":\"bulk" + i + "\"}")
                .collect(Collectors.joining(","));
        long began = System.nanoTime();
        String answer = api.send("POST", USERS + ":bulk", "{\"action\":\"create\",\"items\":[" + items + "]}");
        double seconds = (System.nanoTime() - began) / 1e9;
        int created = Json.readTree(Json.utf8(answer)).path("changed").asInt();
        report.publish(BenchResult.alone("bulk/" + created + "-users", seconds, "s", BenchTarget.atMost(3)));
    }
}
