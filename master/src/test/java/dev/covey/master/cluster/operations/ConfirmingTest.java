package dev.covey.master.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.ResourceSeeder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class ConfirmingTest {
    private static final String SELF = "/v1/clusters/self";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeEach
    void worker() {
        new ResourceSeeder(fixture.store)
                .node("w1", NodeRole.WORKER)
                .status(
                        CoreKinds.NODE,
                        "w1",
                        new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "0.1.0", List.of()));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private JsonNode swap() {
        TestApiClient.Answer begun = root.post(SELF + "/nodes/w1:makeMaster", "{}");
        assertThat(begun.status()).as(begun.text()).isEqualTo(202);
        return begun.json();
    }

    private static String of(JsonNode operation, String verb) {
        return SELF + "/operations/" + operation.path("id").asString() + verb;
    }

    private String code(JsonNode operation) {
        return root.get(of(operation, "/code")).json().path("code").asString();
    }

    private TestApiClient.Answer confirm(JsonNode operation, String code) {
        return root.post(of(operation, ":confirm"), "{\"code\":\"%s\"}".formatted(code));
    }

    @Test
    void aSwapStartsOnlyWithItsConfirmationCode() {
        JsonNode operation = swap();
        String code = code(operation);
        assertThat(code).matches("[0-9]{8}");
        assertThat(operation.toString()).doesNotContain(code);
        assertThat(root.get("/v1/audit").text()).doesNotContain(code);

        TestApiClient.Answer wrong = confirm(operation, code + "0");
        assertThat(wrong.status()).isEqualTo(403);
        assertThat(wrong.json().path("detail").asString()).contains("4 more times");
        JsonNode given = confirm(operation, code).json();
        assertThat(given.at("/confirmation/given").asBoolean()).isTrue();
        assertThat(confirm(operation, code).code()).as("used once").isEqualTo("no_code_awaited");
        assertThat(root.get(of(operation, "/code")).code()).isEqualTo("no_code_awaited");
    }

    @Test
    void fiveWrongCodesInvalidateTheCode() {
        JsonNode guessed = swap();
        String code = code(guessed);
        for (int i = 0; i < 5; i++) {
            assertThat(confirm(guessed, "x" + i).code()).isEqualTo("wrong_code");
        }
        assertThat(confirm(guessed, code).code()).isEqualTo("no_code_awaited");
        assertThat(root.post(of(guessed, ":cancel"), "{}").status()).isEqualTo(200);
        assertThat(root.post(of(guessed, ":retry"), "{}").status()).isEqualTo(409);
    }

    @Test
    void anExpiredCodeIsRefused() {
        JsonNode operation = swap();
        String code = code(operation);
        fixture.time.step(Duration.ofMinutes(10));
        assertThat(confirm(operation, code).code()).isEqualTo("no_code_awaited");
    }

    @Test
    void onlyRootOnTheMachineReadsTheCode() {
        JsonNode operation = swap();
        String token = root.post("/v1/tokens", "{\"name\":\"ci\",\"role\":\"admin\"}")
                .json()
                .path("token")
                .asString();
        TestApiClient admin = fixture.caller().with("Authorization", "Bearer " + token);
        assertThat(admin.get(of(operation, "")).status()).isEqualTo(200);
        assertThat(admin.get(of(operation, "/code")).code()).isEqualTo("root_only");
    }

    @Test
    void theTopologyIsLockedAndTheLockNamesTheOperation() {
        JsonNode operation = swap();
        for (String verb : List.of(":makeMaster", ":drain")) {
            TestApiClient.Answer locked = root.post(SELF + "/nodes/w1" + verb, "{}");
            assertThat(locked.status()).isEqualTo(423);
            assertThat(locked.text()).contains(operation.path("name").asString());
        }
        assertThat(root.delete(SELF + "/masters/m1?force=true").status()).isIn(409, 423);
        assertThat(root.post(SELF + "/users", "{\"name\":\"ann\"}").status()).isEqualTo(201);
    }

    @Test
    void onlyAReadyWorkerCanTakeOver() {
        assertThat(root.post(SELF + "/nodes/nobody:makeMaster", "{}").status()).isEqualTo(404);
        new ResourceSeeder(fixture.store).node("w2", NodeRole.WORKER).node("v1", NodeRole.WITNESS);
        assertThat(root.post(SELF + "/nodes/w2:makeMaster", "{}").code()).isEqualTo("node_not_ready");
        assertThat(root.post(SELF + "/nodes/v1:makeMaster", "{}").code()).isEqualTo("not_a_worker");
    }
}
