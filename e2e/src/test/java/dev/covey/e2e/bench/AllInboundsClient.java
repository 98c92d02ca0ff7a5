package dev.covey.e2e.bench;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A real sing-box that connects one user to {@link ScaleCluster#WEB} through every server of their subscription. */
final class AllInboundsClient implements AutoCloseable {

    private static final int FIRST_PORT = 20_000;
    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofMillis(50);

    private final ExecutorService threads;
    private final RunningProcess app;
    private final List<Socket> connections;

    /** Fetches the subscription, starts the app, and returns when a request has succeeded through each server. */
    AllInboundsClient(LabHost host, String subscriptionUrl) throws IOException {
        String profile = host.run("curl -fsSk -A sing-box '%s'".formatted(subscriptionUrl));
        List<JsonNode> outbounds = Json.readTree(Json.utf8(profile))
                .path("outbounds")
                .valueStream()
                .filter(outbound -> outbound.path("type").asString("").equals("vless"))
                .toList();
        Files.write(host.path("/root/client.json"), Json.bytes(onePortEach(outbounds)));
        app = host.start("app", System.getenv("COVEY_SING_BOX") + " run -c /root/client.json");
        threads = Executors.newCachedThreadPool(host.threads());
        connections = IntStream.range(0, outbounds.size())
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> connect(FIRST_PORT + i), threads))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
    }

    /** A configuration that forwards one local port to the web server through each outbound. */
    private static ObjectNode onePortEach(List<JsonNode> outbounds) {
        ObjectNode config = Json.object();
        config.putObject("log").put("disabled", true);
        config.putArray("outbounds").addAll(outbounds);
        var inbounds = config.putArray("inbounds");
        var rules = config.putObject("route").putArray("rules");
        for (JsonNode outbound : outbounds) {
            int port = FIRST_PORT + inbounds.size();
            inbounds.addObject()
                    .put("type", "direct")
                    .put("tag", "in" + port)
                    .put("listen", "127.0.0.1")
                    .put("listen_port", port)
                    .put("override_address", ScaleCluster.WEB)
                    .put("override_port", 80);
            rules.addObject().put("inbound", "in" + port).set("outbound", outbound.path("tag"));
        }
        return config;
    }

    private static Socket connect(int port) {
        for (long began = System.nanoTime(); System.nanoTime() - began < BOUND.toNanos(); TaskRunner.pause(RETRY)) {
            try {
                return request(new Socket(InetAddress.getLoopbackAddress(), port));
            } catch (IOException _) {
                // The app is starting, or the worker does not know the user yet.
            }
        }
        throw new IllegalStateException("No request succeeded through the server behind port " + port);
    }

    private static Socket request(Socket socket) throws IOException {
        try {
            socket.setSoTimeout((int) BOUND.toMillis());
            socket.getOutputStream().write(Json.utf8("GET / HTTP/1.1\r\nHost: web\r\n\r\n"));
            var answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            if (!"HTTP/1.1 200 OK".equals(answer.readLine())) {
                throw new IOException("no answer");
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Returns how many servers the subscription offered. */
    int servers() {
        return connections.size();
    }

    /** Returns when every connection has been closed from the other side. */
    void awaitCut() throws IOException {
        for (Socket connection : connections) {
            try {
                var _ = connection.getInputStream().readAllBytes();
            } catch (SocketException _) {
                // A reset is a cut, too.
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket connection : connections) {
            connection.close();
        }
        threads.shutdownNow();
        app.signal("KILL");
        app.await(BOUND);
    }
}
