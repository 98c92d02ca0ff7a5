package dev.covey.node.process;

import dev.covey.master.vpn.subscription.relay.MasterChannel;
import dev.covey.node.contact.KnownMasters;
import dev.covey.pki.tls.MasterTrustManager;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.wire.link.ForwardedService;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
    private final Map<String, HttpClient> clients = new ConcurrentHashMap<>();
    private final Map<String, Long> failedAt = new ConcurrentHashMap<>();

    HttpsMasterChannel(NodeContext context, MasterLinks links) {
        this.context = context;
        this.links = links;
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
        clients.forEach((id, client) -> {
            if (!ids.contains(id)) {
                discard(id, client);
            }
        });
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
        HttpClient client = clients.computeIfAbsent(master.id(), this::newClient);
        try {
            URI uri = KnownMasters.uri(links.to(master.id(), ForwardedService.API, master.https()), path);
            HttpRequest request = HttpRequest.newBuilder(uri)
                    .timeout(CONNECTION_TIMEOUT)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(json))
                    .build();
            var body = HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_REPLY_BYTES);
            HttpResponse<byte[]> response = client.sendAsync(request, body)
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            discard(master.id(), client);
                        }
                    })
                    .get(ATTEMPT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() == 403) {
                // The connection may be older than this node's key.
                throw new IOException("the node's certificate was refused");
            }
            return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
        } catch (IOException | ExecutionException | TimeoutException e) {
            LOG.debug("Master {} did not answer {}", master.id(), path, e);
            failedAt.put(master.id(), context.clock().nanos());
            if (!(e instanceof TimeoutException)) {
                discard(master.id(), client);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private HttpClient newClient(String master) {
        NodeKeyStore store = context.store();
        var trust = new MasterTrustManager(store::authorities, master::equals);
        return HttpClient.newBuilder()
                .sslContext(TlsContexts.context(new ReloadingKeyManager(store.member()), trust))
                .sslParameters(TlsContexts.clusterClient())
                .version(HttpClient.Version.HTTP_2)
                .executor(context.tasks()::deliver)
                .build();
    }

    /** A client would keep using a connection whose other end has lost power. */
    private void discard(String master, HttpClient client) {
        clients.remove(master, client);
        client.shutdownNow();
    }

    @Override
    public void close() {
        clients.forEach(this::discard);
    }
}
