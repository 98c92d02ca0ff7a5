package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.upgrade.RebootProgress;
import dev.covey.master.guests.instances.InstanceDataLoss;
import dev.covey.master.platform.command.DataLossGuard;
import dev.covey.master.wiring.ApplyCommandTest.Ended;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Every change that destroys data is marked in its plan and needs a confirmation, whichever client sends it. */
final class DataLossTest {
    /** A request, the same as a command, and what both must say. */
    private static final String DESTRUCTIVE = """
            DELETE volumes/data/snapshots/old | volume delete-snapshot data old --no-wait | Snapshot 'old'
            PATCH volumes/away {'replicateTo': ''} | volume update away --replicate-to= --no-wait | loses its replica
            DELETE nodes/w3 | node remove w3 | Volume 'away' loses its replica
            DELETE nodes/w1?compromised=true | node remove w1 --compromised --no-wait | 'blog' is lost with its worker
            DELETE nodes/w1?compromised=true | node remove w1 --compromised --no-wait | has its only copy
            DELETE nodes/w2?compromised=true | node remove w2 --compromised --no-wait | all writes since its replica
            POST nodes/w1:drain | node drain w1 --no-wait | instance 'cache' is deleted, because
            POST nodes/w1:maintenance | node maintenance w1 --no-wait | instance 'cache' is deleted, because
            PATCH nodes/w1 {'availability': 'drained'} | node drain w1 --no-wait | 'cache' is deleted
            POST nodes/w2:resume | node resume w2 | instance 'guest' is deleted, because
            PATCH instances/idle {'running': true} | instance start idle --no-wait | 'idle' is deleted, because
            PATCH instances/pinned {'node': ''} | instance update pinned --node= --no-wait | 'pinned' is deleted
            DELETE backup-repositories/vault/backups/b1 | backup instance delete b1 --repository vault --no-wait | b1 is
            PATCH backup-repositories/vault {'keepDaily': 1} | backup repository schedule vault --keep-daily 1 | shorter
            PATCH backups {'keep': 1} | backup schedule --keep 1 | but the newest 1
            PATCH backup-repositories/found {'keepLast': 3} | backup repository schedule found --keep-last 3 | shorter
            DELETE nodes/w3 | node remove w3 | backups in repository 'found' leave the cluster
            DELETE nodes/w3 | node remove w3 | Volume 'stale' loses its replica
            POST instances/db:failover | instance failover db | Volume 'stale' continues without its writes since
            PATCH volumes/stale {'maxDataLossMinutes': 90} | volume update stale --max-data-loss 90m --no-wait | since
            PATCH volumes/stale {'replicateEveryMinutes': 60} | volume update stale --every 1h --no-wait | since
            PATCH instances/db {'node': ''} | instance update db --node= --no-wait | 'db' fails over, because
            PATCH instances/off {'running': true} | instance start off --no-wait | 'off' is deleted, because
            PATCH instances/own {'disposableDisk': true} | instance update own --disposable-disk --no-wait | deleted
            """;

    @TempDir
    Path directory;

