package dev.covey.master.vpn.shops;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.covey.master.cluster.notifications.OutboxController;
import dev.covey.master.cluster.notifications.WebhookEffect;
import dev.covey.master.cluster.notifications.WebhookSender;
import dev.covey.master.vpn.limits.UserLimitController;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ShopSettings;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSpec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Reminders and the expiry reach a real HTTP server in each format. */
@Timeout(60)
final class ShopWebhooksTest {
    private static final String SECRET = "whsec_" + "A".repeat(32);

    @AutoClose
    private final ShopFixture shop = new ShopFixture("none");

    private final EngineFixture bench = new EngineFixture(new UserLimitController(), new OutboxController());
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final HttpServer server;
    private int sent;

    private record Received(Headers headers, String body) {
        JsonNode json() {
            return Json.readTree(Json.utf8(body));
        }
    }

    ShopWebhooksTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            received.add(new Received(
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    /** Lets an account of so many days run out. */
    private void live(String format, int days, String... reminders) throws InterruptedException {
        ShopFixture.ok(shop.root.send(
                "POST webhooks {'name': 'shop', 'url': 'http://127.0.0.1:%d/', 'secret': '%s', 'users': true, 'shopFormat': '%s'}"
                        .formatted(server.getAddress().getPort(), SECRET, format)));
        UserSpec anna =
                ResourceSeeder.userSpec(1, 0, Optional.of(bench.clock.instant().plus(Duration.ofDays(days))));
        bench.seed
                .cluster("c")
                .change(
                        CoreKinds.OWN_CLUSTER,
                        "c",
                        own -> own.withShop(new ShopSettings(ShopSettings.ShopApi.NONE, List.of(reminders))))
                .create(
                        "shop",
                        new Resources(shop.api.store.view())
                                .find(CoreKinds.WEBHOOK, "shop")
                                .spec())
                .create("anna", anna.withSettings(anna.settings().withTelegramId(Optional.of(77L))));
        var sender = new WebhookSender(
                (_, secret) -> ResourceSeeder.open(secret), shop.api.time, List.of(new ShopWebhooks()));
        for (int hours = 0; hours <= days * 24 + 6; hours += 6) {
            for (bench.pass(Duration.ofHours(6)); sent < bench.started.size(); sent++) {
                var started = bench.started.get(sent);
                started.end().complete(sender.send(bench.resources(), (WebhookEffect) started.effect()));
            }
        }
    }

    @Test
    void aTrialOfThreeDaysGetsNoReminder() throws InterruptedException {
        live("none", 3, "3d");
        assertThat(received)
                .extracting(each -> each.json().path("type").asString())
                .containsExactly("user_expired");
        assertThat(received.getFirst().json().at("/data/user/telegramId").asLong())
                .isEqualTo(77);
    }

    @Test
    void marzbansMessagesCarryTheSecret() throws InterruptedException {
        live("marzban", 5, "3d", "24h");
        assertThat(received)
                .extracting(each -> each.json().at("/0/action").asString()
                        + each.json().at("/0/days_left").asString(""))
                .containsExactly("reached_days_left3", "reached_days_left1", "user_expired");
        assertThat(received).allMatch(each -> SECRET.equals(each.headers().getFirst("X-Webhook-Secret")));
    }

    @Test
    void remnawavesMessagesAreSigned() throws InterruptedException, GeneralSecurityException {
        live("remnawave", 3, "3d", "12h");
        assertThat(received)
                .extracting(each -> each.json().path("event").asString()
                        + each.json().at("/meta/expiration").asString(""))
                .containsExactly("user.expiration-12", "user.expired");
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Json.utf8(SECRET), "HmacSHA256"));
        assertThat(received)
                .allSatisfy(each -> assertThat(each.headers().getFirst("X-Remnawave-Signature"))
                        .isEqualTo(HexFormat.of().formatHex(mac.doFinal(Json.utf8(each.body())))));
    }
}
