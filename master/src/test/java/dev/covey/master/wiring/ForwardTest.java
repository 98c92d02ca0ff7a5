package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.forwarding.HttpsMasterForwarder;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.memory.MemoryCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

@Timeout(60)
final class ForwardTest {
    private static final String USERS = "/v1/clusters/self/users";

    private final MemoryCluster cluster = MemoryCluster.of("m1", "m2");
    private final ApiFixture active = elected();
    private final P256Key standbyKey = P256Key.generate();
    private final StandbyView view = new StandbyView(cluster.store("m2").leadership());
    private final ApiFixture standby = new ApiFixture(
            cluster.store("m2"),
            "m2",
            reader -> new HttpsMasterForwarder(
                    reader,
                    view,
                    _ -> false,
                    "m2",
                    (_, own) -> own,
                    timeout -> new NodeHttpsClient(client(), "cluster.test", timeout, Thread::startVirtualThread)));

    /** What the standby knows of the leadership. A test can pin it. */
    private static final class StandbyView implements StoreLeadership {
        private final StoreLeadership actual;
        private volatile Optional<LeadershipState> pinned = Optional.empty();

        StandbyView(StoreLeadership actual) {
            this.actual = actual;
        }

        void pin() {
            pinned = Optional.of(actual.leadershipState());
        }

        @Override
        public LeadershipState leadershipState() {
            return pinned.orElseGet(actual::leadershipState);
        }

        @Override
        public Registration onChange(Consumer<LeadershipState> consumer) {
            return actual.onChange(consumer);
        }

        @Override
        public CompletionStage<Void> confirm() {
            return actual.confirm();
        }
    }

    private ApiFixture elected() {
        cluster.elect("m1");
        return new ApiFixture(cluster.store("m1"), "m1", _ -> ActiveMasterForwarder.NONE).found();
    }

    @AfterEach
    void stop() {
        standby.close();
        active.close();
    }

    private TrustBundle authorities() {
        return TrustBundle.of(active.keys.authority().certificate());
    }

    private ReloadingKeyManager shown(PeerName name, P256Key key) {
        CertificateTemplate order =
                new CertificateTemplate(name, key.publicKey(), Set.of(), Set.of("127.0.0.1"), Duration.ofHours(1));
        return new ReloadingKeyManager(new ReloadableCredentials(new TlsCredentials(
                key.privateKey(),
                active.keys.authority().issue(order, active.time.instant(), IdGenerator.secure()::secret))));
    }

    private SSLContext server() {
        return TlsContexts.context(
                shown(PeerName.server(ApiFixture.CLUSTER, "m1"), P256Key.generate()),
                new HttpsTrustManager(
                        this::authorities, Set.of(PeerName.Kind.NODE), _ -> MemberPolicy.allowed(), active.time));
    }

    private SSLContext client() {
        return TlsContexts.context(
                shown(PeerName.node(ApiFixture.CLUSTER, "m2"), standbyKey),
                HttpsTrustManager.ofServers(this::authorities, active.time));
    }

    /** Both masters run; the standby finds the active one by its row. */
    private TestApiClient start() {
        int port = active.start(Optional.of(server()), HttpLimits.PUBLIC);
        TransactionBuilder builder = new TransactionBuilder(active.store.view());
        var m1 = new Resources(active.store.view()).require(CoreKinds.NODE, "m1");
        builder.update(m1, node(port, ResourceSeeder.pin("m1")));
        builder.create(
                ResourceMeta.first("m2", "master-2", active.time.instant()),
                node(9, X509Fingerprint.ofKey(standbyKey.publicKey())));
        new ResourceSeeder(active.store).commit(builder);
        return standby.start().root();
    }

    private static NodeSpec node(int https, String pin) {
        return new NodeSpec(
                Set.of(NodeRole.MASTER),
                "",
                List.of(new NodeLink(0, "127.0.0.1", 0)),
                "127.0.0.1",
                new NodePorts(https, 8444, 8445, 8446),
                pin,
                NodeSpec.Availability.ACTIVE,
                1000);
    }

    @Test
    void aStandbyForwardsWritesWithTheCallersIdentity() {
        TestApiClient root = start();
        TestApiClient.Answer made = root.post(USERS, "{\"name\":\"ann\"}");
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        assertThat(made.header("ETag")).isNotEmpty();
        assertThat(root.get(USERS + "/ann").status()).isEqualTo(200);
        assertThat(root.get("/v1/audit").text()).contains("root@m1", "user.create");
        assertThat(root.post(USERS, "{\"name\":\"ann\"}").code()).isEqualTo("already_exists");
        assertThat(root.get("/readyz").json().path("role").asString()).isEqualTo("standby");
        assertThat(root.get("/readyz?active=true").status()).isEqualTo(503);
    }

