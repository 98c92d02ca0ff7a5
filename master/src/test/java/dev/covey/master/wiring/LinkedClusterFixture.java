package dev.covey.master.wiring;

import dev.covey.master.cluster.fleet.ServerCertificates;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.pki.tls.PinnedTrustManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.store.memory.MemoryStore;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A cluster that lives elsewhere: another store, another authority, served over TLS. */
public final class LinkedClusterFixture implements AutoCloseable {

    public static final String ID = "0dd00000-0000-4000-8000-000000000002";

    private final ApiFixture fixture = new ApiFixture(MemoryStore.single("m1"), "m1", _ -> ActiveMasterForwarder.NONE);
    private final ServerCertificates serverCertificates =
            new ServerCertificates(ApiFixture.CLUSTER, fixture.keys, fixture.time);
    private final List<MasterApi> masters = new ArrayList<>();
    private final int port;
    private int tokens;

    public LinkedClusterFixture() {
        new ResourceSeeder(fixture.store).cluster(ID).node("m1", NodeRole.MASTER, NodeRole.WORKER);
        port = serve();
    }

    private int serve() {
        var listen =
                new EmbeddedHttpServer.Listen("127.0.0.1", 0, Optional.of(serverCertificates.tls()), HttpLimits.PUBLIC);
        masters.add(new MasterApi(fixture.dependencies(), listen, Optional.empty()));
        return masters.getLast().port();
    }

    /** Adds a master that serves the same store on another port, and returns its address. */
    public String addMaster(String id) {
        int https = serve();
        new ResourceSeeder(fixture.store)
                .create(
                        id,
                        new NodeSpec(
                                Set.of(NodeRole.MASTER),
                                "",
                                List.of(new NodeLink(0, "127.0.0.1", 0)),
                                "127.0.0.1",
                                new NodePorts(https, 1, 2, 3),
                                ResourceSeeder.pin(id),
                                NodeSpec.Availability.ACTIVE,
                                1000));
        return "127.0.0.1:" + https;
    }

    public void stopOldestMaster() {
        masters.removeFirst().close();
    }

    /** The status of an anonymous request for the masters' addresses. */
    public int locate(String credentialHash) {
        return stranger()
                .post(ClusterAddresses.LOCATE_PATH, "{\"credentialHash\":\"%s\"}".formatted(credentialHash))
                .status();
    }

    /** As root there. */
    public TestApiClient root() {
        return stranger().root();
    }

    private TestApiClient stranger() {
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(
                        TlsContexts.context(null, new PinnedTrustManager(serverCertificates.digest(), fixture.time)))
                .sslParameters(TlsContexts.client())
                .build();
        return new TestApiClient(client, "https://127.0.0.1:" + port, Map.of());
    }

    public String token(String role) {
        tokens++;
        String tokenRequest = "{\"name\":\"console-%d\",\"role\":\"%s\"}".formatted(tokens, role);
        return root().post("/v1/tokens", tokenRequest).json().path("token").asString();
    }

    /** What links it. */
    public String link(String token) {
        return "{\"name\":\"other\",\"link\":{\"address\":\"https://127.0.0.1:%d\",\"caDigest\":\"sha256:%s\",\"token\":\"%s\"}}"
                .formatted(port, serverCertificates.digest(), token);
    }

    public String digest() {
        return serverCertificates.digest();
    }

    @Override
    public void close() {
        masters.forEach(MasterApi::close);
        masters.clear();
        fixture.close();
    }
}
