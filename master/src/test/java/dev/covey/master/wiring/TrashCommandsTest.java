package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line deletes without a question what the trash can bring back, and has a flag for each other consent. */
final class TrashCommandsTest {
    @TempDir
    Path directory;

    private GuestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new GuestCluster(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private String covey(String command) {
        return cluster.covey(command).succeeded();
    }

    private String refused(int exit, String command) {
        Map<String, Long> before = cluster.local.fixture.rowRevisions();
        var ended = cluster.covey(command);
        assertThat(ended.exit()).as(ended.toString()).isEqualTo(exit);
        assertThat(cluster.local.fixture.rowRevisions()).isEqualTo(before);
        return ended.err();
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    @Test
    void eachDeletionNamesTheCommandThatUndoesIt() {
        covey("user create anna");
        cluster.volume("data", "w1", "", VolumeStatus.State.READY);
        cluster.instance("blog", "w1", "'image': 'web'");
        cluster.write("POST services {'name': 'shop', 'image': 'web', 'memoryBytes': 268435456}");
        for (String entry : List.of("user/anna", "volume/data", "instance/blog", "service/shop")) {
            assertThat(covey(entry.replace("/", " delete ")))
                    .contains("is in the trash", "covey trash restore " + entry);
            assertThat(covey("trash list")).contains(entry.split("/", -1)).contains("deleted", "1 entry");
            assertThat(covey("trash show " + entry)).contains("Expires");
            assertThat(covey("trash restore --plan " + entry)).contains("Nothing was changed");
            assertThat(covey("trash restore --no-wait " + entry)).contains("Restored " + entry.replace("/", " '"));
            covey(entry.replace("/", " show "));
        }
        assertThat(covey("trash list")).contains("The trash is empty.");
    }

    @Test
    void aRestoreSucceedsOnlyOnceTheWorkloadRuns() {
        cluster.instance("blog", "w1", "'image': 'web'");
        cluster.write("POST services {'name': 'shop', 'image': 'web', 'memoryBytes': 268435456}");
        covey("instance delete blog --yes");
        covey("service delete shop --yes");
        for (String name : List.of("blog", "shop")) {
            var ended = cluster.covey("trash restore --timeout 0s " + name);
            assertThat(ended.exit()).as(ended.toString()).isNotZero();
            assertThat(ended.err()).contains("Restored ");
        }
    }

    @Test
    void aTakenNameNeedsAnotherAndANameOfTwoKindsNeedsItsKind() {
        covey("user create data");
        cluster.volume("data", "w1", "", VolumeStatus.State.READY);
        covey("user delete data");
        covey("volume delete data");
        covey("user create data");

        assertThat(refused(4, "trash restore data")).contains("user/data, volume/data");
        assertThat(refused(4, "trash show data")).contains("user/data, volume/data");
        assertThat(refused(3, "trash show other")).contains("covey trash list");
        assertThat(refused(4, "trash restore user/data")).contains("--as");
        assertThat(refused(3, "trash restore other")).contains("covey trash list");
        assertThat(covey("trash restore user/data --as old")).contains("Restored user 'old'.");
    }

    @Test
    void emptyingNeedsItsOwnFlag() {
        List.of("anna", "ben").forEach(name -> covey("user create " + name));
        covey("user delete --all --yes");

        assertThat(refused(2, "trash empty")).contains("anna", "ben", "--forever");
        refused(2, "trash empty --yes");
        assertThat(covey("trash empty --plan --forever")).contains("would erase 2 entries");
        assertThat(covey("trash empty anna --forever")).contains("Erased 1 entry");
        assertThat(covey("trash list -o json")).contains("ben").doesNotContain("anna");
    }

    @Test
    void pruningIntoTheTrashNeedsNoConfirmation() throws IOException {
        cluster.instance("blog", "w1", "'image': 'web'");
        cluster.instance("vm", "w1", "'image': 'debian'");

        assertThat(covey("apply --prune -f " + file("all.yaml", "{kind: instance, name: blog}")))
                .contains("covey trash restore instance/vm");
    }

    @Test
    void automaticVolumesAreShownButNeitherExportedNorPruned() throws IOException {
        cluster.instance("db", "w1", "'image': 'web'");
        cluster.volume("db-data", "w1", "", VolumeStatus.State.READY);
        cluster.volume("other", "w1", "", VolumeStatus.State.READY);
        String db = cluster.send("GET instances/db", "").json().path("id").asString();
        cluster.seed
                .change(
                        GuestKinds.WORKER_INSTANCE,
                        db,
                        spec -> spec.mounting(List.of(VolumeMount.automatic("db-data", "/data"))))
                .change(GuestKinds.VOLUME, "db-data", spec -> spec.attachedTo(db));

        assertThat(covey("instance show db")).contains("db-data at /data");
        assertThat(covey("export")).contains("other").doesNotContain("db-data");
        String declared = file("all.yaml", "[{kind: instance, name: db, volumes: []}, {kind: volume, name: other}]");
        assertThat(covey("apply --prune --plan -f " + declared)).contains("0 to update, 0 to delete");
    }

    @Test
    void aTakeoverNeedsItsOwnFlag() throws IOException {
        cluster.seed.create("blog", ProjectSpec.EMPTY.withSource("laptop:/srv/blog/compose.yaml"));
        String compose = " -f " + file("compose.yaml", "name: blog\nservices: {web: {image: nginx}}");

        assertThat(covey("project deploy --plan" + compose))
                .contains("! Needs --take-over: ")
                .doesNotContain("Needs a confirmation");
        assertThat(refused(2, "project deploy --yes --no-wait" + compose)).contains("Add --take-over");
        assertThat(refused(2, "apply --yes" + compose)).contains("Add --take-over");
        assertThat(covey("project deploy --take-over --no-wait" + compose)).contains("has started");
    }
}
