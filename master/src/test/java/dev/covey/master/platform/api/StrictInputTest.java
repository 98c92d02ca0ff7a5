package dev.covey.master.platform.api;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StrictInputTest {

    private static final String USERS = SELF + "/users";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aMistypedPlanDeletesNothing() {
        root.post(USERS, "{\"name\":\"anna\"}");
        TestApiClient.Answer refused = root.delete(USERS + "/anna?plna=true");
        assertThat(refused.code()).isEqualTo("unknown_parameter");
        assertThat(detail(refused)).isEqualTo("There is no parameter 'plna'. Did you mean 'plan'?");
        assertThat(detail(root.delete(USERS + "/anna?dryRun=All"))).contains("Use one of: destroyData, plan.");
        assertThat(root.get(USERS + "/anna").status()).isEqualTo(200);
    }

    @Test
    void anUnknownFieldIsRefusedWithTheNearestName() {
        assertThat(detail(root.post(USERS, "{\"name\":\"anna\",\"dataLimit\":5}")))
                .isEqualTo("There is no field 'dataLimit'. Did you mean 'dataLimitBytes'?");
        assertThat(detail(root.post(SELF + "/nodes", "{\"server\":{\"host\":\"a\",\"Port\":2}}")))
                .contains("Did you mean 'server.port'?");
        assertThat(detail(root.post("/v1/clusters", "{\"name\":\"web\",\"image\":\"a\",\"minsize\":2}")))
                .contains("Did you mean 'minSize'?");
    }

    @Test
    void aConditionThatWouldBeIgnoredIsRefused() {
        String token = "{\"name\":\"ci\"}";
        assertThat(root.with("If-Match", "\"1\"").post("/v1/tokens", token).code())
                .isEqualTo("if_match_not_supported");
        assertThat(root.post("/v1/tokens", token).status()).isEqualTo(201);
    }

    @Test
    void probesAndAppsMayAddParameters() {
        assertThat(root.get("/healthz?cache=1").status()).isEqualTo(200);
        assertThat(root.get("/sub/unknown?flag=clash").status()).isEqualTo(404);
    }

    private static String detail(TestApiClient.Answer answer) {
        return answer.json().path("detail").asString();
    }
}
