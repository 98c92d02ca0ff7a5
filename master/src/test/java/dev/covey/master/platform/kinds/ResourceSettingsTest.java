package dev.covey.master.platform.kinds;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class ResourceSettingsTest {

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void nullRestoresTheDefaultAndOtherFieldsStay() {
        root.post(SELF + "/users", "{\"name\":\"anna\",\"note\":\"paid\",\"dataLimitBytes\":5}");
        JsonNode user =
                root.patch(SELF + "/users/anna", "{\"dataLimitBytes\":null}").json();
        assertThat(user.path("dataLimitBytes").asLong()).isZero();
        assertThat(user.path("note").asString()).isEqualTo("paid");
    }

    @Test
    void aFixedFieldCannotChangeButTheNameCan() {
        root.post(SELF + "/flavors", "{\"name\":\"small\",\"memoryBytes\":67108864}");
        assertThat(root.patch(SELF + "/flavors/small", "{\"cpuMillis\":2000}").code())
                .isEqualTo("field_fixed");
        assertThat(root.patch(SELF + "/flavors/small", "{\"cpuMillis\":1000,\"name\":\"tiny\"}")
                        .status())
                .isEqualTo(200);
        assertThat(root.get(SELF + "/flavors/tiny").status()).isEqualTo(200);
    }

    @Test
    void aUserWhoseRouteWasDeletedCanStillBeUpdated() {
        String route = root.post(SELF + "/routes", "{\"name\":\"eu\"}")
                .json()
                .path("id")
                .asString();
        root.post(SELF + "/users", "{\"name\":\"anna\",\"routes\":[\"eu\",\"%s\"]}".formatted(route));
        root.delete(SELF + "/routes/eu");
        assertThat(root.patch(SELF + "/users/anna", "{\"note\":\"paid\"}")
                        .json()
                        .path("routes")
                        .toString())
                .isEqualTo("[\"%s\"]".formatted(route));
    }

    @Test
    void aDeletedRouteIsDroppedFromAUserOnlyIfAnotherRemains() {
        String gone = root.post(SELF + "/routes", "{\"name\":\"eu\"}")
                .json()
                .path("id")
                .asString();
        root.post(SELF + "/routes", "{\"name\":\"asia\"}");
        root.post(SELF + "/users", "{\"name\":\"anna\",\"routes\":[\"eu\"]}");
        root.delete(SELF + "/routes/eu");

        assertThat(root.patch(SELF + "/users/anna", "{\"routes\":[\"%s\"]}".formatted(gone))
                        .json()
                        .path("routeNames"))
                .hasToString("[\"(deleted)\"]");
        assertThat(root.patch(SELF + "/users/anna", "{\"routes\":[\"%s\",\"asia\"]}".formatted(gone))
                        .json()
                        .path("routeNames"))
                .hasToString("[\"asia\"]");
    }

    @Test
    void nullRemovesAllLabels() {
        root.post(SELF + "/users", "{\"name\":\"anna\",\"labels\":{\"plan\":\"trial\"}}");
        assertThat(root.patch(SELF + "/users/anna", "{\"labels\":null}").json().path("labels"))
                .isEmpty();
    }

    @Test
    void actionsAndDeletionPlansHonourIfMatch() {
        root.post(SELF + "/users", "{\"name\":\"anna\"}");
        root.post(SELF + "/routes", "{\"name\":\"eu\"}");
        TestApiClient outdated = root.with("If-Match", "\"1\"");
        assertThat(outdated.post(SELF + "/users/anna:revoke", "").status()).isEqualTo(412);
        assertThat(outdated.delete(SELF + "/routes/eu?plan=true").status()).isEqualTo(412);
    }
}
