package dev.covey.master.vpn.shops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

@Timeout(60)
final class MarzbanApiTest {
    @AutoClose
    private final ShopFixture shop = new ShopFixture("marzban");

    private TestApiClient.Answer logIn(String password) {
        return shop.api
                .caller()
                .with("Content-Type", "application/x-www-form-urlencoded")
                .post("/api/admin/token", "grant_type=password&username=any&password=" + password);
    }

    @Test
    void aTokenIsThePassword() {
        assertThat(logIn(shop.token).json().path("access_token").asString()).isEqualTo(shop.token);
        assertThat(logIn("wrong").status()).isEqualTo(401);
        assertThat(shop.api.caller().get("/api/users").status()).isEqualTo(401);
    }

    @Test
    void aTrialIsPaidRenewedAndDeleted() {
        JsonNode trial = shop.send(
                "POST /api/user {'username': 'anna', 'status': 'on_hold', 'expire': 0, 'on_hold_expire_duration': 3600,"
                        + " 'data_limit': '1000', 'proxies': {'vless': []}, 'inbounds': {'vless': ['south']}}");
        assertThat(trial.path("status").asString()).isEqualTo("on_hold");
        assertThat(trial.path("subscription_url").asString()).contains("/sub/");
        assertThat(shop.stored("anna").path("routeNames")).hasToString("[\"south\"]");

        JsonNode paid = shop.send(
                "PUT /api/user/anna {'expire': 1900000000, 'data_limit': 5.0e9, 'inbounds': null, 'data_limit_reset_strategy': 'month'}");
        assertThat(paid.path("status").asString()).isEqualTo("active");
        assertThat(shop.stored("anna").path("expiresAt").asString()).isEqualTo("2030-03-17T17:46:40Z");
        assertThat(shop.stored("anna").path("dataLimitBytes").asLong()).isEqualTo(5_000_000_000L);
        assertThat(shop.stored("anna").path("reset").asString()).isEqualTo("30d");

        assertThat(shop.send("PUT /api/user/anna {'expire': 5}").path("status").asString())
                .isEqualTo("expired");
        assertThat(shop.send("GET /api/users?status=expired").path("total").asInt())
                .isOne();
        assertThat(shop.send("GET /api/system").path("users_expired").asInt()).isOne();
        assertThat(shop.send("POST /api/user/anna/revoke_sub").path("subscription_url"))
                .isNotEqualTo(trial.path("subscription_url"));
        shop.send("POST /api/user/anna/reset");
        shop.send("DELETE /api/user/anna");
        assertThat(shop.tries("GET /api/user/anna").text()).isEqualTo("{\"detail\":\"User not found\"}");
        assertThat(shop.root.send("GET /v1/audit").text())
                .contains("user.create", "user.revoke", "user.delete", "token:bot");
    }

    @Test
    void sendingAnAnswerBackChangesNothing() {
        ShopFixture.ok(shop.root.send(
                "POST users {'name': 'anna', 'dataLimitBytes': 100, 'reset': 'monthly:15', 'holdSeconds': 60}"));
        JsonNode before = ShopFixture.ok(shop.root.send("POST users/anna:add-data {'bytes': 20, 'once': true}"));
        JsonNode answer = shop.send("GET /api/user/anna");

        ShopFixture.ok(shop.with(shop.token).put("/api/user/anna", answer.toString()));

        assertThat(shop.stored("anna")).isEqualTo(before);
    }

    @Test
    void aTopUpIsNeitherLostNorSoldAgain() {
        shop.send("POST /api/user {'username': 'anna', 'data_limit': 100}");
        ShopFixture.ok(shop.root.send("POST users/anna:add-data {'bytes': 50, 'once': true}"));

        long received = shop.send("PUT /api/user/anna {'data_limit': 100}")
                .path("data_limit")
                .asLong();
        shop.send("PUT /api/user/anna {'data_limit': %d}".formatted(received + 10));

        assertThat(shop.stored("anna").path("dataLimitBytes").asLong()).isEqualTo(110);
        assertThat(shop.stored("anna").path("topUpBytes").asLong()).isEqualTo(50);
    }

    @Test
    void whatCannotBeDoneIsRefusedAndIsNoMissingUser() {
        shop.send("POST /api/user {'username': 'anna'}");
        assertThat(shop.tries("POST /api/user {'username': 'anna'}").status()).isEqualTo(409);
        for (String change : List.of(
                "'inbounds': {'vless': ['west']}",
                "'next_plan': {'expire': 1}",
                "'group_ids': [1]",
                "'data_limit': -1",
                "'data_limit': true",
                "'expire': 1900000000000",
                "'status': 'on_hold'",
                "'data_limit_reset_strategy': 'hour'",
                "'note': {}")) {
            assertThat(shop.tries("PUT /api/user/anna {%s}".formatted(change)).status())
                    .as(change)
                    .isEqualTo(400);
        }
        assertThat(shop.tries("GET /api/users?admin=rita").status()).isEqualTo(400);
    }

    @Test
    void rolesScopesAndOwnersApply() {
        shop.send("POST /api/user {'username': 'anna'}");
        TestApiClient rita = shop.reseller();
        ShopFixture.ok(rita.send("POST /api/user {'username': 'ben'}"));

        assertThat(shop.stored("ben").path("ownerName").asString()).isEqualTo("rita");
        assertThat(rita.get("/api/users").json().findValuesAsString("username")).containsExactly("ben");
        for (String call : List.of(
                "GET /api/user/anna",
                "PUT /api/user/anna {}",
                "DELETE /api/user/anna",
                "POST /api/user/anna/reset",
                "POST /api/user/anna/revoke_sub")) {
            assertThat(rita.send(call).status()).as(call).isEqualTo(404);
        }
        assertThat(shop.with(shop.token("'name': 'v', 'role': 'viewer'"))
                        .get("/api/user/anna")
                        .status())
                .isEqualTo(403);
        assertThat(shop.with(shop.token("'name': 'r', 'role': 'support', 'verbs': ['read', 'update']"))
                        .send("POST /api/user {'username': 'cem'}")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void anUnservedCallOfAKnownShopShowsInOneEvent() {
        assertThat(shop.api.caller().get("/api/hosts").status()).isEqualTo(401);
        for (String call : List.of("GET /api/node/7", "GET /api/node/8")) {
            assertThat(shop.tries(call).status()).isEqualTo(501);
        }
        assertThat(new Resources(shop.api.store.view()).list(CoreKinds.EVENT))
                .extracting(event -> event.spec().text())
                .containsExactly("A shop has asked for GET /api/node/*, which Covey does not serve.");
    }

    @Test
    void whileItIsOffTheAnswerSaysSo() {
        ShopFixture.ok(shop.root.send("PATCH /v1/clusters/self {'shopApi': 'none'}"));
        assertThat(shop.tries("GET /api/users").code()).isEqualTo("shop_api_off");
    }
}
