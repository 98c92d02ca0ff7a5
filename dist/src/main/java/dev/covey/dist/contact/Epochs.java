package dev.covey.dist.contact;

import dev.covey.model.HostPort;
import dev.covey.model.Problem;
import dev.covey.model.json.Json;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.TlsContexts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Asks masters for the epoch and position of their database replicas. They prove by the cluster's
 * authority who they are; this machine shows no certificate, because a master that was left outside
 * must get an answer too. Blocks for some seconds at most; safe from any thread.
 */
public final class Epochs {

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final int LARGEST = 1 << 20;
    private static final int OK = 200;

    private final NodeIdentity identity;
    private final InstantSource clock;

    /** Creates a client that trusts this identity's CAs. */
    public Epochs(NodeIdentity identity, InstantSource clock) {
        this.identity = identity;
        this.clock = clock;
    }

    /**
     * A master to query.
     *
     * @param id its node id
     * @param doors its API endpoints, best first
     */
    public record Whom(String id, List<HostPort> doors) {
        /** Copies the list. */
        public Whom {
            doors = List.copyOf(doors);
        }

        /** Creates a target from an entry of the stored master list. */
        public static Whom of(KnownMasters.Known master) {
            return new Whom(master.id(), List.of(master.https()));
        }
    }

    /** The result of querying one master. */
    public sealed interface Heard {
        /** Returns the master's node id. */
        String id();

        /**
         * The master responded.
         *
         * @param staleSeconds time since a majority last confirmed its data; absent with quorum
         */
        record Answer(String id, Reach reach, OptionalLong staleSeconds) implements Heard {}

        /**
         * The master did not respond.
         *
         * @param why a human-readable reason
         */
        record Silence(String id, String why) implements Heard {}
    }

    /** Queries all masters in parallel and returns the results in order. */
    public List<Heard> ask(List<Whom> masters) {
        var trust = HttpsTrustManager.ofServers(identity::authorities, clock);
        try (HttpClient client =
                HttpClient.newBuilder()
                        .sslContext(TlsContexts.context(null, trust))
                        .sslParameters(TlsContexts.clusterClient())
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(CONNECT)
                        .build()) {
            List<CompletableFuture<Heard>> asked = new ArrayList<>();
            for (Whom each : masters) {
                asked.add(ask(client, each, 0, new ArrayList<>()));
            }
            return asked.stream().map(CompletableFuture::join).toList();
        }
    }

    private static CompletableFuture<Heard> ask(
            HttpClient client, Whom whom, int door, List<String> why) {
        if (door >= whom.doors().size()) {
            return CompletableFuture.completedFuture(
                    new Heard.Silence(whom.id(), String.join("; ", why)));
        }
        HostPort at = whom.doors().get(door);
        return get(client, at)
                .<Heard>thenApply(answer -> heard(whom.id(), answer))
                .exceptionallyCompose(
                        failure -> {
                            why.add(at + ": " + reason(failure));
                            return ask(client, whom, door + 1, why);
                        });
    }

    private static Heard heard(String id, HttpResponse<byte[]> answer) {
        if (answer.statusCode() != OK) {
            throw new CompletionException(new IOException("HTTP " + answer.statusCode()));
        }
        OptionalLong stale = answer.headers().firstValueAsLong("Covey-Stale-Seconds");
        return new Heard.Answer(id, Json.read(answer.body(), Reach.class), stale);
    }

    private static String reason(Throwable failure) {
        Throwable inner = failure.getCause();
        Throwable cause = failure instanceof CompletionException && inner != null ? inner : failure;
        return switch (cause) {
            case HttpTimeoutException _ -> "no answer";
            case IOException io -> KnownMasters.reason(io);
            default -> TlsContexts.problem(failure).map(Problem::message).orElse("no answer");
        };
    }

    private static CompletableFuture<HttpResponse<byte[]>> get(HttpClient client, HostPort at) {
        try {
            // Use the IP address: a host name would override the cluster's SNI name.
            String address = InetAddress.getByName(at.host()).getHostAddress();
            URI uri = URI.create("https://" + new HostPort(address, at.port()) + "/v1/epoch");
            return client.sendAsync(
                    HttpRequest.newBuilder(uri).timeout(ANSWER).GET().build(),
                    HttpResponse.BodyHandlers.limiting(
                            HttpResponse.BodyHandlers.ofByteArray(), LARGEST));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