    @Test
    void anyNameSurvivesForwardingAsACallerAndInAPath() {
        TestApiClient root = start();
        for (String name : HostileNamesTest.NAMES) {
            String tokenRequest = HostileNamesTest.body(name, ",\"role\":\"admin\"");
            String token =
                    root.post("/v1/tokens", tokenRequest).json().path("token").asString();
            TestApiClient caller = root.with("Authorization", "Bearer " + token);
            caller.post(USERS, HostileNamesTest.body(name, ""));

            assertThat(caller.delete(HostileNamesTest.at(USERS, name)).status())
                    .as(name)
                    .isEqualTo(204);
            assertThat(root.get("/v1/audit").json().findValuesAsString("actor")).contains("token:" + name);
        }
    }

    @Test
    void eventStreamsWorkThroughAStandby() throws IOException {
        TestApiClient root = start();
        try (EventReader events = root.events("/v1/clusters/self/watch?kinds=users,metrics")) {
            events.next(e -> e.name().equals("synced"));
            root.post(USERS, "{\"name\":\"ann\"}");
            EventReader.Event put = events.next(e -> e.name().equals("users.put"));
            assertThat(put.data().path("name").asString()).isEqualTo("ann");
        }
    }

    @Test
    void aStandbyMirrorsTheActiveMastersMetricsWhileThereIsOne() {
        start();
        NodeMetrics figures = new NodeMetrics(
                "m1",
                0.5,
                1,
                2,
                3,
                4,
                5,
                6,
                7,
                active.time.instant(),
                Optional.of(-12L),
                List.of(new NodeMetrics.InboundMetrics("i", 2, 3)),
                List.of(new NodeMetrics.LinkMetrics("m2", "10.0.0.2", true, false, 400, 0.5)),
                List.of(new NodeMetrics.InstanceMetrics(
                        "web-1", 0.25, 9, new NodeMetrics.ContentionFigures(0.5, 0.5, 1), false)),
                List.of(),
                List.of(),
                Optional.empty());
        active.telemetry.update(new NodeMetrics.Beat(figures, Set.of()));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(standby.telemetry.latest()).containsExactly(figures));
        active.telemetry.remove("m1");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(standby.telemetry.latest()).isEmpty());
        active.telemetry.update(new NodeMetrics.Beat(figures, Set.of()));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(standby.telemetry.latest()).hasSize(1));
        cluster.depose();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(standby.telemetry.latest()).isEmpty());
    }

    @Test
    void withoutAnActiveMasterWritesFailAndReadsAreMarkedStale() {
        TestApiClient root = start();
        root.post(USERS, "{\"name\":\"ann\"}");
        cluster.depose();
        TestApiClient.Answer refused = root.post(USERS, "{\"name\":\"ben\"}");
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.header("Retry-After")).isNotEmpty();
        TestApiClient.Answer stale = root.get(USERS);
        assertThat(stale.status()).isEqualTo(200);
        assertThat(stale.header("Covey-Stale-Seconds")).isNotEmpty();
        assertThat(root.with("Covey-Allow-Stale", "false").get(USERS).status()).isEqualTo(503);
        assertThat(root.get("/readyz").status()).isEqualTo(503);
    }

    @Test
    void aWriteWaitsForTheNextActiveMaster() {
        TestApiClient root = start();
        cluster.depose();
        // The delay is the fault here: an election that takes a moment.
        CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS).execute(() -> cluster.elect("m2"));

        assertThat(root.post(USERS, "{\"name\":\"ann\"}").status()).isEqualTo(201);
    }

    @Test
    void aWriteWaitsUntilTheWinnerOfAnElectionIsActive() {
        TestApiClient root = start();
        assertThat(root.post(USERS, "{\"name\":\"ann\"}").status()).isEqualTo(201);
        view.pin();
        cluster.depose();
        CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS).execute(() -> cluster.elect("m1"));

        assertThat(root.post(USERS, "{\"name\":\"ben\"}").status()).isEqualTo(201);
    }

    @Test
    void aMasterWithAnUnconfirmedLeaderReportsNoQuorumOnEveryEndpoint() {
        TestApiClient root = start();
        assertThat(root.get("/v1/status").json().at("/masters/quorum/ok").asBoolean())
                .isTrue();
        cluster.depose();
        JsonNode status = root.get("/v1/status").json();
        assertThat(status.at("/cluster/status/state").asString()).isEqualTo("Unavailable");
        assertThat(status.at("/masters/quorum/ok").asBoolean()).isFalse();
        assertThat(status.findValues("active")).noneMatch(JsonNode::asBoolean);
        assertThat(root.get("/v1/clusters/self").json()).isEqualTo(status.path("cluster"));
        assertThat(root.get("/v1/clusters/self/nodes").json().path("items")).isEqualTo(status.at("/nodes/items"));
        assertThat(root.get("/v1/clusters/self/masters").json().path("quorum")).isEqualTo(status.at("/masters/quorum"));
        assertThat(root.get("/v1/status?waitMillis=-1").status()).isEqualTo(400);
        assertThat(standby.caller().get("/v1/status").status()).isEqualTo(401);
    }
}
