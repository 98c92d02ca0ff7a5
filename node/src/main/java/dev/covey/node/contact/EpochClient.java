package dev.covey.node.contact;

import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.join.AccessTicket;
import dev.covey.pki.tls.MasterTrustManager;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Asks masters for the epoch and position of their database replicas. The masters authenticate with a certificate from
 * the cluster's CA. This machine presents no certificate, because a master that a recovery has excluded must get an
 * answer too. Blocks for some seconds at most; safe from any thread.
 */
public final class EpochClient {

    private static final Duration CONNECT = Duration.ofSeconds(3);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final int LARGEST = 1 << 20;
    private static final int OK = 200;

    private final NodeIdentity identity;

    /** Creates a client that trusts this identity's CAs. */
    public EpochClient(NodeIdentity identity) {
        this.identity = identity;
    }

    /**
     * A master to query.
     *
     * @param id its node id
     * @param endpoints its API endpoints, best first
     */
    public record MasterAddress(String id, List<HostPort> endpoints) {
        /** Copies the list. */
        public MasterAddress {
            endpoints = List.copyOf(endpoints);
        }

        /** Creates a target from an entry of the stored master list. */
        public static MasterAddress of(KnownMasters.Known master) {
            return new MasterAddress(master.id(), List.of(master.https()));
        }
    }

    /** The result of querying one master. */
    public sealed interface EpochReply {
        /** Returns the master's node id. */
        String id();

        /**
         * The master responded.
         *
         * @param staleSeconds time since a majority last confirmed its data; absent with quorum
         */
        record Answer(String id, ReplicaPosition reach, OptionalLong staleSeconds) implements EpochReply {}

        /**
         * The master did not respond.
         *
         * @param why a human-readable reason
         */
        record NoAnswer(String id, String why) implements EpochReply {}
    }

    /** Queries all masters in parallel and returns the results in order. */
    public List<EpochReply> ask(List<MasterAddress> masters) {
        // Without dates: a wrong clock must not make running masters look lost.
        var trust = new MasterTrustManager(
                identity::authorities,
                id -> masters.stream().anyMatch(master -> master.id().equals(id)));
        try (var client = new NodeHttpsClient(
                TlsContexts.context(null, trust), ServerNames.ofCluster(identity.authorities()), CONNECT, null)) {
            List<CompletableFuture<EpochReply>> asked = new ArrayList<>();
            for (MasterAddress each : masters) {
                asked.add(ask(client, each, 0, new ArrayList<>()));
            }
            return asked.stream().map(CompletableFuture::join).toList();
        }
    }

    private CompletableFuture<EpochReply> ask(
            NodeHttpsClient client, MasterAddress masterAddress, int index, List<String> why) {
        if (index >= masterAddress.endpoints().size()) {
            return CompletableFuture.completedFuture(
                    new EpochReply.NoAnswer(masterAddress.id(), String.join("; ", why)));
        }
        HostPort at = masterAddress.endpoints().get(index);
        return get(client, at)
                .<EpochReply>thenApply(answer -> heard(masterAddress.id(), answer))
                .exceptionallyCompose(failure -> {
                    why.add(at + ": " + reason(failure));
                    return ask(client, masterAddress, index + 1, why);
                });
    }

    private static EpochReply heard(String id, HttpResponse<byte[]> answer) {
        if (answer.statusCode() != OK) {
            throw new CompletionException(new IOException("HTTP " + answer.statusCode()));
        }
        OptionalLong stale = answer.headers().firstValueAsLong("Covey-Stale-Seconds");
        return new EpochReply.Answer(id, Json.read(answer.body(), ReplicaPosition.class), stale);
    }

    private static String reason(Throwable failure) {
        Throwable inner = failure.getCause();
        Throwable cause = failure instanceof CompletionException && inner != null ? inner : failure;
        return NodeHttpsClient.reason(cause);
    }

    private CompletableFuture<HttpResponse<byte[]>> get(NodeHttpsClient client, HostPort at) {
        String target = "/v1/epoch" + AccessTicket.query(AccessTicket.forEpoch(identity.clusterId()));
        try {
            return client.start(NodeHttpsClient.request(at, target).timeout(ANSWER), NodeHttpsClient.atMost(LARGEST));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
