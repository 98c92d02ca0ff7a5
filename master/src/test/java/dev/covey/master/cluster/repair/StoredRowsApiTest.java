package dev.covey.master.cluster.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.guests.NetworkSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The API beside rows that are damaged, older than a check, or from a later release. */
final class StoredRowsApiTest {

    private static final String USERS = ApiEndpoint.SELF + "/users";
    private static final String ROWS = ApiEndpoint.SELF + "/unreadable-rows";
    private static final String ANNA = "r/user/anna";
    private static final String ANNAS_ROW = ROWS + "/r%2Fuser%2Fanna";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final ResourceSeeder seed = new ResourceSeeder(fixture.store)
            .route("europe")
            .user("anna", 101, "europe")
            .user("boris", 102);

    @AfterEach
    void stop() {
        fixture.close();
    }

    private String read(String row) {
        return new String(fixture.store.view().get(row).orElseThrow().value(), StandardCharsets.UTF_8);
    }

    private void write(String row, String content) {
        seed.commit(new TransactionBuilder(fixture.store.view()).put(row, Json.utf8(content)));
    }

    private TestApiClient.Answer replace(String content) {
        return root.put(ANNAS_ROW, Json.text(Map.of("content", content)));
    }

    static List<String> rowsOfAnna() {
        return List.of(ANNA, "s/user/anna", UsageCounter.row(101));
    }

    @ParameterizedTest
    @MethodSource("rowsOfAnna")
    void aListLeavesOutOnlyTheResourceThatNeedsTheRow(String key) {
        write(key, "damaged");

        for (String query : List.of("", "?sort=usedBytes", "?filter=enabled%3Dtrue")) {
            assertThat(root.get(USERS + query).json().findValuesAsString("name"))
                    .as(query)
                    .containsExactly("boris");
        }
        assertThat(root.get(USERS).json().path("incomplete").asBoolean()).isTrue();
        assertThat(root.get(USERS + ":csv").code()).isEqualTo("unreadable_row");
        assertThat(root.get(USERS + "/anna").code()).isEqualTo("unreadable_row");
        assertThat(root.get(ROWS).json().findValuesAsString("key")).containsExactly(key);
        assertThat(root.post(USERS, "{\"name\":\"carla\"}").status()).isEqualTo(201);
    }

    static List<Kind> kinds() {
        return KindCatalog.ALL;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void aDamagedRowOfAnyKindFailsNoList(Kind kind) {
        List<String> lists = Stream.concat(
                        KindCatalog.ALL.stream()
                                .flatMap(each ->
                                        Stream.of(ApiEndpoint.SELF, "/v1").map(base -> base + "/" + each.plural())),
                        Stream.of("/v1/status", "/metrics", ApiEndpoint.SELF, ApiEndpoint.SELF + "/topology"))
                .filter(path -> root.get(path).status() == 200)
                .toList();
        write(kind.specPrefix() + "bad", "{}");
        write(Key.nameRow(kind, "broken"), "bad");

        assertThat(lists).hasSizeGreaterThan(25).allMatch(path -> root.get(path).status() == 200);
        assertThat(root.get(ROWS).json().findValuesAsString("name")).containsExactly("broken");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "r/route/europe",
                "s/route/europe",
                "r/inbound/door",
                "s/inbound/door",
                "o/inbound/door",
                "r/node/w1",
                "s/node/w1",
                "o/node/w1",
                "r/user/boris"
            })
    void usersAreListedChangedAndServedBesideARowThatTheyReferTo(String row) {
        seed.node("w1", NodeRole.WORKER).inbound("door", "w1", "europe");
        root.post(USERS, "{\"name\":\"carla\"}");
        write(row, "damaged");

        assertThat(root.get(USERS).json().at("/items/0/routeNames/0").asString())
                .isEqualTo("europe");
        assertThat(root.patch(USERS + "/anna", "{\"enabled\":false}").status()).isEqualTo(200);
        String url = root.get(USERS + "/carla/link")
                .json()
                .required("subscriptionUrl")
                .asString();
        assertThat(fixture.caller().get(URI.create(url).getPath()).status()).isEqualTo(200);
    }

    @Test
    void whatAnUnreadableResourceMayUseCannotBeDeleted() {
        root.post(ApiEndpoint.SELF + "/plans", "{\"name\":\"basic\"}");
        write(ANNA, "damaged");

        assertThat(root.delete(ApiEndpoint.SELF + "/plans/basic").code()).isEqualTo("unreadable_row");
        assertThat(root.delete(USERS + "/boris").status()).isEqualTo(204);
    }

    @Test
    void onlyAnUnreadableRowIsReplacedAndOnlyByTheSameResource() {
        String original = read(ANNA);
        assertThat(replace(original).status()).isEqualTo(404);
        write(ANNA, "damaged");

        assertThat(root.get(ANNAS_ROW).json().path("content").asString()).isEqualTo("damaged");
        assertThat(replace("{}").status()).isEqualTo(400);
        assertThat(replace(read("r/user/boris")).text()).contains("meta.id must be anna");
        assertThat(replace(original.replace("enabled", "enabld")).text()).contains("unknown field 'enabld'");
        assertThat(replace(original.replace("101", "-1")).text()).contains("number must be");
        assertThat(replace(original.replace("\"number\":101", "\"number\":102")).text())
                .contains("spec.number is already used by 'boris'");
        assertThat(replace(original.replace("hash 101", "hash 102")).text())
                .contains("subscriptionHash is already used");
        assertThat(replace(original.replace("\"box\":\"", "\"box\":\"damaged")).text())
                .contains("destroys_data", "'credential' cannot be decrypted");
        assertThat(replace(original).status()).isEqualTo(204);
        assertThat(root.get(USERS + "/anna").status()).isEqualTo(200);
        assertThat(root.get(ROWS).json().path("items")).isEmpty();
    }

