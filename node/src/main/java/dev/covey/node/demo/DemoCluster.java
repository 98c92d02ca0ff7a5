package dev.covey.node.demo;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Creates and operates the demo's cluster: a master and a worker in each of three zones. Any thread may call its API;
 * the other methods are for the command's thread.
 */
final class DemoCluster {

    static final String API = "/v1/clusters/self/";

    private static final List<String> ZONES = List.of("frankfurt", "amsterdam", "warsaw");
    private static final int LOG_LINES = 10;

    private final DemoMachine machine;
    private final DemoProgress progress;
    private final List<DemoServer> masters = new ArrayList<>();
    private final List<DemoServer> workers = new ArrayList<>();
    private final Map<DemoServer, Process> processes = new HashMap<>();

    DemoCluster(DemoMachine machine, DemoProgress progress) {
        this.machine = machine;
        this.progress = progress;
        for (String zone : ZONES) {
            int number = 10 * (ZONES.indexOf(zone) + 1);
            masters.add(machine.server(zone + "-1", zone, number + 1));
            workers.add(machine.server(zone + "-2", zone, number + 2));
        }
    }

    /** Starts all servers, and returns the administrator's password. */
    String create() throws IOException {
        DemoServer first = masters.getFirst();
        boot(first, List.of("create", "demo", "--no-worker"), "");
        progress.await(first.name() + " has created the cluster", () -> isReady(first) && active().equals(first));
        join(masters.subList(1, masters.size()), "master");
        join(workers, "worker");
        progress.await("3 masters vote, and 3 workers are ready", this::isComplete);
        updateCommandLine();
        return Files.readString(first.data().adminPassword()).strip();
    }

    private void join(List<DemoServer> servers, String role) throws IOException {
        var made = Api.JoinStringWithSecret.of(post(
                "join-strings", new Api.CreateJoinStringRequest().role(role).uses(servers.size())));
        for (DemoServer server : servers) {
            boot(server, List.of("join", "-"), made.joinString());
        }
    }

    private void boot(DemoServer server, List<String> command, String input) throws IOException {
        List<String> words =
                Stream.concat(command.stream(), server.options().stream()).toList();
        processes.put(server, machine.boot(server, words, input));
    }

    void kill(DemoServer server) throws IOException {
        machine.kill(server, Objects.requireNonNull(processes.get(server)));
    }

    /** Starts a server again, and waits until the cluster is complete. */
    void restart(DemoServer server) throws IOException {
        processes.put(server, machine.boot(server, List.of("server", "--no-page"), ""));
        progress.await(server.name() + " has started again and is back in the cluster", this::isComplete);
    }

    private boolean isReady(DemoServer server) {
        if (!Objects.requireNonNull(processes.get(server)).isAlive()) {
            throw DemoMachine.failed("%s has stopped:%n%s".formatted(server.name(), tail(server.log())));
        }
        return Files.exists(server.data().ready());
    }

    /** Returns whether all nodes are ready, and three of them vote. */
    boolean isComplete() {
        return servers().filter(this::isReady).count() == servers().count()
                && nodes().allMatch(node -> node.status().state().equals("Ready"))
                && Api.Masters.of(get("masters")).quorum().reached() == masters.size()
                && Api.Masters.of(get("masters")).quorum().voters() == masters.size();
    }

    /** Returns the servers that began as workers. */
    List<DemoServer> firstWorkers() {
        return List.copyOf(workers);
    }

    private Stream<DemoServer> servers() {
        return Stream.concat(masters.stream(), workers.stream());
    }

    Stream<Api.Node> nodes() {
        return Api.NodeList.of(get("nodes")).items().stream();
    }

    DemoServer server(Api.Node node) {
        String address = Api.Node.Link.of(node.linksJson().path(0)).address();
        long port = node.ports().https();
        return servers()
                .filter(server ->
                        server.address().equals(address) && server.ports().https() == port)
                .findFirst()
                .orElseThrow(() -> DemoMachine.failed("The demo did not start node " + node.nameJson() + "."));
    }

    /** Returns the active master; fails while there is none. */
    DemoServer active() {
        return servers()
                .filter(server -> server.ifActive().isPresent())
                .findFirst()
                .orElseThrow(DemoCluster::none);
    }

    /** Returns a client of the active master; fails while there is none. */
    ApiClient api() {
        return servers()
                .flatMap(server -> server.ifActive().stream())
                .findFirst()
                .orElseThrow(DemoCluster::none);
    }

    private static CliException none() {
        return new CliException(ExitCode.UNAVAILABLE, "No master is active.");
    }

    JsonNode get(String path) {
        return api().get(API + path).json();
    }

    /** Repeats the request while its answer says that nothing was done, as during an election. */
    JsonNode post(String path, Object body) {
        return progress.retry(() -> api().post(API + path, body).json());
    }

    /** Returns a data directory through which the command line reaches the active master. */
    Path commandLineDirectory() {
        return machine.directory().resolve("cli");
    }

    /**
     * Symlinks only the socket. With a node's other files, {@code covey status} would try to connect to addresses that
     * it cannot reach.
     */
    void updateCommandLine() throws IOException {
        Path sockets = Objects.requireNonNull(
                progress.retry(this::active).data().apiSocket().getParent());
        DurableFiles.symlink(
                DurableFiles.createDirectories(commandLineDirectory()).resolve("run"), sockets);
    }

    /** Runs a command, which has no quoted words, to its end. */
    void covey(String command, String outcome) throws IOException {
        updateCommandLine();
        List<String> words =
                new ArrayList<>(List.of("covey", commandLineDirectory().toString()));
        words.addAll(List.of(command.split(" ")));
        Process process = machine.start("command.log", "", words);
        progress.await(outcome, () -> {
            boolean ended = !process.isAlive();
            if (ended && process.exitValue() != 0) {
                throw DemoMachine.failed(tail(machine.directory().resolve("command.log")));
            }
            return ended;
        });
    }

    private static String tail(Path log) {
        try {
            List<String> lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
