package dev.covey.master.platform.trash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The trash's own rules, shown with VPN users and volumes. */
final class TrashApiTest {
    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();
    private final ResourceSeeder seed = new ResourceSeeder(fixture.store);

    @AfterEach
    void stop() {
        fixture.close();
    }

    private static JsonNode ok(TestApiClient client, String request) {
        TestApiClient.Answer answer = client.send(request);
        assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
        return answer.status() == 204 ? Json.object() : answer.json();
    }

    private TestApiClient as(String name, AccessRole role) {
        seed.create(name, new AdminSpec(role, "", false));
        var made = root.post("/v1/tokens", Json.text(Map.of("name", name, "owner", name, "role", EnumNames.of(role))));
        return nobody.with(
                "Authorization", "Bearer " + made.json().path("token").asString());
    }

    private List<String> trash(TestApiClient client) {
        return ok(client, "GET trash")
                .path("items")
                .valueStream()
                .map(entry ->
                        entry.path("kind").asString() + "/" + entry.path("name").asString())
                .toList();
    }

    private int fetch(String url) {
        return nobody.get(URI.create(url).getPath()).status();
    }

    @Test
    void aUserHasNoAccessThereAndReturnsWithTheSameUrlAndUsage() {
        long number = ok(root, "POST users {'name': 'ada'}").path("number").asLong();
        seed.commit(new TransactionBuilder(fixture.store.view()).put(new UsageCounter(1, 2, 3000).put(number)));
        String url = ok(root, "GET users/ada/link").path("subscriptionUrl").asString();

        ok(root, "DELETE users/ada");
        assertThat(fetch(url)).isEqualTo(404);
        assertThat(trash(root)).containsExactly("user/ada");
        ok(root, "POST trash/ada:restore {}");

        assertThat(fetch(url)).isEqualTo(200);
        assertThat(ok(root, "GET users/ada").path("usedBytes").asLong()).isEqualTo(3000);
        assertThat(fixture.store.view().list(TrashRows.PREFIX)).isEmpty();
    }

    @Test
    void aNameIsFreeAtOnceAndTheOldOwnerReturnsUnderAnother() {
        String first = ok(root, "POST volumes {'name': 'data', 'bytes': 400000000}")
                .path("id")
                .asString();
        ok(root, "DELETE volumes/data");
        assertThat(root.send("GET volumes/" + first).status()).isEqualTo(404);
        assertThat(ok(root, "GET volumes").path("items")).isEmpty();
        ok(root, "POST volumes {'name': 'data', 'bytes': 400000000}");

        assertThat(root.send("POST trash/data:restore {}").text()).contains("name_taken");

        assertThat(ok(root, "POST trash/volume%2F" + first + ":restore {'name': 'old'}")
                        .path("id")
                        .asString())
                .isEqualTo(first);
        assertThat(trash(root)).isEmpty();
    }

    @Test
    void aNameOfTwoSortsMustBeQualified() {
        List.of(
                        "POST users {'name': 'x'}",
                        "POST volumes {'name': 'x', 'bytes': 400000000}",
                        "DELETE users/x",
                        "DELETE volumes/x")
                .forEach(request -> ok(root, request));

        assertThat(root.send("POST trash/x:restore {}").text()).contains("user/x, volume/x");

        ok(root, "POST trash/volume%2Fx:restore {}");
        assertThat(trash(root)).containsExactly("user/x");
    }

    @Test
    void emptyingNeedsTheRoleAdminAndItsOwnConfirmation() {
        long number = ok(root, "POST users {'name': 'ada'}").path("number").asLong();
        seed.commit(new TransactionBuilder(fixture.store.view()).put(new UsageCounter(1, 2, 3).put(number)));
        ok(root, "DELETE users/ada");

        assertThat(as("otto", AccessRole.OPERATOR)
                        .send("POST trash:empty {'forever': true}")
                        .status())
                .isEqualTo(403);
        assertThat(root.send("POST trash:empty?destroyData=true {}").text()).contains("forever");
        assertThat(ok(root, "POST trash:empty?plan=true {'forever': true}")
                        .path("entries")
                        .asInt())
                .isOne();
        assertThat(trash(root)).hasSize(1);

        ok(root, "POST trash:empty {'forever': true}");
        assertThat(trash(root)).isEmpty();
        assertThat(fixture.store.view().list(TrashRows.PREFIX)).isEmpty();
        assertThat(fixture.store.view().list(UsageCounter.PREFIX)).isEmpty();
    }

    @Test
    void oneRequestEmptiesMoreThanATransactionHolds() {
        for (int i = 0; i < 200; i++) {
            ok(root, "POST users {'name': 'u%d'}".formatted(i));
            ok(root, "DELETE users/u" + i);
        }

        assertThat(ok(root, "POST trash:empty {'forever': true}")
                        .path("entries")
                        .asInt())
                .isEqualTo(200);

        assertThat(trash(root)).isEmpty();
    }

    @Test
    void aRoleRestoresOnlyWhatItCouldCreate() {
        TestApiClient rita = as("rita", AccessRole.RESELLER);
        ok(rita, "POST users {'name': 'hers'}");
        List.of(
                        "POST users {'name': 'other'}",
                        "POST volumes {'name': 'data', 'bytes': 400000000}",
                        "DELETE users/hers",
                        "DELETE users/other",
                        "DELETE volumes/data")
                .forEach(request -> ok(root, request));

        assertThat(trash(rita)).containsExactly("user/hers");
        assertThat(rita.send("POST trash/other:restore {}").status()).isEqualTo(404);
        assertThat(as("sue", AccessRole.SUPPORT)
                        .send("POST trash/data:restore {}")
                        .status())
                .isEqualTo(403);
        assertThat(as("vic", AccessRole.VIEWER)
                        .send("POST trash/other:restore {}")
                        .status())
                .isEqualTo(403);
        TestApiClient otto = as("otto", AccessRole.OPERATOR);
        assertThat(otto.send("POST trash/other:restore {}").status()).isEqualTo(403);
        ok(otto, "POST trash/data:restore {}");
        ok(rita, "POST trash/hers:restore {}");
        assertThat(ok(rita, "GET users").path("items")).hasSize(1);
    }

    @Test
    void aUserOutlivesTheirPlanAndKeepsItsLimit() {
        ok(root, "POST plans {'name': 'small', 'dataLimitBytes': 5000000}");
        ok(root, "POST users {'name': 'ada', 'plan': 'small'}");
        ok(root, "DELETE users/ada");
        ok(root, "DELETE plans/small");

        assertThat(ok(root, "POST trash/ada:restore {}").path("notes").toString())
                .contains("plan was deleted");

        assertThat(ok(root, "GET users/ada").path("dataLimitBytes").asLong()).isEqualTo(5_000_000);
    }
}
