package dev.covey.node.demo;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The demo's website: an elastic cluster of containers, and its visitors. Any thread may {@link #connect}. */
final class DemoSite {

    static final int MAX_SIZE = 4;

    private static final String NAME = "shop";
    private static final List<String> VERSIONS = List.of("shop-v1", "shop-v2");
    private static final int PORT = 8000;
    private static final double REQUESTS_PER_SECOND = 8;
    private static final int CONNECT_MILLIS = 1000;
    private static final int MAX_PAGE = 1000;

    private final DemoMachine machine;
    private final DemoCluster cluster;
    private final DemoTraffic traffic;
    private final AtomicInteger turn = new AtomicInteger();
    private volatile List<String> balancers = List.of();
    private volatile String lastPage = "";

    DemoSite(DemoMachine machine, DemoCluster cluster, DemoTraffic traffic) {
        this.machine = machine;
        this.cluster = cluster;
        this.traffic = traffic;
    }

    /** Returns what an isolated demo lacks to run the site, as a sentence. */
    static Optional<String> obstacle() {
        HostPrograms programs = HostPrograms.system();
        List<String> missing = Stream.of("podman", "haproxy", "busybox")
                .filter(name -> programs.find(name).isEmpty())
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("It needs 'apt install %s'.".formatted(String.join(" ", missing)));
    }

    /** Returns when the first visitor has seen the page. */
    void start(DemoProgress progress, TaskRunner tasks) throws IOException {
        for (String version : VERSIONS) {
            machine.run("image", version);
            cluster.covey("image import %1$s %1$s.tar".formatted(version), "image " + version + " is imported");
        }
        cluster.post(
                "flavors",
                new Api.CreateFlavorRequest().name("small").cpuMillis(250).memoryBytes(64 << 20));
        String create = "cluster create " + NAME + " --image " + VERSIONS.getFirst() + " --flavor small"
                + " --min 2 --max " + MAX_SIZE + " --scale-by requests:10"
                + " --port " + PORT + " --instance-port 80 --health-path /"
                + " --drain 5 --shutdown-timeout 1 --min-ready 2 -- httpd -f -vv -p 80 -h /www";
        cluster.covey(create, "2 containers of the site are healthy");
        progress.until("two load balancers serve", () -> resolve() == 2);
        tasks.executeHeavy(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                TaskRunner.pause(Duration.ofSeconds(1));
                int _ = resolve();
            }
        });
        traffic.expect(NAME);
        tasks.executeHeavy(() -> {
            // Visitors do not wait for each other. Their time-outs bound the threads.
            while (!Thread.currentThread().isInterrupted()) {
                tasks.executeHeavy(() -> traffic.visit(NAME, this::visit));
                TaskRunner.pause(traffic.pause(REQUESTS_PER_SECOND));
            }
        });
        progress.await("visitors reach them through 2 load balancers", () -> shows(VERSIONS.getFirst()));
    }

    /** Looks up the load balancers that are in service, as DNS would, and returns their number. */
    private int resolve() {
        try {
            balancers = status().balancers().stream()
                    .filter(balancer -> balancer.serves())
                    .map(balancer -> balancer.address())
                    .toList();
        } catch (CliException e) {
            // Without an active master, the last addresses hold.
        }
        return balancers.size();
    }

    private void visit() throws IOException {
        try (Socket socket = connect()) {
            String page = new String(DemoTraffic.get(socket, "/").readNBytes(MAX_PAGE), StandardCharsets.UTF_8);
            if (!page.contains("</h1>")) {
                throw new IOException("The page is incomplete.");
            }
            lastPage = page;
        }
    }

    /** Connects to the next load balancer. Like a browser, it tries the other address if one does not answer. */
    Socket connect() throws IOException {
        List<String> addresses = balancers;
        int first = turn.getAndIncrement();
        for (int i = 0; i < addresses.size(); i++) {
            Socket socket = new Socket();
            try {
                String address = addresses.get(Math.floorMod(first + i, addresses.size()));
                socket.connect(new InetSocketAddress(address, PORT), CONNECT_MILLIS);
                return socket;
            } catch (IOException e) {
                socket.close();
            }
        }
        throw new IOException("No load balancer answers.");
    }

    /** Returns whether the last visitor saw this version. */
    boolean shows(String version) {
        return lastPage.contains(version);
    }

    /** Returns the version that does not run. */
    String otherVersion() {
        return shows(VERSIONS.getFirst()) ? VERSIONS.getLast() : VERSIONS.getFirst();
    }

    /** Returns the command that rolls out a version. */
    static String rollout(String version) {
        return "cluster rollout %s --image %s --surge 2".formatted(NAME, version);
    }

    /** Returns the number of containers that Covey wants. */
    int size() {
        return (int) status().size();
    }

    /** Returns whether all wanted containers are healthy, and none of them counts on this node. */
    boolean isHealthyWithout(String node) {
        Api.Elastic status = status();
        return status.instances().stream()
                        .filter(instance -> instance.healthy())
                        .filter(instance -> !instance.nodeName().equals(node))
                        .count()
                >= status.sizeJson().asInt(1);
    }

    private Api.Elastic status() {
        var api = cluster.api();
        return Api.Cluster.of(api.get(api.cluster(NAME))).elastic();
    }
}
