package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.guests.storage.VolumeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A volume is stored in another shape than its settings. A write must keep what the settings do not show. */
@Timeout(120)
final class VolumeSettingsTest {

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

    private JsonNode volume(String name) {
        return cluster.local.get("volumes/" + name);
    }

    @Test
    void aNewNameAndLabelsKeepTheSnapshotsAndTheReplica() {
        cluster.volume("data", "w1", "w2", VolumeStatus.State.READY);
        JsonNode before = volume("data");

        var answer = cluster.send("PATCH volumes/data {'name': 'orders', 'labels': {'team': 'shop'}}", "");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        JsonNode after = volume("orders");
        assertThat(after.path("labels").path("team").asString()).isEqualTo("shop");
        assertThat(before.properties())
                .filteredOn(field -> !field.getKey().matches("name|labels|revision|generation"))
                .allSatisfy(field -> assertThat(after.path(field.getKey()))
                        .as(field.getKey())
                        .isEqualTo(field.getValue()));
        assertThat(after.path("snapshots")).hasSize(1);
    }

    @Test
    void aVolumeIsCreatedWithAReplicaOnAnotherWorker() {
        assertThat(cluster.covey("volume create data --size 1G --on w1 --replicate-to w1 --no-wait")
                        .err())
                .contains("--replicate-to", "other than the volume's own");
        assertThat(cluster.covey("volume create data --size 1G --replicate-to w2 --no-wait")
                        .err())
                .contains("--replicate-to", "until the volume has a worker");

        cluster.covey("volume create data --size 1G --on w1 --replicate-to w2 --every 5m --no-wait")
                .succeeded();

        assertThat(volume("data").at("/replication/nodeName").asString()).isEqualTo("w2");
        assertThat(volume("data").at("/replication/everyMinutes").asInt()).isEqualTo(5);
    }

    @Test
    void nullRestoresTheDefaultIntervalAndKeepsTheReplica() {
        cluster.volume("data", "w1", "w2", VolumeStatus.State.READY);

        cluster.write("PATCH volumes/data {'replicateEveryMinutes': null}");

        assertThat(volume("data").at("/replication/everyMinutes").asInt()).isEqualTo(15);
        assertThat(volume("data").at("/replication/nodeName").asString()).isEqualTo("w2");
    }

    @Test
    void nullDoesNotDropTheOnlyUsableCopyWithoutConfirmation() {
        cluster.volume("data", "w1", "w2", VolumeStatus.State.BLOCKED);

        assertThat(cluster.send("PATCH volumes/data {'replicateTo': null}", "").status())
                .isEqualTo(409);

        assertThat(volume("data").at("/replication/nodeName").asString()).isEqualTo("w2");
    }

    private void createDatabase(String fields) {

        List.of("data", "log").forEach(name -> cluster.volume(name, "w1", "w2", VolumeStatus.State.READY));
        cluster.instance(
                "db",
                "w1",
                "'image': 'web', 'volumes': [{'volume': 'data', 'path': '/d'}, {'volume': 'log', 'path': '/l'}]"
                        + fields);
    }

    @Test
    void aVolumeGrowsByItselfUnlessItHasASize() {
        cluster.covey("volume create data").succeeded();
        assertThat(cluster.covey("volume list").out()).containsPattern("data +Pending +auto");
        assertThat(cluster.covey("export volume").out()).contains("data").doesNotContain("bytes");

        cluster.covey("volume update data --size 2G").succeeded();
        assertThat(cluster.covey("export volume").out()).contains("2147483648");
        assertThat(cluster.covey("volume update data --size 1G").err()).contains("at least 2048 MiB");

        cluster.covey("volume update data --size auto").succeeded();
        cluster.write("PATCH volumes/data {'name': 'renamed'}");
        assertThat(cluster.covey("volume show renamed").out()).contains("grows by itself");
    }

    @Test
    void theVolumesOfAProtectedInstanceShareOneReplication() {
        createDatabase(", 'protect': true");

        cluster.covey("volume update data --replicate-to w3 --every 10s --no-wait")
                .succeeded();

        assertThat(volume("log").path("replication").toString())
                .contains("\"w3\"", "\"everySeconds\":10,", "\"maxDataLossMinutes\":2");
        assertThat(cluster.covey("volume update data --every 4s").err()).contains("--every");
        assertThat(cluster.covey("volume update data --replicate-to=").err()).contains("'db' is protected");
        assertThat(cluster.covey("instance update db --class keep").err()).contains("must be singleton");
    }

    @Test
    void aSnapshotOfAnInstanceIsNeverAppliedInPart() {
        createDatabase("");
        assertThat(cluster.covey("volume rollback data old --yes").err())
                .contains("covers all volumes of instance 'db'");
        assertThat(cluster.covey("volume delete-snapshot log old --yes").err()).contains("covers all volumes");
        assertThat(cluster.covey("snapshot rollback db old --yes").err()).contains("'db' is running");

        cluster.supersededCopy("data-before-failover");
        assertThat(cluster.covey("snapshot rollback db old --yes").err()).contains("'db' is running");

        cluster.volume("detached", "w1", "", VolumeStatus.State.READY);
        assertThat(cluster.covey("snapshot rollback db old --yes").err())
                .contains("'detached' is a part of this snapshot");

        cluster.write("DELETE volumes/detached");
        assertThat(cluster.covey("snapshot rollback db old").err()).contains("'detached' in the trash is a part");
        cluster.write("POST volumes {'name': 'new', 'bytes': 400000000, 'node': 'w1'}");
        cluster.instance(
                "other",
                "w1",
                "'image': 'web', 'volumes': [{'volume': 'log', 'path': '/l'}, {'volume': 'new', 'path': '/n'}]");
        assertThat(cluster.covey("snapshot rollback db old --yes").err()).contains("'new' is not in this snapshot");

        cluster.instance("bare", "w1", "'image': 'web'");
        assertThat(cluster.covey("snapshot create bare first").err()).contains("would lack its own disk");
    }

    @Test
    void singletonsShareAVolumeOnlyWithSingletons() {
        createDatabase(", 'protect': true");

        assertThat(cluster.covey("instance create reader --image web --volume log:/l --no-wait")
                        .err())
                .contains("need the same class: singleton");
        cluster.covey("instance create reader --image web --volume log:/l --protect --no-wait")
                .succeeded();
    }

    @Test
    void theOtherContainersOfASharedVolumeAreNamed() {
        createDatabase("");
        cluster.volume("own", "w1", "w2", VolumeStatus.State.READY);
        cluster.instance(
                "reader",
                "w1",
                "'image': 'web', 'volumes': [{'volume': 'log', 'path': '/l'}, {'volume': 'own', 'path': '/o'}]");
        assertThat(cluster.covey("volume show log").out()).contains("reader at /l, and db");
        assertThat(cluster.covey("volume show own").out()).contains("reader at /o\n");
    }
}
