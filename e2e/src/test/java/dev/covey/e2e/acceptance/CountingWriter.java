package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

/**
 * Counts upwards in the cluster's title, through any master. It repeats each request until it is acknowledged, and once
 * more after the next one. The cluster's generation therefore tells whether a write was lost or applied twice.
 */
public final class CountingWriter {

    private final List<LabHost> hosts;
    private final String token;
    private final long firstGeneration;
    private final AtomicLong acknowledged = new AtomicLong();
    private int next;

    public CountingWriter(List<LabHost> hosts, String token) {
        this.hosts = hosts;
        this.token = token;
        this.firstGeneration = cluster(hosts.getFirst()).path("generation").asLong();
    }

    private static JsonNode cluster(LabHost host) {
        return TestMachines.answer(host, "/v1/clusters/self");
    }

    public long acknowledged() {
        return acknowledged.get();
    }

    /** Makes one attempt; for one thread. */
    public void step() {
        long last = acknowledged.get();
        if (send(last + 1)) {
            acknowledged.incrementAndGet();
            send(Math.max(1, last));
        }
    }

    private boolean send(long number) {
        String body = "{\"profileTitle\":\"%d\"}".formatted(number);
        String request = String.join(
                "\r\n",
                "PATCH /v1/clusters/self HTTP/1.1",
                "Host: localhost",
                "Authorization: Bearer " + token,
                "Request-Id: " + new UUID(1, number),
                "Content-Type: application/json",
                "Content-Length: " + body.length(),
                "Connection: close",
                "",
                body);
        Path socket = hosts.get(next++ % hosts.size()).path("/var/lib/covey/run/api.sock");
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Channels.newOutputStream(channel).write(Json.utf8(request));
            return new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8)
                    .startsWith("HTTP/1.1 200");
        } catch (IOException e) {
            return false;
        }
    }

    /** Checks the first answer of a master that is not marked as stale. */
    public void verify(LabHost master) {
        long atLeast = acknowledged.get();
        JsonNode cluster = Awaitility.await(master.name() + " has a quorum")
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(
                        () -> InProcessCli.client(master).get("/v1/clusters/self"),
                        reply -> reply.staleSeconds().isEmpty())
                .json();
        long count = Long.parseLong(cluster.path("profileTitle").asString());
        assertThat(count).as("no write is lost on " + master.name()).isGreaterThanOrEqualTo(atLeast);
        assertThat(cluster.path("generation").asLong() - firstGeneration)
                .as("each write is applied once")
                .isEqualTo(count);
    }
}
