package dev.covey.master.vpn.shops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.runtime.resource.ResourceSeeder;
import tools.jackson.databind.JsonNode;

/** A cluster with two routes, and a shop's token. */
final class ShopFixture implements AutoCloseable {
    final ApiFixture api = new ApiFixture();
    final TestApiClient root = api.start().root();
    final String token;

    ShopFixture(String panel) {
        ok(root.send("PATCH /v1/clusters/self {'shopApi': '%s'}".formatted(panel)));
        ok(root.send("POST routes {'name': 'north'}"));
        ok(root.send("POST routes {'name': 'south'}"));
        token = token("'name': 'bot', 'role': 'support', 'kinds': ['users']");
    }

    static JsonNode ok(TestApiClient.Answer answer) {
        assertThat(answer.status()).as(answer.text()).isBetween(200, 299);
        return answer.json();
    }

    String token(String fields) {
        return ok(root.send("POST /v1/tokens {%s}".formatted(fields)))
                .path("token")
                .asString();
    }

    TestApiClient with(String secret) {
        return api.caller().with("Authorization", "Bearer " + secret);
    }

    TestApiClient reseller() {
        new ResourceSeeder(api.store).create("rita", new AdminSpec(AccessRole.RESELLER, "", false));
        return with(token("'name': 'ritas', 'role': 'reseller', 'owner': 'rita'"));
    }

    TestApiClient.Answer tries(String request) {
        return with(token).send(request);
    }

    JsonNode send(String request) {
        return ok(tries(request));
    }

    /** Returns a user as Covey's own API has them. */
    JsonNode stored(String name) {
        return ok(root.send("GET users/" + name));
    }

    @Override
    public void close() {
        api.close();
    }
}