    private GuestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new GuestCluster(directory);
        cluster.seed.create("next", new ImageSpec("c".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        cluster.instance("blog", "w1", "'image': 'web'");
        cluster.instance("vm", "w1", "'image': 'debian'");
        cluster.instance("lock", "w1", "'image': 'web', 'class': 'singleton'");
        cluster.instance("cache", "w1", "'image': 'web', 'class': 'replica'");
        cluster.instance("guest", "w1", "'image': 'web', 'class': 'replica', 'prefer': 'w2'");
        cluster.instance("idle", "w2", "'image': 'web', 'class': 'replica', 'running': false");
        cluster.instance("pinned", "w2", "'image': 'web', 'class': 'replica', 'node': 'w2'");
        cluster.write("POST nodes/w2:drain");
        cluster.volume("data", "w1", "", VolumeStatus.State.READY);
        cluster.volume("copied", "w1", "w3", VolumeStatus.State.READY);
        cluster.volume("away", "w2", "w3", VolumeStatus.State.UNREACHABLE);
        cluster.seed
                .create("nas", new PoolSpec(PoolSpec.Driver.SHARED, "/mnt/nas", List.of("w1")))
                .create("shared", VolumeSpec.of(1L << 30, "nas", new VolumeSpec.Origin("w1", "", "shared-0")));

        cluster.write(
                "POST backup-repositories {'name': 'vault', 'to': '/srv/a', 'passphrase': '12345678', 'node': 'w1'}");
        operation(
                "saved",
                "instance-backup",
                Map.of("repository", "vault", "instances", "[]", "scheduled", "false"),
                OperationStatus.State.SUCCEEDED);
        cluster.local.fixture.worker.says = _ -> List.of(NodeReply.newBuilder()
                .setArchive(ArchiveReply.newBuilder()
                        .addBackups(StoredBackup.newBuilder().setId("b1"))));
        cluster.write(
                "POST backup-repositories {'name': 'found', 'to': '/srv/c', 'passphrase': '12345678', 'node': 'w3'}");
        cluster.seed.create(
                "saved", new ImageSpec("d".repeat(64), 1, ImageSpec.Layout.ARCHIVE, true, Optional.of("gone")));
        loseAWorker();
        cluster.write("PATCH backups {'to': '/srv/b', 'passphrase': 'an iron, often'}");
        operation("backup", BackupSchedule.OPERATION, Map.of(), OperationStatus.State.SUCCEEDED);
    }

    /** Adds the lost worker w4, with a pinned singleton whose replica is too old and a stopped one. */
    private void loseAWorker() {
        cluster.addWorker("w4");
        cluster.volume("stale", "w4", "w3", VolumeStatus.State.BLOCKED);
        cluster.instance("db", "w4", "'image': 'web', 'class': 'singleton', 'node': 'w4'");
        cluster.instance("off", "w4", "'image': 'web', 'class': 'singleton', 'disposableDisk': true, 'running': false");
        cluster.instance("own", "w4", "'image': 'web', 'class': 'singleton'");
        String db = new Resources(cluster.local.fixture.store.view())
                .find(GuestKinds.INSTANCE, "db")
                .id();
        cluster.seed
                .change(
                        GuestKinds.WORKER_INSTANCE,
                        db,
                        spec -> spec.with(spec.options().withVolumes(List.of(new VolumeMount("stale", "/data")))))
                .change(GuestKinds.VOLUME, "stale", spec -> spec.attachedTo(db))
                .status(CoreKinds.NODE, "w4", new NodeStatus(NodeStatus.State.LOST, cluster.now(), "", "1", List.of()));
    }

    static Stream<Arguments> attachmentsToContainers() {
        String fields =
                "{'name': 'wiki', 'image': 'web', 'memoryBytes': 268435456, 'volumes': [{'volume': 'disk', 'path': '/data'}]}";
        String create = " create wiki --image web --memory 256MiB --volume disk:/data --no-wait";
        return Stream.of(
                Arguments.of(
                        "POST volumes/disk:attach {'instance': 'blog', 'path': '/data'}",
                        "volume attach disk blog --path /data"),
                Arguments.of("POST instances " + fields, "instance" + create),
                Arguments.of("POST services " + fields, "service" + create));
    }

    @ParameterizedTest
    @MethodSource("attachmentsToContainers")
    void soDoesGivingTheVolumeOfAVirtualMachineToAContainer(String request, String command) {
        cluster.write("POST volumes {'name': 'disk', 'bytes': 536870912}");
        cluster.write("POST volumes/disk:attach {'instance': 'vm'}");
        cluster.write("POST volumes/disk:detach");
        assertThat(plannedLosses("POST volumes/disk:attach {'instance': 'vm'}")).isEqualTo("[]");

        aChangeThatDestroysDataIsMarkedAndNeedsAConfirmation(request, command, "can take over the worker");
    }

    @Test
    void andAVolumeThatIsMadeFromADiskImage() {
        cluster.write("POST volumes {'name': 'disk', 'bytes': 8589934592, 'image': 'debian'}");

        assertThat(plannedLosses("POST volumes/disk:attach {'instance': 'blog', 'path': '/data'}"))
                .contains("can take over the worker");
    }

    @Test
    void aRebootThatMovesAReplicaIsMarked() {
        var progress = new RebootProgress("reboot", List.of("w1"));
        assertThat(new DataLossGuard(InstanceDataLoss.RULES, false)
                        .losses(
                                new Resources(cluster.local.fixture.store.view()),
                                List.of(new RowMutation.Put(RebootProgress.ROW, progress))))
                .hasSize(2)
                .anyMatch(loss -> loss.contains("'cache'"));
    }

    private void operation(String id, String type, Map<String, String> parameters, OperationStatus.State state) {
        cluster.seed
                .create(id, OperationSpec.of(type, "data", "anna", parameters))
                .status(CoreKinds.OPERATION, id, new OperationStatus(state, 1, List.of(), List.of(), ""));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    static Stream<Object[]> destructive() {
        return DESTRUCTIVE.lines().map(line -> line.split(" \\| ", -1));
    }

    private Map<String, Long> rows() {
        return cluster.local.fixture.rowRevisions();
    }

    private String plannedLosses(String request) {
        TestApiClient.Answer plan = cluster.send(request, "plan=true");
        assertThat(plan.status()).as(plan.text()).isEqualTo(200);
        return plan.json().path("destroys").toString();
    }

    @ParameterizedTest
    @MethodSource("destructive")
    void aChangeThatDestroysDataIsMarkedAndNeedsAConfirmation(String request, String command, String loss) {
        Map<String, Long> before = rows();
        assertThat(plannedLosses(request)).contains(loss);

        TestApiClient.Answer refused = cluster.send(request, "");
        assertThat(refused.status()).as(refused.text()).isEqualTo(409);
        assertThat(refused.code()).isEqualTo("destroys_data");
        assertThat(refused.json().path("destroys")).hasToString(plannedLosses(request));

        Ended unconfirmed = cluster.covey(command);
        assertThat(unconfirmed.exit()).as(unconfirmed.toString()).isEqualTo(2);
        assertThat(unconfirmed.out() + unconfirmed.err()).contains("! Needs a confirmation: ", loss, "--yes");
        assertThat(rows()).isEqualTo(before);

        cluster.covey(command + " --yes").succeeded();
        assertThat(rows()).isNotEqualTo(before);
    }

    @Test
    void otherChangesAreNeitherMarkedNorRefused() {
        cluster.seed.create("pulled", new ImageSpec("e".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        cluster.write("POST flavors {'name': 'small', 'memoryBytes': 268435456}");
        cluster.write("POST /v1/clusters {'name': 'shop', 'image': 'web', 'flavor': 'small', 'port': 80}");
        cluster.write("POST volumes {'name': 'unused', 'bytes': 8388608}");
        Resources resources = new Resources(cluster.local.fixture.store.view());
        var shop = resources.find(CoreKinds.CLUSTER, "shop");
        InstanceSpec member = resources
                .find(GuestKinds.INSTANCE, "cache")
                .spec()
                .ownedBy(new InstanceSpec.MemberOwner(shop.id(), 1), new PublishedPort(30000, 80), "");
        cluster.seed
                .create("member", member)
                .status(GuestKinds.INSTANCE, "member", new InstanceStatus(InstanceStatus.State.RUNNING, "w3", ""));
        for (String request : List.of(
                "PATCH instances/blog {'image': 'web', 'environment': {'A': 'b'}}",
                "PATCH instances/vm {'image': ''}",
                "PATCH volumes/copied {'replicateTo': ''}",
                "PATCH backup-repositories/vault {'keepDaily': 30}",
                "POST nodes/w3:drain",
                "POST nodes/w2:maintenance",
                "PATCH volumes/stale {'maxDataLossMinutes': 30}",
                "DELETE volumes/unused",
                "DELETE volumes/data",
                "DELETE volumes/shared",
                "PATCH instances/lock {'image': 'next'}",
                "DELETE instances/blog",
                "DELETE instances/vm",
                "DELETE images/pulled",
                "DELETE instances/member",
                "DELETE backup-repositories/vault",
                "PATCH /v1/clusters/shop/" + shop.id() + " {'image': 'next'}",
                "DELETE /v1/clusters/shop/" + shop.id())) {
            assertThat(plannedLosses(request)).as(request).isEqualTo("[]");
            TestApiClient.Answer answer = cluster.send(request, "");
            assertThat(answer.status()).as(request + answer.text()).isBetween(200, 204);
        }
    }

    @Test
    void deletingTheSnapshotOfAnInstanceNeedsAConfirmation() {
        assertThat(plannedLosses("DELETE images/saved")).contains("a snapshot of instance 'gone'");
        assertThat(cluster.send("DELETE images/saved", "").code()).isEqualTo("destroys_data");
        cluster.covey("image delete saved --yes").succeeded();
    }

    @Test
    void aRemovalOfSeveralTransactionsIsRefusedBeforeTheFirst() {
        IntStream.range(0, 31).forEach(i -> cluster.seed.inbound("in" + i, "w1", ""));
        Map<String, Long> before = rows();
        assertThat(cluster.send("DELETE nodes/w1?compromised=true", "").code()).isEqualTo("destroys_data");
        assertThat(rows()).isEqualTo(before);
    }

    @Test
    void aBulkRequestRefusesOnlyTheItemsThatDestroyData() {
        String request = "POST images:bulk {'action': 'delete', 'items': [{'name': 'saved'}, {'name': 'next'}]}";
        JsonNode planned = cluster.send(request, "plan=true").json();
        assertThat(planned.at("/items/0/destroys/0").asString()).contains("a snapshot of instance 'gone'");
        assertThat(planned.at("/items/1/destroys").isMissingNode()).isTrue();

        JsonNode tried = cluster.send(request, "").json();
        assertThat(tried.at("/items/0/problem/code").asString()).isEqualTo("destroys_data");
        assertThat(tried.at("/items/1/outcome").asString()).isEqualTo("changed");
        assertThat(cluster.send(request, "destroyData=true")
                        .json()
                        .at("/items/0/outcome")
                        .asString())
                .isEqualTo("changed");

        String command = "instance update --filter name=own --disposable-disk --no-wait";
        assertThat(cluster.covey(command + " --plan").succeeded()).contains("! Needs a confirmation: ");
        assertThat(cluster.covey(command).err()).contains("! Needs a confirmation: ", "--yes");
        assertThat(cluster.covey(command + " --yes").succeeded()).contains("1 changed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {kind: instance, name: idle, running: true} | --resend | 'idle' is deleted
            {kind: instance, name: idle, running: true, keypair: ops} | --resend | 'idle' is deleted
            """)
    void applyMarksTheChangeAndWritesNothingWithoutAConfirmation(String document, String option, String loss)
            throws IOException {
        String apply = apply(document) + " " + option;
        Map<String, Long> before = rows();
        assertThat(cluster.covey(apply + " --plan").succeeded()).contains("! Needs a confirmation: ", loss);
        assertThat(cluster.covey(apply + " --plan -o json").succeeded()).contains("\"destroys\":[\"");
        Ended unconfirmed = cluster.covey(apply);
        assertThat(unconfirmed.exit()).isEqualTo(2);
        assertThat(unconfirmed.err()).contains(loss, "--yes");
        assertThat(rows()).isEqualTo(before);

        cluster.covey(apply + " --yes").succeeded();
        assertThat(cluster.covey(apply + " --plan").succeeded()).doesNotContain("Needs a confirmation");
    }

    /** Returns the command that applies these documents, after a keypair that does not exist yet. */
    private String apply(String documents) throws IOException {
        String yaml =
                "[{kind: keypair, name: ops, publicKey: ssh-ed25519 %s}, %s]".formatted("A".repeat(68), documents);
        return "apply -f " + Files.writeString(directory.resolve("cluster.yaml"), yaml);
    }

    @Test
    void anExportDoesNotFixTheDefaultLimitOnDataLoss() {
        cluster.write("PATCH volumes/copied {'maxDataLossMinutes': 7}");

        assertThat(cluster.covey("export volume").succeeded())
                .containsOnlyOnce("maxDataLossMinutes")
                .contains("maxDataLossMinutes: 7");
    }

    @Test
    void removingTheWorkerOfAReplicaIsPlannedAndShown() {
        assertThat(cluster.covey("node remove w3 --plan").succeeded()).containsPattern("'copied'.* degraded");
        cluster.write("DELETE nodes/w3");
        assertThat(cluster.covey("volume list").succeeded()).containsPattern("copied .*\\(removed\\)");
        assertThat(cluster.covey("volume replicate copied").err()).contains("is not replicated");
    }
}
