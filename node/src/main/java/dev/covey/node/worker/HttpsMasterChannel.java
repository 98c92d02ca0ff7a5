package dev.covey.node.worker;

import dev.covey.master.vpn.subscription.relay.MasterChannel;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.context.MasterClients;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.wire.link.ForwardedService;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts to the masters' API under this node's certificate. It uses HTTP/2, so that a flood at this node takes one of a
 * master's connections and not many. Thread-safe.
 */
final class HttpsMasterChannel implements MasterChannel, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpsMasterChannel.class);
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);

    /** No attempt starts later than this, because apps give up after nine seconds. */
    private static final Duration LAST_ATTEMPT = Duration.ofSeconds(4);

    /** A late request goes on for this long, so that a slow machine completes its handshake for the next one. */
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

    /** A master that failed is asked last for this long. */
    private static final Duration FAILURE_MEMORY = Duration.ofSeconds(30);

    private final NodeContext context;
    private final MasterLinks links;
    private final KnownMasters masters;
    private final MasterClients clients;
    private final Map<String, Long> failedAt = new ConcurrentHashMap<>();

    HttpsMasterChannel(NodeContext context, MasterLinks links) {
        this.context = context;
        this.links = links;
        this.clients = new MasterClients(context, CONNECTION_TIMEOUT);
        this.masters = new KnownMasters(context.directory(), context.clock());
    }

    @Override
    public Optional<byte[]> post(String path, byte[] json) {
        long start = context.clock().nanos();
        for (KnownMasters.Known master : candidates()) {
            Optional<byte[]> reply = attempt(master, path, json);
            if (reply.isPresent() || context.clock().since(start).compareTo(LAST_ATTEMPT) > 0) {
                return reply;
            }
        }
        return Optional.empty();
    }

    /** The active master comes first, unless it has failed recently. */
    private List<KnownMasters.Known> candidates() {
        List<KnownMasters.Known> all = masters.all();
        List<String> ids = all.stream().map(KnownMasters.Known::id).toList();
        clients.discardIf(id -> !ids.contains(id));
        long now = context.clock().nanos();
        failedAt.values().removeIf(at -> now - at > FAILURE_MEMORY.toNanos());
        Map<String, Long> failures = new HashMap<>(failedAt);
        ToLongFunction<KnownMasters.Known> sinceFailure =
                master -> now - failures.getOrDefault(master.id(), now - FAILURE_MEMORY.toNanos());
        return all.stream()
                .filter(master -> !master.id().equals(context.node().nodeId()))
                .filter(master -> sinceFailure.applyAsLong(master) > PAUSE_AFTER_FAILURE.toNanos())
                .sorted(Comparator.comparingLong(sinceFailure).reversed())
                .toList();
    }

    private Optional<byte[]> attempt(KnownMasters.Known master, String path, byte[] json) {
        NodeHttpsClient client = clients.of(master.id());
        try {
            var request = NodeHttpsClient.post(links.to(master.id(), ForwardedService.API, master.https()), path, json)
                    .version(HttpClient.Version.HTTP_2)
                    .timeout(CONNECTION_TIMEOUT);
            var pending = client.start(request, NodeHttpsClient.atMost(MAX_REPLY_BYTES))
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            clients.discard(master.id(), client);
                        }
                    });
            Optional<HttpResponse<byte[]>> response = NodeHttpsClient.await(pending, ATTEMPT_TIMEOUT);
            if (response.isEmpty()) {
                LOG.debug("Master {} is late with {}", master.id(), path);
                failedAt.put(master.id(), context.clock().nanos());
            } else if (response.get().statusCode() == 403) {
                // The connection may be older than this node's key.
                throw new IOException("the node's certificate was refused");
            }
            return response.filter(reply -> reply.statusCode() == 200).map(HttpResponse::body);
        } catch (InterruptedIOException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.debug("Master {} did not answer {}", master.id(), path, e);
            failedAt.put(master.id(), context.clock().nanos());
            clients.discard(master.id(), client);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        clients.discardIf(_ -> true);
    }
}
