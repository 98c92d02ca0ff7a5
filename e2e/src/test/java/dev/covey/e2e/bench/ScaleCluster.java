package dev.covey.e2e.bench;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A VPN cluster on test hosts that can grow: three masters, a spare node to swap a master with, and workers with one
 * inbound and one route each. Nodes run with the options that users have. For one thread.
 */
final class ScaleCluster implements AutoCloseable {

    static final String SELF = "/v1/clusters/self/";

    /** A web server that users reach through the VPN. It answers every request with 200 and keeps the connection. */
    static final String WEB = "11.77.0.21";

    private static final String SITE = "10.77.0.20:443";
    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int FIRST_WORKER = 101;
    private static final int BULK = 10_000;

    /** The workers share this machine's processors, so more at once would only measure their time-outs. */
    private static final int JOINS_AT_ONCE = 2 * Runtime.getRuntime().availableProcessors();

    final NamespaceLab lab = NamespaceLab.open();
    private final Path directory = TempDirectories.make();
    private final BenchInstallation installation = BenchInstallation.installed(directory);
    private final Map<LabHost, RunningProcess> nodes = new HashMap<>();
    private final List<LabHost> masters = new ArrayList<>();
    private final List<LabHost> workers = new ArrayList<>();
    private LabHost spare = lab.host("m4", 4);
    private int users;

    ScaleCluster() throws IOException {
        startSite();
        masters.add(lab.host("m1", 1));
        start(List.of(masters.getFirst()), "create scale --no-worker");
        List<LabHost> standbys = List.of(lab.host("m2", 2), lab.host("m3", 3));
        masters.addAll(standbys);
        join(standbys, "master");
        join(List.of(spare), "worker");
        awaitVoters();
    }

    /** Starts one HAProxy as the inbounds' masquerade site and as {@link #WEB}. */
    private void startSite() {
        LabHost site = lab.host("site", 20);
        site.address(WEB + "/24");
        site.run("""
                cd /root && openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 \
                    -subj /CN=site.test -keyout site.pem.key -out site.pem 2>/dev/null && cat >haproxy.cfg <<END
                frontend site
                    mode http
                    maxconn 4000
                    timeout client 10m
                    bind :80
                    bind :443 ssl crt /root/site.pem alpn h2,http/1.1
                    http-request return status 200
                END
                """);
        site.start("haproxy", "haproxy -db -f /root/haproxy.cfg");
    }

    List<LabHost> masters() {
        return List.copyOf(masters);
    }

    List<LabHost> workers() {
        return List.copyOf(workers);
    }

    LabHost spare() {
        return spare;
    }

    /** Boots hosts until there are so many for workers, and returns the new ones. */
    List<LabHost> bootWorkers(int total) {
        List<LabHost> added = IntStream.range(workers.size(), total)
                .mapToObj(i -> lab.host("w" + (i + 1), FIRST_WORKER + i))
                .toList();
        added.forEach(host -> host.route("11.77.0.0/24 dev eth0"));
        return added;
    }

    /** Joins the hosts as workers, and returns when all inbounds are active. */
    void addWorkers(List<LabHost> hosts) {
        join(hosts, "worker");
        workers.addAll(hosts);
        // Seventy workers that load their users at once would leave the masters no processor time.
        hosts.stream()
                .map(LabHost::name)
                .gather(Gatherers.windowFixed(JOINS_AT_ONCE))
                .forEach(names -> {
                    for (String name : names) {
                        create("routes", name, Json.object());
                        create(
                                "inbounds",
                                name,
                                Json.object()
                                        .put("node", name)
                                        .put("route", name)
                                        .put("masquerade", SITE));
                    }
                    awaitInbounds();
                });
    }

    /** Creates a resource, also across an election. */
    private void create(String collection, String name, ObjectNode fields) {
        until(name + " is among the " + collection, () -> {
            try {
                api().post(SELF + collection, fields.put("name", name));
            } catch (CliException e) {
                api().get(SELF + collection + "/" + name); // it may have been created all the same
            }
            return true;
        });
    }

    /** Waits as long as more become active: many workers that load their users at once share a few processors. */
    void awaitInbounds() {
        AtomicLong inactive = new AtomicLong(Long.MAX_VALUE);
        while (inactive.get() > 0) {
            long before = inactive.get();
            until("fewer than " + before + " inbounds are inactive", () -> {
                inactive.set(items(active(), "inbounds")
                        .filter(inbound ->
                                !inbound.at("/status/state").asString("").equals("Active"))
                        .count());
                return inactive.get() < before;
            });
        }
    }

    /** Creates the users {@code user-1} and so on in bulk until there are so many. */
    void addUsers(int total) {
        while (users < total) {
            int before = users;
            until("users are created", () -> {
                users += createUsers(Math.min(total, users + BULK));
                return users > before;
            });
        }
    }

