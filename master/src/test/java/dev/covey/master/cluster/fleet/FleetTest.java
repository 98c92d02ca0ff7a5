package dev.covey.master.cluster.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.EventReader;
import dev.covey.master.wiring.LinkedClusterFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.json.Json;
import dev.covey.pki.token.BearerTokens;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** One console over several clusters. */
@Timeout(90)
final class FleetTest {

    private static final String ALL = "/v1/clusters";
    private static final String OTHER = ALL + "/other/" + LinkedClusterFixture.ID;

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final LinkedClusterFixture other = new LinkedClusterFixture();

    @AfterEach
    void stop() {
        other.close();
        fixture.close();
    }

    private void link() {
        TestApiClient.Answer linked = root.post(ALL, other.link(other.token("admin")));
        assertThat(linked.status()).as(linked.text()).isEqualTo(202);
        assertThat(linked.json().path("type").asString()).isEqualTo("cluster-link");
    }

    private TestApiClient viewer() {
        String token = root.post("/v1/tokens", "{\"name\":\"eye\",\"role\":\"viewer\"}")
                .json()
                .path("token")
                .asString();
        return fixture.caller().with("Authorization", "Bearer " + token);
    }

    @Test
    void aLinkedClusterIsListedAfterTheOwnOneWithItsReportedStatus() {
        link();
        JsonNode items = root.get(ALL).json().path("items");
        assertThat(items.valueStream().map(c -> c.path("self").asBoolean())).containsExactly(true, false);
        JsonNode card = items.get(1);
        assertThat(card.path("name").asString()).isEqualTo("other");
        assertThat(card.path("caDigest").asString()).isEqualTo(other.digest());
        assertThat(card.at("/counts/masters").asInt()).isEqualTo(1);
        assertThat(card.at("/link/reached").asBoolean()).isTrue();
        assertThat(card.at("/link/seenAt").asString()).isNotEmpty();
        assertThat(root.get(OTHER).json().path("id").asString()).isEqualTo(LinkedClusterFixture.ID);
        assertThat(root.get("/v1/audit").text()).contains("cluster.link");
    }

    @Test
    void theFirstPasswordOfANewClusterIsShownOnceAndOnlyToAnAdministrator() {
        ObjectNode request = Json.readObject(Json.utf8(other.link(other.token("admin"))));
        request.withObjectProperty("link").put("adminPassword", "first-password");
        assertThat(root.post(ALL, request.toString()).status()).isEqualTo(202);
        String path = OTHER + ":password";

        assertThat(viewer().post(path, "{}").status()).isEqualTo(403);
        assertThat(root.post(path + "?plan=true", "{}").text() + root.get(ALL).text())
                .doesNotContain("first-password");
        TestApiClient once = root.with("Request-Id", "once");
        assertThat(once.post(path, "{}").json().path("password").asString()).isEqualTo("first-password");
        assertThat(once.post(path, "{}").code()).isEqualTo("no_password");
        assertThat(root.post(path, "{}").code()).isEqualTo("no_password");
        assertThat(root.get("/v1/audit").text()).contains("cluster.password").doesNotContain("first-password");
        assertThat(root.get(OTHER + "/nodes").status()).isEqualTo(200);
    }

    @Test
    void requestsBelowALinkedClusterAreForwardedToIt() throws IOException {
        link();
        TestApiClient.Answer made = root.post(OTHER + "/users", "{\"name\":\"ann\"}");
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        assertThat(root.get(OTHER + "/users/ann").status()).isEqualTo(200);
        assertThat(root.get("/v1/clusters/self/users/ann").status()).isEqualTo(404);
        assertThat(root.get(OTHER + "/users/ben").code()).isEqualTo("not_found");
        assertThat(other.root().get("/v1/audit").text()).contains("token:console-1 for root@m1");
        try (EventReader events = root.events(OTHER + "/watch?kinds=users")) {
            EventReader.Event put = events.next(e -> e.name().equals("users.put"));
            assertThat(put.data().path("name").asString()).isEqualTo("ann");
        }
    }

    @Test
    void aViewerIsAlsoAViewerInALinkedCluster() {
        link();
        root.post(OTHER + "/users", "{\"name\":\"ann\"}");
        TestApiClient viewer = viewer();
        assertThat(viewer.get(OTHER + "/users").status()).isEqualTo(200);
        assertThat(viewer.post(OTHER + "/users", "{\"name\":\"ben\"}").code()).isEqualTo("viewer");
        assertThat(root.get(OTHER + "/users/ann/link").status()).isEqualTo(200);
        assertThat(viewer.get(OTHER + "/users/ann/link").code()).isEqualTo("viewer");
        assertThat(viewer.post(ALL, other.link("x")).code()).isEqualTo("viewer");
        assertThat(viewer.delete(OTHER).code()).isEqualTo("viewer");
        assertThat(fixture.caller().get(OTHER + "/users").status()).isEqualTo(401);
    }