    @Test
    void aDeletionNeedsAConfirmationAndFreesTheName() {
        write(ANNA, "damaged");

        assertThat(root.delete(ANNAS_ROW).code()).isEqualTo("destroys_data");
        assertThat(root.delete(ANNAS_ROW + "?destroyData=true").status()).isEqualTo(204);
        assertThat(root.post(USERS, "{\"name\":\"anna\"}").status()).isEqualTo(201);
    }

    private TestApiClient.Answer giveUp(String row) {
        return root.delete(ROWS + "/" + row.replace("/", "%2F") + "?destroyData=true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r/network/back | range           | "10.200.0.0/30"
            r/network/back | range           | "banana"
            r/inbound/door | masquerade      | "banana:split"
            r/inbound/door | advertise       | ["banana:split"]
            r/inbound/door | allowedNetworks | ["banana"]
            r/inbound/door | hopMasquerades  | ["banana:split"]
            """)
    void aTextThatCannotBeParsedIsolatesItsRow(String row, String field, String value) {
        seed.node("w1", NodeRole.WORKER)
                .inbound("door", "w1", "europe")
                .create("back", new NetworkSpec("10.200.0.0/16"));
        JsonNode content = Json.readTree(Json.utf8(read(row)));
        ((ObjectNode) content.findParent(field)).set(field, Json.readTree(Json.utf8(value)));
        write(row, Json.text(content));

        assertThat(root.get(ROWS).text()).contains(row, field + " has a value").doesNotContain("banana");
        assertThat(root.get(ApiEndpoint.SELF + "/nodes/w1").status()).isEqualTo(200);
        assertThat(root.post(ApiEndpoint.SELF + "/networks", "{\"name\":\"front\"}")
                        .status())
                .isEqualTo(201);
        assertThat(giveUp(row).status()).isEqualTo(204);
    }

    @Test
    void anOperationIsDeletedWithItsStatusSoThatItDoesNotRunAgain() {
        seed.create("old", new OperationSpec("backup", "", "admin:anna", Map.of(), 1, false, Optional.empty()));
        write("s/operation/old", "damaged");

        assertThat(giveUp("s/operation/old").status()).isEqualTo(204);
        assertThat(fixture.store.view().get("r/operation/old")).isEmpty();
    }

    @Test
    void theControllersOfAResourceLearnThatItsStatusWasDeleted() {
        String original = read(ANNA);
        write("s/user/anna", "damaged");
        long damaged = fixture.store.view().revision();

        assertThat(giveUp("s/user/anna").status()).isEqualTo(204);
        assertThat(read(ANNA)).isEqualTo(original);
        assertThat(fixture.store.view().get(ANNA).orElseThrow().modRevision()).isGreaterThan(damaged);
    }

    @Test
    void aDamagedCounterIsReportedAndCanOnlyBeReplaced() {
        write("x/number/user", "damaged");

        assertThat(root.post(USERS, "{\"name\":\"carla\"}").code()).isEqualTo("unreadable_row");
        assertThat(giveUp("x/number/user").text()).contains("issued again");
        assertThat(root.put(ROWS + "/x%2Fnumber%2Fuser", Json.text(Map.of("content", "500\n")))
                        .status())
                .isEqualTo(204);
        assertThat(root.post(USERS, "{\"name\":\"carla\"}").status()).isEqualTo(201);
        assertThat(read("x/number/user")).isEqualTo("501");
    }

    @Test
    void anUpgradePlanNamesTheNodeThatItLeavesOut() {
        seed.node("w1", NodeRole.WORKER);
        write("r/node/w1", "damaged");

        assertThat(root.post(ApiEndpoint.SELF + "/upgrade:plan", "{\"back\":true,\"version\":\"0.1.0\"}")
                        .text())
                .contains("Node 'w1' is left out");
    }

    @Test
    void theStatusSaysThatItLeavesOutANode() {
        seed.node("w1", NodeRole.WORKER);
        assertThat(root.get("/v1/status").text()).doesNotContain("incomplete");
        write("r/node/w1", "damaged");

        assertThat(root.get("/v1/status").text()).contains("\"incomplete\":true");
    }

    @Test
    void aResourceKeepsAValueThatNoOtherCanGet() {
        String note = "\"note\":\"%s\"".formatted("n".repeat(5000));
        write(ANNA, read(ANNA).replace("\"note\":\"\"", note));

        assertThat(root.patch(USERS + "/anna", "{\"enabled\":false}").text()).contains(note, "\"enabled\":false");
        assertThat(root.patch(USERS + "/boris", "{" + note + "}").code()).isEqualTo("invalid");
        assertThat(root.post(USERS, "{\"name\":\"carla\"," + note + "}").code()).isEqualTo("invalid");
        assertThat(root.patch(USERS + "/anna", "{\"note\":\"short\"}").status()).isEqualTo(200);
    }

    @Test
    void aCommitKeepsTheUnknownFieldsOfAPrivateRow() {
        write(UsageCounter.row(101), "{\"later\":7}");
        RowMutation.Put put = new RowMutation.Put(UsageCounter.row(101), new UsageCounter(1, 2, 3));

        seed.commit(new TransactionBuilder(fixture.store.view()).put(put));

        assertThat(read(put.key())).contains("\"later\":7", "\"weighted\":3");
        assertThat(put.changes(fixture.store.view())).isFalse();
    }
}
