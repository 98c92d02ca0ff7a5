package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.addresses.HostAddresses;
import dev.covey.master.platform.claims.HostUsage;
import dev.covey.master.wiring.ApplyCommandTest.LocalCluster;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** An in-memory cluster whose only worker for instances and load balancers is master-1. It has the site "shop". */
final class ClaimCluster implements AutoCloseable {

    final LocalCluster local;
    private final TestApiClient root;

    ClaimCluster(Path directory) throws IOException {
        local = new LocalCluster(Files.createTempDirectory(directory, "c"), new FreeAddresses());
        root = new TestApiClient("http://127.0.0.1:" + local.api.port()).root();
        write("POST flavors {'name': 'small', 'cpuMillis': 100, 'memoryBytes': 536870912}");
        write("POST /v1/clusters {'name': 'shop', 'image': 'web', 'flavor': 'small', 'port': 80}");
    }

    void addVpnWorker(String node) {
        local.seed
                .node(node, NodeRole.WORKER)
                .change(CoreKinds.NODE, node, spec -> spec.withPurposes(Set.of(NodePurpose.VPN)));
    }

    /** Writes what master-1 has found on its machine. */
    void report(HostUsage usage) {
        var row = (RowMutation.Put) usage.put(ApiFixture.NODE);
        local.seed.commit(new TransactionBuilder(local.fixture.store.view()).put(row.key(), row.value()));
    }

    /** Returns a client with a new token. */
    TestApiClient as(String role) {
        JsonNode token = send("POST /v1/tokens {'name': '%1$s', 'role': '%1$s'}".formatted(role))
                .json();
        return root.with("Authorization", "Bearer " + token.path("token").asString());
    }

    /** Returns the id of an elastic cluster; empty if there is none. */
    String clusterId(String name) {
        return new Resources(local.fixture.store.view())
                .named(CoreKinds.CLUSTER, name)
                .map(Resource::id)
                .orElse("");
    }

    TestApiClient.Answer send(String request) {
        return root.send(request);
    }

    /** Sends a request that must succeed, and returns the id in its answer. */
    String write(String request) {
        TestApiClient.Answer answer = send(request);
        assertThat(answer.status()).as(request + ": " + answer.text()).isBetween(200, 202);
        return answer.json().path("id").asString("");
    }

    @Override
    public void close() {
        local.close();
    }

    /** A machine that can hold any virtual IP. */
    private static final class FreeAddresses implements HostAddresses {
        @Override
        public void check(VirtualIp ip) {}

        @Override
        public void hold(VirtualIp ip, Duration lifetime) {}

        @Override
        public void announce(VirtualIp ip) {}

        @Override
        public void release(VirtualIp ip) {}
    }
}