    @Test
    void anInvalidLinkIsRefusedAndLeavesNothing() {
        String good = other.link(other.token("admin"));
        List<String> wrong = List.of(
                good.replace(other.digest(), "ab".repeat(32)),
                good.replaceAll("\"token\":\"[^\"]+\"", "\"token\":\"x\""),
                good.replace("https://", "http://"),
                good.replace("https://127.0.0.1", "https://127.0.0.1/v1#"),
                "{}");
        for (String body : wrong) {
            assertThat(root.post(ALL, body).status()).as(body).isGreaterThanOrEqualTo(400);
        }
        assertThat(root.get(ALL).json().path("items")).hasSize(1);
        link();
        assertThat(root.post(ALL, good).code()).isEqualTo("already_linked");
        assertThat(root.get(OTHER + "/nodes").text()).doesNotContain("covey_");
        assertThat(root.get(ALL).text()).doesNotContain("covey_");
    }

    @Test
    void unlinkingLeavesTheClusterRunningAndArchivesIt() {
        link();
        JsonNode plan = root.delete(OTHER + "?unlink=true&plan=true").json();
        assertThat(plan.path("removes")).isEmpty();
        assertThat(plan.path("effects").toString()).contains("Its nodes, users and console keep running");
        assertThat(root.get(OTHER + "/nodes").status()).isEqualTo(200);

        assertThat(root.delete(OTHER + "?unlink=true").status()).isEqualTo(204);
        assertThat(root.get(OTHER).json().at("/status/state").asString()).isEqualTo("Archived");
        assertThat(root.get(OTHER + "/nodes").code()).isEqualTo("cluster_archived");
        assertThat(other.root().get("/v1/clusters/self").status()).isEqualTo(200);

        link();
        assertThat(root.get(OTHER + "/nodes").status()).isEqualTo(200);
        assertThat(root.delete(OTHER + "?forget=true").status()).isEqualTo(204);
        assertThat(root.get(OTHER).status()).isEqualTo(404);
        assertThat(root.delete(ALL + "/x/" + ApiFixture.CLUSTER).code()).isEqualTo("no_backup_place");
    }

    @Test
    void anUnreachableClusterIsShownWithItsLastKnownState() {
        link();
        other.close();
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            JsonNode card = root.get(OTHER).json();
            assertThat(card.at("/link/reached").asBoolean()).isFalse();
            assertThat(card.at("/status/why").asString()).startsWith("Unreachable since ");
            assertThat(card.at("/counts/masters").asInt()).isEqualTo(1);
        });
        assertThat(root.get(OTHER + "/nodes").status()).isEqualTo(503);
        assertThat(root.get("/v1/clusters/self/nodes").status()).isEqualTo(200);
    }

    @Test
    void aLinkLearnsANewMasterAndOutlivesTheOneItWasMadeWith() {
        link();
        String second = other.addMaster("m2");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                root.get(OTHER).json().at("/link/addresses").toString())
                        .contains(second));

        other.stopOldestMaster();

        assertThat(root.post(OTHER + "/users", "{\"name\":\"ann\"}").status()).isEqualTo(201);
    }

    @Test
    void onlyTheHashOfAValidTokenLocatesTheMasters() {
        String token = other.token("viewer");
        assertThat(other.locate(BearerTokens.hash(token))).isEqualTo(200);
        assertThat(List.of("0".repeat(64), "../x", "", token)).allMatch(hash -> other.locate(hash) == 401);

        other.root().delete("/v1/tokens/console-1");

        assertThat(other.locate(BearerTokens.hash(token))).isEqualTo(401);
    }

    @Test
    void provisioningAClusterRequiresAConfirmedHostKey() {
        String body = "{\"name\":\"oslo\",\"server\":{\"host\":\"203.0.113.9\",\"password\":\"p\"%s}}";
        assertThat(root.post(ALL, body.formatted("")).code()).isEqualTo("host_key_unconfirmed");
        String key = ",\"hostKey\":\"SHA256:" + "a".repeat(43) + "\"";
        TestApiClient.Answer started = root.post(ALL, body.formatted(key));
        assertThat(started.status()).as(started.text()).isEqualTo(202);
        assertThat(started.json().path("type").asString()).isEqualTo("cluster-connect");
        assertThat(started.text()).doesNotContain("password");
        assertThat(fixture.remembered).hasSize(1);
    }
}
