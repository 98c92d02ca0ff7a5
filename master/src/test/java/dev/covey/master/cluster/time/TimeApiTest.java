package dev.covey.master.cluster.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class TimeApiTest {
    private static final String SELF = "/v1/clusters/self";
    private static final Duration YEAR = Duration.ofDays(365);

    private final ApiFixture fixture = new ApiFixture();
    private final Instant right = fixture.time.instant();
    private TestApiClient nobody = new TestApiClient("");

    @BeforeEach
    void start() {
        fixture.usesClusterTime = true;
        fixture.clusterTime.begin(fixture.store.view(), false);
        nobody = fixture.start();
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private JsonNode post(String path, String json) {
        var answer = nobody.root().post(path, json);
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return answer.json();
    }

    private Resources stored() {
        return new Resources(fixture.store.view());
    }

    @Test
    void settingTheTimeBackUndoesExpiriesAndLeavesNoDateInTheFuture() {
        Instant expiry = right.plus(Duration.ofDays(30));
        post(SELF + "/users", "{\"name\":\"ann\",\"expiresAt\":\"%s\"}".formatted(expiry));
        String token = post("/v1/tokens", "{\"name\":\"ci\",\"role\":\"admin\",\"expiresAt\":\"%s\"}".formatted(expiry))
                .path("token")
                .asString();
        TestApiClient ci = nobody.with("Authorization", "Bearer " + token);

        fixture.time.step(YEAR);
        JsonNode held = ci.get(SELF + "/time").json();
        assertThat(held.path("held").asString()).contains("365 d");
        assertThat(held.path("usersToExpire").asInt()).isEqualTo(1);
        assertThat(ci.post(SELF + "/time:set", "{\"time\":\"%s\"}".formatted(right))
                        .code())
                .isEqualTo("clock_differs");
        post(SELF + "/time:set", "{}");
        assertThat(ci.get(SELF + "/time").status()).isEqualTo(401);

        post("/v1/session", "{\"name\":\"anna\",\"password\":\"%s\"}".formatted(ApiFixture.PASSWORD));
        Duration sessionLeft = Duration.between(
                right.plus(YEAR),
                stored().list(CoreKinds.SESSION).getFirst().spec().expiresAt());
        String note = right.plus(YEAR).toString();
        for (int i = 0; i < 120; i++) {
            post(SELF + "/users", "{\"name\":\"u%d\",\"note\":\"%s\"}".formatted(i, note));
        }
        String newest = stored().list(CoreKinds.EVENT).getLast().key().specRow();
        new ResourceSeeder(fixture.store)
                .commit(new TransactionBuilder(fixture.store.view())
                        .put(
                                "e/alarms",
                                Json.bytes(
                                        Json.object().put("delivered", newest).put("notBefore", note))));
        int audited = stored().list(CoreKinds.AUDIT).size();

        fixture.time.step(YEAR.negated());
        fixture.time.advance(Duration.ofMinutes(1));
        Instant now = fixture.time.instant();
        assertThat(nobody.root()
                        .get(SELF + "/time")
                        .json()
                        .path("usersToRestore")
                        .asInt())
                .isEqualTo(1);
        assertThat(post(SELF + "/time:set", "{}").path("held").isString()).isFalse();

        assertThat(ci.get(SELF + "/time").status()).isEqualTo(200);
        assertThat(ClusterTime.read(fixture.store.view())).contains(now);
        assertThat(stored().find(VpnKinds.USER, "ann").spec().settings().expiresAt())
                .contains(expiry);
        assertThat(stored().find(VpnKinds.USER, "u7").spec().settings().note()).isEqualTo(note);
        assertThat(stored().list(CoreKinds.SESSION).getFirst().spec().expiresAt())
                .isEqualTo(right.plus(sessionLeft));
        assertThat(stored().list(CoreKinds.AUDIT)).hasSize(audited + 1);
        assertThat(stored().list(CoreKinds.AUDIT).getLast().spec().action()).isEqualTo("cluster.set-time");
        for (var type : List.of(CoreKinds.AUDIT, CoreKinds.EVENT, VpnKinds.USER)) {
            assertThat(stored().list(type))
                    .allMatch(each -> !each.meta().createdAt().isAfter(now));
        }
        JsonNode cursor =
                Json.readTree(fixture.store.view().get("e/alarms").orElseThrow().value());
        assertThat(stored().list(CoreKinds.EVENT).stream()
                        .map(event -> event.key().specRow()))
                .as("the cursor still names the old event, and the new one follows it")
                .containsExactly(
                        cursor.path("delivered").asString(),
                        stored().list(CoreKinds.EVENT).getLast().key().specRow());
        assertThat(Instant.parse(cursor.path("notBefore").asString())).isBefore(now);
    }
}
