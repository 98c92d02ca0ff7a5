package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.ApiDependencies;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestPeer;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.wiring.ApplyCommandTest.Ended;
import dev.covey.master.wiring.ApplyCommandTest.LocalCluster;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the worker {@code w1} is given, what it may ask for, and what happens when it is compromised. */
@Timeout(120)
final class WorkerTrustTest {

    private static final String INBOUND = "inbound create in --node w1 --port 8000 --masquerade www.example.com";

    private final P256Key key = P256Key.generate();

    @TempDir
    Path directory;

    private LocalCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new LocalCluster(directory);
        cluster.seed
                .node("w1", NodeRole.WORKER)
                .change(CoreKinds.NODE, "w1", spec -> spec.withKeyPin(X509Fingerprint.ofKey(key.publicKey())))
                .status(
                        CoreKinds.NODE,
                        "w1",
                        new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "1", List.of()));
        Files.writeString(directory.resolve("secret"), "correct horse");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Ended run(String command) {
        return cluster.covey(
                command.replace("FILE", directory.resolve("secret").toString()).split(" ", -1));
    }

    private String covey(String command) {
        return run(command).succeeded();
    }

    private String refused(String command) {
        Ended ended = run(command);
        assertThat(ended.exit()).as(command).isNotZero();
        return ended.err();
    }

    private Resources resources() {
        return new Resources(cluster.fixture.store.view());
    }

    private void place(String instance, String node) {
        String id = resources().find(GuestKinds.INSTANCE, instance).id();
        cluster.seed.status(GuestKinds.INSTANCE, id, new InstanceStatus(InstanceStatus.State.RUNNING, node, ""));
    }

    /** Sends a request with the worker's certificate, and returns the status. */
    private int asWorker(MasterApi api, RequestMethod method, String path, String json) {
        var order = CertificateTemplate.node(ApiFixture.CLUSTER, "w1", key.publicKey(), Set.of(), Set.of());
        var chain = cluster.fixture
                .keys
                .authority()
                .issue(order, cluster.fixture.time.instant(), IdGenerator.secure()::secret);
        return api.answer(new ApiRequest(
                        method,
                        RequestTarget.parse(path, ""),
                        header -> Optional.of("application/json").filter(_ -> header.equalsIgnoreCase("Content-Type")),
                        () -> new ByteArrayInputStream(Json.utf8(json)),
                        new RequestPeer(InetAddress.getLoopbackAddress(), chain)))
                .status();
    }

    @Test
    void workCannotBeSentToAWorkerWithoutItsPurpose() {
        covey("node update w1 --purposes balancer");
        assertThat(refused(INBOUND)).contains("the purpose vpn");
        assertThat(List.of(
                        "instance create db --no-wait --image web --node w1",
                        "volume create other --size 300M --on w1",
                        "backup repository add far --to /mnt/backups --on w1 --passphrase-file FILE"))
                .allSatisfy(command -> assertThat(refused(command)).contains("the purpose instances"));
        assertThat(refused("node update w1 --purposes web")).contains("vpn", "instances", "balancer");
    }

    @Test
    void aPurposeThatIsInUseCannotBeRemoved() {
        covey(INBOUND);
        covey("instance create db --no-wait --image web");
        place("db", "w1");
        cluster.seed.create("data", VolumeSpec.of(1L << 30, "", new VolumeSpec.Origin("w1", "", "")));
        assertThat(refused("node update w1 --purposes instances")).contains("purpose vpn for inbound 'in'");
        assertThat(refused("node update w1 --purposes vpn")).contains("instance 'db', volume 'data'");
        covey("node update w1 --purposes instances,vpn");

        place("db", ApiFixture.NODE);
        cluster.seed.delete(GuestKinds.VOLUME, "data");
        covey("node update w1 --purposes vpn");
        assertThat(covey("node show w1")).containsPattern("Purposes +vpn\n");
    }

    @Test
    void onlyAWorkerForInstancesDownloadsImages() throws IOException {
        ApiDependencies dependencies = cluster.fixture.dependencies();
        String digest = Sha256Digests.hex("image");
        long _ = dependencies.machine().images().append(digest, 5, 0, ByteBuffer.wrap(Json.utf8("image")));
        var listen = new EmbeddedHttpServer.Listen("127.0.0.1", 0, Optional.empty(), HttpLimits.PUBLIC);
        try (MasterApi api = new MasterApi(dependencies, listen, Optional.empty())) {
            assertThat(asWorker(api, RequestMethod.GET, "/v1/image-contents/" + digest, ""))
                    .isEqualTo(200);
            covey("node update w1 --purposes vpn,balancer");
            assertThat(asWorker(api, RequestMethod.GET, "/v1/image-contents/" + digest, ""))
                    .isEqualTo(404);
        }
    }

    /** The worker runs the next release, which has a further field. */
    private int write(String path) {
        var change =
                Map.of("user", "root", "change", Map.of("action", "put", "path", path, "content", ""), "future", true);
        return asWorker(cluster.api, RequestMethod.POST, ConfigProtocol.WRITE, Json.text(change));
    }

    @Test
    void aWorkerWritesOnlyTheFilesThatARuleOpens() {
        assertThat(write("notes")).isEqualTo(403);
        covey("config rule set notes --writers all");
        assertThat(write("notes")).isEqualTo(200);
        assertThat(write("notes2")).isEqualTo(403);
        covey("config rule set / --writers masters");
        assertThat(write("notes")).isEqualTo(403);
    }

    @Test
    void allWorkersGetABucketsPassphraseOnlyIfItIsShared() {
        String add = "backup repository add %s --to s3://backups/guests --access-key id --secret-key-file FILE"
                + " --passphrase-file FILE";
        assertThat(refused(add.formatted("a"))).contains("--on", "--shared");
        assertThat(cluster.fixture.worker.asked).isEmpty();
        covey(add.formatted("a") + " --on w1");
        covey(add.formatted("b") + " --shared");
        assertThat(refused("node update w1 --purposes vpn")).contains("'a'").doesNotContain("'b'");
        assertThat(resources().find(GuestKinds.REPOSITORY, "a").spec().node()).isEqualTo("w1");
        assertThat(resources().find(GuestKinds.REPOSITORY, "b").spec().node()).isEmpty();
    }

    @Test
    void aCompromisedWorkerIsRemovedWithItsWorkAndItsSecretsAreListedButKept() {
        List.of("one", "two", "elsewhere").forEach(name -> covey("secret create %s --generate".formatted(name)));
        covey("secret create own --from-file FILE");
        covey("instance create db --no-wait --image web --secret A=one --secret B=two --secret C=own");
        covey("instance create wiki --no-wait --image web --secret A=elsewhere --secret B=one");
        place("db", "w1");
        place("wiki", ApiFixture.NODE);
        covey(INBOUND);
        cluster.seed
                .create(
                        "invitation",
                        JoinStringSpec.withoutApproval(Set.of(NodeRole.WORKER), "hash", Instant.MAX, 9, ""))
                .status(CoreKinds.JOIN_STRING, "invitation", JoinStringStatus.of(List.of("w1")));

        assertThat(refused("node remove w1 --yes")).contains("still has instances");
        assertThat(covey("node remove w1 --compromised --plan"))
                .contains("that has stored it: 'one', 'own', 'two'.", "revokes the join string 'invitation'")
                .doesNotContain("elsewhere", "wiki", "refused");
        covey("node remove w1 --compromised --yes --no-wait");
        assertThat(resources().get(CoreKinds.NODE, "w1")).isEmpty();
        assertThat(resources().list(CoreKinds.JOIN_STRING)).isEmpty();
        assertThat(resources().list(VpnKinds.INBOUND)).isEmpty();
        assertThat(resources().list(CoreKinds.OPERATION))
                .singleElement()
                .satisfies(operation ->
                        assertThat(operation.spec().parameters().get("manual")).contains("'one', 'own', 'two'"));
        assertThat(resources().list(GuestKinds.SECRET))
                .hasSize(4)
                .allMatch(secret -> secret.spec().version() == 1);

        assertThat(covey("instance show db") + covey("instance list")).contains("db");
        covey("instance delete db --yes");
    }
}