    /** Returns how many of the next users exist afterwards. A request that runs out of time skips its last items. */
    private int createUsers(int last) {
        ObjectNode request = Json.object().put("action", "create");
        var items = request.putArray("items");
        IntStream.rangeClosed(users + 1, last)
                .forEach(number -> items.addObject().put("name", "user-" + number));
        return (int) api().post(SELF + "users:bulk", request)
                .json()
                .path("items")
                .valueStream()
                .takeWhile(item -> item.path("outcome").asString().equals("changed")
                        || item.at("/problem/code").asString("").equals("already_exists"))
                .count();
    }

    String subscription(String user) {
        return api().get(SELF + "users/" + user + "/link")
                .json()
                .path("subscriptionUrl")
                .asString();
    }

    private void join(List<LabHost> hosts, String role) {
        ObjectNode request = Json.object().put("role", role).put("uses", hosts.size());
        String string = api().post(SELF + "join-strings", request)
                .json()
                .path("joinString")
                .asString();
        hosts.stream().gather(Gatherers.windowFixed(JOINS_AT_ONCE)).forEach(some -> start(some, "join " + string));
    }

    /** Starts a node on each host, all at once, and waits until they are ready. */
    void start(List<LabHost> hosts, String arguments) {
        // Linux shares processors equally between sessions (autogroups in sched(7)), and each Xray has its own. In one
        // common session, all nodes together would get the share of one Xray.
        String command = "env -u COVEY_JAVA_OPTS JAVA_HOME=%s %s"
                .formatted(System.getProperty("java.home"), String.join(" ", installation.command(arguments)));
        // A real master shares no processor with a hundred workers, so it gets the weight of nine.
        String weighted = "sh -c '{ echo -10 >/proc/self/autogroup; } 2>/dev/null; exec \"$@\"' - ";
        hosts.forEach(host -> nodes.put(
                host,
                host.start(
                        "node-" + System.nanoTime(), "setsid " + (masters.contains(host) ? weighted : "") + command)));
        for (LabHost host : hosts) {
            RunningProcess node = node(host);
            until(host.name() + " is ready", () -> {
                if (!node.alive()) {
                    throw new IllegalStateException(node.output());
                }
                return node.output().contains("The node is ready.");
            });
        }
    }

    /** Kills the node and its children, as a crash would. */
    void kill(LabHost host) {
        node(host).signal("KILL");
        node(host).await(BOUND);
    }

    private RunningProcess node(LabHost host) {
        return Objects.requireNonNull(nodes.get(host));
    }

    /** Swaps the active master with the spare node, which then change places. */
    void swap() {
        LabHost old = active();
        ApiClient api = api(old);
        String path = SELF + "operations/"
                + api.post(SELF + "nodes/" + spare.name() + ":makeMaster", Json.object())
                        .json()
                        .path("id")
                        .asString();
        until("the swap awaits its code", () -> state(old, path).equals("AwaitingCode"));
        api.post(path + ":confirm", api.get(path + "/code").json());
        masters.set(masters.indexOf(old), spare);
        until("the swap succeeds", () -> state(spare, path).equals("Succeeded"));
        spare = old;
    }

    private static String state(LabHost master, String operation) {
        return api(master).get(operation).json().at("/status/state").asString("");
    }

    void awaitVoters() {
        until(
                "three masters vote",
                () -> api().get(SELF + "masters").json().at("/quorum/reached").asInt() == 3);
    }

    /** Waits until a master is active, and returns it. */
    LabHost active() {
        List<LabHost> found = new ArrayList<>();
        until(
                "a master is active",
                () -> found.addAll(
                        masters.stream().filter(this::isActive).limit(1).toList()));
        return found.getFirst();
    }

    private boolean isActive(LabHost master) {
        try {
            return node(master).alive()
                    && api(master)
                            .get("/readyz")
                            .json()
                            .path("role")
                            .asString("")
                            .equals("active");
        } catch (CliException _) {
            return false;
        }
    }

    /** Returns a client of the active master. */
    ApiClient api() {
        return api(active());
    }

    /** Returns a client with a connection of its own to a master. */
    static ApiClient api(LabHost master) {
        return new ApiClient(ApiTarget.local(master.path("/var/lib/covey"))
                .orElseThrow(() -> new CliException(ExitCode.UNAVAILABLE, "It is no master yet.")));
    }

    static Stream<JsonNode> items(LabHost master, String collection) {
        return api(master).list(SELF + collection).path("items").valueStream();
    }

    /** Waits for a condition. A request that fails counts as false. */
    static void until(String what, BooleanSupplier condition) {
        long began = System.nanoTime();
        String failure = "";
        while (System.nanoTime() - began < BOUND.toNanos()) {
            try {
                if (condition.getAsBoolean()) {
                    return;
                }
            } catch (CliException e) {
                failure = " " + e.getMessage();
            }
            TaskRunner.pause(POLL);
        }
        throw new IllegalStateException("Timed out waiting until " + what + "." + failure);
    }

    @Override
    public void close() throws IOException {
        lab.close();
        TempDirectories.delete(directory);
    }
}
