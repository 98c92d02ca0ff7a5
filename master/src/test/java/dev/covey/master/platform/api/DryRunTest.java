package dev.covey.master.platform.api;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.MasterApi;
import dev.covey.master.wiring.TestApiClient;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class DryRunTest {

    private static final String ANNA = SELF + "/users/anna";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeEach
    void createUser() {
        root.post(SELF + "/users", "{\"name\":\"anna\"}");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void noWriteChangesTheRevision() {
        root.post(SELF + "/routes", "{\"name\":\"anna\"}");
        root.post(SELF + "/flavors", "{\"name\":\"anna\",\"memoryBytes\":67108864}");
        root.post("/v1/tokens", "{\"name\":\"anna\"}");
        root.patch(SELF + "/nodes/m1", "{\"name\":\"anna\"}");
        List<ApiEndpoint> writes = MasterApi.endpoints(fixture.dependencies()).stream()
                .filter(each -> !each.route().method().safe())
                .toList();
        assertThat(writes).filteredOn(ApiEndpoint::offersPlan).hasSizeGreaterThan(80);
        for (ApiEndpoint write : writes) {
            String path =
                    write.route().template().replace("{id}", ApiFixture.CLUSTER).replaceAll("\\{\\w+}", "anna");
            for (String body : List.of("{}", "{\"name\":\"other\"}")) {
                TestApiClient.Answer answer = rehearse(write.route().method().name(), path, body);
                assertThat(answer.status()).as("%s: %s", path, answer.text()).isLessThan(500);
                if (!write.offersPlan() && !write.route().template().contains("{id}")) {
                    assertThat(answer.code()).as(path).isEqualTo("plan_not_supported");
                }
            }
        }
    }

    @Test
    void aPlanNamesWhatIsCreatedAndRemoved() {
        assertThat(plan("POST", SELF + "/users", "{\"name\":\"bob\"}")
                        .at("/creates/0/name")
                        .asString())
                .isEqualTo("bob");
        JsonNode removed = plan("DELETE", ANNA, "").at("/removes/0");
        assertThat(removed.path("kind").asString()).isEqualTo("user");
        assertThat(removed.path("name").asString()).isEqualTo("anna");
        assertThat(root.get(ANNA).status()).isEqualTo(200);
    }

    @Test
    void aPlanShowsOnlyTheFieldsThatChange() {
        assertThat(plan("PATCH", ANNA, "{\"note\":\"paid\",\"enabled\":true}")
                        .at("/updates/0/fields")
                        .toString())
                .isEqualTo("[{\"field\":\"note\",\"from\":\"\\\"\\\"\",\"to\":\"\\\"paid\\\"\"}]");
        assertThat(root.get(ANNA).json().path("note").asString()).isEmpty();
    }

    @Test
    void aDryRunIsRefusedLikeTheRealWrite() {
        assertThat(rehearse("POST", SELF + "/users", "{\"name\":\"anna\"}").code())
                .isEqualTo("already_exists");
        assertThat(rehearse("PATCH", ANNA, "{\"routes\":[\"nowhere\"]}").code())
                .isEqualTo(root.patch(ANNA, "{\"routes\":[\"nowhere\"]}").code())
                .isNotEmpty();
        assertThat(root.with("If-Match", "\"1\"").delete(ANNA + "?plan=true").status())
                .isEqualTo(412);
    }

    @Test
    void aDryRunDoesNotUseUpItsRequestId() {
        TestApiClient once = root.with("Request-Id", "once");
        once.delete(ANNA + "?plan=true");
        assertThat(once.delete(ANNA).status()).isEqualTo(204);
        assertThat(root.get(ANNA).status()).isEqualTo(404);
    }

    @Test
    void aDryRunNeitherKeepsNorShowsSecrets() {
        String server = """
                {"server":{"host":"192.0.2.1","password":"hunter2","hostKey":"SHA256:%s"}}""".formatted("a".repeat(43));
        String download = """
                {"name":"web","url":"https://example.org/web?key=hunter2","checksum":"sha256:%s"}""".formatted("a".repeat(64));
        assertThat(plan("POST", SELF + "/nodes", server).toString()).doesNotContain("hunter2");
        rehearse("POST", SELF + "/images:download", download);
        assertThat(plan("POST", SELF + "/secrets", "{\"name\":\"db\",\"value\":\"hunter2\"}")
                        .toString())
                .doesNotContain("hunter2");
        assertThat(fixture.remembered).isEmpty();
        assertThat(fixture.passwords).isEmpty();
        assertThat(plan("POST", "/v1/tokens", "{\"name\":\"ci\"}").has("token")).isFalse();
    }

    @Test
    void anActionWithoutACommandIsOnlyDescribed() {
        for (String action : List.of("/mail:test", "/time:set")) {
            assertThat(plan("POST", SELF + action, "{}").path("effects"))
                    .as(action)
                    .hasSize(1);
        }
    }

    private JsonNode plan(String method, String path, String body) {
        TestApiClient.Answer answer = rehearse(method, path, body);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.json();
    }

    private TestApiClient.Answer rehearse(String method, String path, String body) {
        long revision = fixture.store.view().revision();
        TestApiClient.Answer answer = root.send(method, path + "?plan=true", Optional.of(body));
        assertThat(fixture.store.view().revision()).as("%s %s", method, path).isEqualTo(revision);
        return answer;
    }
}
