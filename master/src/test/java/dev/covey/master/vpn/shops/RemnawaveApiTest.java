package dev.covey.master.vpn.shops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.devices.DeviceInfo;
import dev.covey.master.vpn.devices.UserDevices;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

@Timeout(60)
final class RemnawaveApiTest {
    @AutoClose
    private final ShopFixture shop = new ShopFixture("remnawave");

    private JsonNode send(String request) {
        return shop.send(request).path("response");
    }

    private JsonNode create(String name, long telegramId) {
        return send(
                "POST /api/users {'username': '%s', 'telegramId': %d, 'expireAt': '2030-01-03T03:00:00.5+03:00', 'tag': 'TRIAL'}"
                        .formatted(name, telegramId));
    }

    @Test
    void aTrialIsFoundPaidAndExtended() {
        create("other", 5);
        JsonNode trial = create("anna", 7_000_000_000L);
        long id = trial.path("id").asLong();
        String squad =
                send("GET /api/internal-squads").at("/internalSquads/0/uuid").asString();

        assertThat(send("GET /api/users/stream?telegramId=7000000000").path("users"))
                .containsExactly(trial);
        assertThat(send("GET /api/users/by-telegram-id/7000000000")).containsExactly(trial);
        assertThat(List.of(
                        "" + id,
                        trial.path("uuid").asString(),
                        "by-username/anna",
                        "by-short-uuid/" + trial.path("shortUuid").asString()))
                .allSatisfy(path -> assertThat(send("GET /api/users/" + path)).isEqualTo(trial));
        assertThat(shop.root
                        .send("GET users?filter=telegramId=7000000000")
                        .json()
                        .findValuesAsString("name"))
                .containsExactly("anna");

        send(("PATCH /api/users {'id': %d, 'expireAt': '2030-02-01T00:00:00', 'trafficLimitBytes': 9, 'tag': null,"
                        + " 'trafficLimitStrategy': 'MONTH', 'activeInternalSquads': ['%s']}")
                .formatted(id, squad));
        assertThat(send("POST /api/users/%d/actions/extend {'days': 2}".formatted(id))
                        .path("expireAt")
                        .asString())
                .isEqualTo("2030-02-03T00:00:00Z");
        assertThat(shop.stored("anna").path("routes"))
                .extracting(JsonNode::asString)
                .containsExactly(squad);
        assertThat(shop.stored("anna").path("labels")).isEmpty();
        assertThat(send("POST /api/users/%d/actions/disable".formatted(id))
                        .path("status")
                        .asString())
                .isEqualTo("DISABLED");
        assertThat(send("GET /api/system/stats")
                        .at("/users/statusCounts/DISABLED")
                        .asInt())
                .isOne();
        send("DELETE /api/users/" + id);
        assertThat(shop.tries("GET /api/users/" + id).json().path("errorCode").asString())
                .isEqualTo("A025");
    }

    @Test
    void theIdsOfTheOldPanelNameNobody() {
        create("1", 5);
        assertThat(shop.tries("PATCH /api/users {'id': 1, 'trafficLimitBytes': 1}")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void noSquadsDoNotBecomeAllRoutes() {
        create("anna", 5);
        assertThat(shop.tries("PATCH /api/users {'username': 'anna', 'activeInternalSquads': []}")
                        .status())
                .isEqualTo(400);
        assertThat(shop.tries("GET /api/users/tags").status()).isEqualTo(501);
    }

    @Test
    void pagesHaveEachUserOnce() {
        List.of("c", "a", "b").forEach(name -> create(name, 5));
        JsonNode first = send("GET /api/users/stream?size=2");
        JsonNode second = send("GET /api/users/stream?size=2&cursor="
                + first.path("nextCursor").asString());

        assertThat(first.findValuesAsString("username")).containsExactly("c", "a");
        assertThat(second.findValuesAsString("username")).containsExactly("b");
        assertThat(second.path("hasMore").asBoolean()).isFalse();
        assertThat(send("GET /api/users?start=1&size=1").findValuesAsString("username"))
                .containsExactly("a");
    }

    @Test
    void onlyTheOwnerSeesAndForgetsDevices() {
        JsonNode anna = create("anna", 5);
        var rows = new TransactionBuilder(shop.api.store.view());
        var phone = DeviceInfo.ofHardwareId("phone", "iOS", "");
        UserDevices.addAll(rows, shop.api.store.view(), anna.path("uuid").asString(), List.of(phone), Instant.EPOCH);
        new ResourceSeeder(shop.api.store).commit(rows);
        String forget =
                "POST /api/hwid/devices/delete {'userId': %s, 'hwid': '%s'}".formatted(anna.path("id"), phone.id());
        TestApiClient rita = shop.reseller();

        for (String call : List.of(
                forget,
                "GET /api/hwid/devices/" + anna.path("id"),
                "GET /api/users/by-short-uuid/" + anna.path("shortUuid").asString())) {
            assertThat(rita.send(call).status()).as(call).isEqualTo(404);
        }
        assertThat(send("GET /api/hwid/devices/" + anna.path("id")).findValuesAsString("hwid"))
                .containsExactly(phone.id());
        assertThat(send(forget).path("devices")).isEmpty();
    }
}
