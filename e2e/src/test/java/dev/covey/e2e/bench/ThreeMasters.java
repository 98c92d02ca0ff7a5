package dev.covey.e2e.bench;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.LoginContexts;
import dev.covey.model.json.Json;
import dev.covey.node.directory.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Three installed masters on loopback, on a real disk, with their default settings. */
final class ThreeMasters implements AutoCloseable {

    private static final String SELF = "/v1/clusters/self";

    final Path directory = TempDirectories.make();
    private final BenchInstallation installation = BenchInstallation.installed(directory);
    private final List<BenchInstallation.Node> nodes = new ArrayList<>();
    private final List<BenchInstallation.Home> homes = new ArrayList<>();
    private final String token;

    ThreeMasters() throws IOException {
        add("create", "bench", "--no-worker");
        String string = lastLine("join-info", "--role", "master", "--uses", "2");
        add("join", string);
        add("join", string);
        token = lastLine("token", "create", "bench", "--role", "admin");
        homes.getFirst().covey("route", "create", "default");
        settle();
    }

    private String lastLine(String... arguments) {
        return homes.getFirst().covey(arguments).lines().toList().getLast();
    }

    private void add(String... command) {
        String name = "m" + nodes.size();
        BenchInstallation.Home home =
                new BenchInstallation.Home(installation, directory.resolve(name), BenchInstallation.freeBase());
        String[] named = Stream.concat(Stream.of(command), Stream.of("--node-name", name))
                .toArray(String[]::new);
        nodes.add(installation.node(home.data(), BenchInstallation.onLoopback(home.ports(), named)));
        homes.add(home);
    }

    /** Waits until all three vote, and makes the first one active. */
    void settle() {
        TwoNetworkLab.until(() -> {
            try {
                return client(0)
                                        .get(SELF + "/masters")
                                        .json()
                                        .at("/quorum/reached")
                                        .asInt()
                                == 3
                        && transferTo(0);
            } catch (CliException e) {
                return false;
            }
        });
    }

    boolean transferTo(int master) {
        return client(master)
                        .post(SELF + "/nodes/m" + master + ":makeMaster", Json.object())
                        .status()
                < 300;
    }

    /** Returns a client with an HTTPS connection of its own. */
    ApiClient client(int master) {
        ApiTarget local = ApiTarget.find(
                new ApiTarget.Overrides(null, null, homes.get(master).data()), new LoginContexts(directory));
        return new ApiClient(new ApiTarget(local.server(), token, local.caFile(), Optional.empty()));
    }

    /** Creates a user, and returns an action that changes that user through a master. */
    Runnable writer(int master, String user) {
        ApiClient client = client(master);
        client.post(SELF + "/users", Json.object().put("name", user));
        AtomicLong count = new AtomicLong();
        return () -> client.patch(SELF + "/users/" + user, Json.object().put("note", "" + count.incrementAndGet()));
    }

    Path data(int master) {
        return homes.get(master).data();
    }

    Process java(int master) {
        return nodes.get(master).process();
    }

    /** Starts a master again whose Java process is ending. */
    void restart(int master) {
        java(master).onExit().join();
        nodes.set(master, installation.node(homes.get(master).data(), "server"));
    }

    @Override
    public void close() throws IOException {
        nodes.forEach(BenchInstallation.Node::close);
        homes.forEach(home -> new DataDirectory(home.data()).stopDaemons());
        TempDirectories.delete(directory);
    }
}
