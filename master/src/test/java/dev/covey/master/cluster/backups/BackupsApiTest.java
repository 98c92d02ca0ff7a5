package dev.covey.master.cluster.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class BackupsApiTest {
    private static final String BACKUPS = "/v1/clusters/self/backups";
    private static final String BUCKET = """
            {"to": "s3://lab/covey", "endpoint": "http://127.0.0.1:1", "everyHours": 6,
             "passphrase": "an iron, often", "accessKey": "id", "secretKey": "very-secret"}
            """;

    @TempDir
    Path disk;

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aDestinationThatCannotHoldFilesIsRefusedAtOnce() throws IOException {
        for (Path to : List.of(
                Path.of("/proc/backups"), Files.createFile(disk.resolve("file")).resolve("backups"))) {
            var answer = root.patch(BACKUPS, "{\"to\":\"%s\",\"passphrase\":\"an iron, often\"}".formatted(to));
            assertThat(answer.json().path("field").asString()).as(answer.text()).isEqualTo("to");
        }
    }

    @Test
    void thisClustersBackupsAreListedNewestFirst() throws IOException {
        assertThat(root.get(BACKUPS).json().has("to")).isFalse();
        assertThat(root.post(BACKUPS, "{}").code()).isEqualTo("no_backup_place");
        TestApiClient.Answer changed =
                root.patch(BACKUPS, "{\"to\":\"%s\",\"passphrase\":\"an iron, often\"}".formatted(disk));
        assertThat(changed.status()).as(changed.text()).isEqualTo(200);
        for (String name : new String[] {
            "covey-c0ffee00-20310101T030000Z.backup",
            "covey-c0ffee00-20310102T030000Z.backup",
            "covey-0therone-20310103T030000Z.backup",
            "covey-c0ffee00-20319901T030000Z.backup",
            "notes.txt"
        }) {
            Files.writeString(disk.resolve(name), name);
        }
        JsonNode shown = root.get(BACKUPS).json();
        assertThat(shown.path("items").valueStream().map(i -> i.path("savedAt").asString()))
                .containsExactly("2031-01-02T03:00:00Z", "2031-01-01T03:00:00Z");
        assertThat(shown.path("everyHours").asInt()).isEqualTo(1);
        assertThat(shown.path("savesData").asBoolean()).isTrue();
        assertThat(shown.path("keep").asInt()).isEqualTo(7);
        TestApiClient.Answer begun = root.post(BACKUPS, "{}");
        assertThat(begun.status()).isEqualTo(202);
        assertThat(begun.json().path("type").asString()).isEqualTo("backup");
    }

    @Test
    void secretsAreKeptAndNeverShown() {
        assertThat(root.patch(BACKUPS, BUCKET).status()).isEqualTo(200);
        assertThat(root.patch(BACKUPS, "{\"keep\": 3}").status()).isEqualTo(200);
        var schedule = new Resources(fixture.store.view())
                .list(CoreKinds.OWN_CLUSTER)
                .getFirst()
                .spec()
                .backups()
                .orElseThrow();
        assertThat(schedule.keep()).isEqualTo(3);
        assertThat(schedule.everyHours()).isEqualTo(6);
        assertThat(schedule.access()).isPresent();
        assertThat(schedule.toString()).doesNotContain("iron", "very-secret");
        String all = root.get(BACKUPS).text()
                + root.get("/v1/clusters/self").text()
                + root.get("/v1/audit").text();
        assertThat(all).contains("s3://lab/covey").doesNotContain("iron", "very-secret");
        assertThat(root.get(BACKUPS).json().path("error").asString()).contains("s3://lab/covey: the connection failed");
    }

    @Test
    void anInvalidTargetOrPassphraseIsRefused() {
        assertThat(root.patch(BACKUPS, "{\"to\": \"/x\"}").text()).contains("passphrase");
        String[] refused = {
            "{\"to\": \"relative\", \"passphrase\": \"an iron, often\"}",
            "{\"to\": \"s3://B/x\", \"passphrase\": \"an iron, often\"}",
            "{\"to\": \"s3://lab/x\", \"passphrase\": \"an iron, often\"}",
            "{\"to\": \"/x\", \"passphrase\": \"short\"}",
            "{\"to\": \"/x\", \"passphrase\": \"an iron, often\", \"at\": \"24:00\"}",
            "{\"to\": \"/x\", \"passphrase\": \"an iron, often\", \"everyHours\": -1}",
            "{\"to\": \"/x\", \"passphrase\": \"an iron, often\", \"secret\": 1}"
        };
        for (String body : refused) {
            assertThat(root.patch(BACKUPS, body).status()).as(body).isEqualTo(400);
        }
        assertThat(root.post(BACKUPS, "{\"to\": \"../x\"}").status()).isEqualTo(400);
    }
}
