package dev.covey.master.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.master.cluster.MasterContext;
import dev.covey.master.cluster.backups.BackupArchive;
import dev.covey.master.cluster.backups.BackupJob;
import dev.covey.master.cluster.backups.BackupTargetResolver;
import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.wiring.AllProducts;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.ControlPlane;
import dev.covey.master.wiring.StepScheduler;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreIncarnation;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Deletes a cluster through the API, with the real controllers and a real backup. */
@Timeout(120)
final class ClusterDeletionTest {

    private static final String SELF = "/v1/clusters/self";
    private static final String PASSPHRASE = "an iron, often";

    @TempDir
    Path disk;

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final TaskRunner tasks = new TaskRunner("jobs");
    private final List<ControlPlane> terms = new ArrayList<>();
    private final AtomicInteger backupsWritten = new AtomicInteger();

    @AfterEach
    void stop() {
        terms.forEach(ControlPlane::close);
        tasks.close();
        fixture.close();
    }

    @Test
    void thePlanListsWhatStopsAndWhyTheDeletionIsRefused() {
        root.post(SELF + "/users", "{\"name\":\"ann\"}");
        JsonNode plan = root.delete(SELF + "?plan=true").json();
        assertThat(plan.path("removes").findValuesAsString("name")).containsExactly("master-1", "ann");
        assertThat(plan.at("/refusal/code").asString()).isEqualTo("no_backup_place");
        assertThat(root.delete(SELF + "?force=true").code()).isEqualTo("no_backup_place");
        backUpTo(disk);
        assertThat(root.delete(SELF).code()).isEqualTo("nodes_unreachable");
        assertThat(root.get(SELF + "/operations").json().path("items")).isEmpty();
    }

    @Test
    void changesAreRejectedFromTheConfirmationUntilTheCancellation() {
        backUpTo(disk);
        String operation = request();
        assertThat(root.delete(SELF + "?force=true").code()).isEqualTo("deletion_pending");
        assertThat(createUser("before").status()).isEqualTo(201);
        confirm(operation);
        assertThat(createUser("during").text()).contains("is being deleted");
        root.post(operation + ":cancel", "{}");
        lead();
        awaitState(operation, "Cancelled");
        assertThat(createUser("after").status()).isEqualTo(201);
        assertThat(DeletionRecord.committed(fixture.store.view())).isEmpty();
    }

    @Test
    void aFailedBackupLeavesTheClusterRunning() throws IOException {
        backUpTo(disk.resolve("blocked"));
        Files.writeString(disk.resolve("blocked"), "a file where the directory should be");
        String operation = request();
        confirm(operation);
        lead();
        awaitState(operation, "Failed");
        assertThat(DeletionRecord.committed(fixture.store.view())).isEmpty();
        assertThat(createUser("after").status()).isEqualTo(201);
    }

    @Test
    void theNextLeaderWaitsForTheCloudAndKeepsTheFirstBackup() {
        backUpTo(disk);
        ResourceSeeder seeder = new ResourceSeeder(fixture.store);
        createUser("ann");
        seeder.commit(new TransactionBuilder(fixture.store.view()).put(new HeldStack("north", "shop", "").put("shop")));
        String operation = request();
        confirm(operation);
        lead();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> root.get(operation).text().contains("Saved "));
        fixture.store.cluster().depose();
        fixture.store.cluster().elect(ApiFixture.NODE);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> root.get(operation).text().contains("taken over"));
        assertThat(DeletionRecord.committed(fixture.store.view())).isEmpty();
        seeder.commit(new TransactionBuilder(fixture.store.view()).delete(HeldStack.row("shop")));
        awaitState(operation, "Succeeded");

        assertThat(backupsWritten).hasValue(1);
        assertThat(root.get(operation).text()).contains("'master-1' does not respond");
        assertThat(createUser("after").code()).isEqualTo("cluster_deleted");
        Path file = Path.of(root.get(SELF).json().at("/deletion/backup").asString());
        assertThat(new Resources(new KeySpaceView(
                                BackupArchive.read(file, PASSPHRASE).state()))
                        .named(VpnKinds.USER, "ann"))
                .isPresent();
        assertThat(DeletionRecord.finished(fixture.store.view())).isPresent();
        assertThat(DeletionRecord.committed(new KeySpaceView(
                        StoreIncarnation.next(fixture.store.view().keys(), 2))))
                .as("after a restore")
                .isEmpty();
    }

    @Test
    void theRestoreCommandQuotesWhatALinkedClusterReports() {
        var tombstone = new ClusterTombstone(Instant.EPOCH, "eve", "/a'; reboot", "m", "", "");
        assertThat(tombstone.restoreCommand()).isEqualTo("covey backup restore \"/a'; reboot\" --service");
    }

    private TestApiClient.Answer createUser(String name) {
        return root.post(SELF + "/users", "{\"name\":\"%s\"}".formatted(name));
    }

    private void backUpTo(Path directory) {
        String body = "{\"to\":\"%s\",\"passphrase\":\"%s\",\"everyHours\":0}".formatted(directory, PASSPHRASE);
        assertThat(root.patch(SELF + "/backups", body).status()).isEqualTo(200);
    }

    private String request() {
        return SELF
                + "/operations/"
                + root.delete(SELF + "?force=true").json().path("id").asString();
    }

    private void confirm(String operation) {
        assertThat(root.post(
                                operation + ":confirm",
                                root.get(operation + "/code").text())
                        .status())
                .isEqualTo(200);
    }

    private void awaitState(String operation, String state) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            JsonNode status = root.get(operation).json().path("status");
            assertThat(status.path("state").asString("")).as(status.toString()).isEqualTo(state);
        });
    }

    private BackupArchive archive() {
        backupsWritten.incrementAndGet();
        return new BackupArchive(
                new BackupArchive.Origin(ApiFixture.CLUSTER, ApiFixture.NODE, fixture.time.instant(), "1"),
                TrustBundle.of(fixture.keys.authority().certificate()),
                fixture.keys,
                fixture.store.view().keys(),
                DiskRows.NONE);
    }

    /** Starts the controllers, as a newly elected master does. */
    private void lead() {
        Clock clock = Clock.system();
        IdGenerator ids = IdGenerator.secure();
        StoreSealer seals = fixture.dependencies().trust().seals();
        ResourceCache cache = new ResourceCache();
        var job = new ClusterDeletionJob(
                new JobCommandRunner(new CommandRunner(fixture.store, fixture.time, ids, cache)),
                new BackupJob(
                        new BackupJob.Dependencies(
                                this::archive, disk, new BackupTargetResolver(clock), seals, ids::secret),
                        List.of()),
                fixture.telemetry,
                clock,
                TaskRunner::pause,
                AllProducts.DEFAULT.workloads(new ClusterMetrics()));
        var context = new MasterContext(
                ApiFixture.NODE,
                new MasterContext.Storage(fixture.store, cache, fixture.quorum),
                new MasterContext.Timing(clock, new ClusterTime(fixture.time)),
                ids,
                new MasterContext.Secrets(seals, (_, _, _) -> new CompletableFuture<>(), _ -> new byte[] {1}),
                fixture.telemetry,
                new JobRegistry(List.of(job)),
                tasks,
                AllProducts.DEFAULT);
        terms.add(new ControlPlane(context, StepScheduler.threads(clock)).start());
    }
}
