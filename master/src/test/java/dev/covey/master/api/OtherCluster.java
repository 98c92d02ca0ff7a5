package dev.covey.master.api;

import dev.covey.master.api.door.Forwarder;
import dev.covey.master.api.server.Bounds;
import dev.covey.master.fleet.ServerPapers;
import dev.covey.model.NodeRole;
import dev.covey.pki.tls.PinnedTrustManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.store.memory.MemoryStore;
import java.net.http.HttpClient;
import java.util.Map;
import java.util.Optional;

/** A cluster that lives elsewhere: another store, another authority, served over TLS. */
final class OtherCluster implements AutoCloseable {

    static final String ID = "0dd00000-0000-4000-8000-000000000002";

    private final Rig rig = new Rig(MemoryStore.single("m1"), "m1", _ -> Forwarder.NONE);
    private final ServerPapers papers = new ServerPapers(Rig.CLUSTER, rig.keys, rig.time);
    private final int port;
    private int tokens;

    OtherCluster() {
        new ResourceSeeder(rig.store).cluster(ID).node("m1", NodeRole.MASTER, NodeRole.WORKER);
        port = rig.start(Optional.of(papers.tls()), Bounds.PUBLIC);
    }

    /** As root there. */
    Caller root() {
        HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(TlsContexts.context(null, new PinnedTrustManager(papers.digest(), rig.time)))
                        .sslParameters(TlsContexts.clusterClient())
                        .build();
        return new Caller(client, "https://127.0.0.1:" + port, Map.of()).root();
    }

    String token(String role) {
        tokens++;
        String wish = "{\"name\":\"console-%d\",\"role\":\"%s\"}".formatted(tokens, role);
        return root().post("/v1/tokens", wish).json().path("token").asString();
    }

    /** What links it. */
    String link(String token) {
        return "{\"name\":\"other\",\"link\":{\"address\":\"https://127.0.0.1:%d\",\"caDigest\":\"sha256:%s\",\"token\":\"%s\"}}"
                .formatted(port, papers.digest(), token);
    }

    String digest() {
        return papers.digest();
    }

    @Override
    public void close() {
        rig.close();
    }
}
