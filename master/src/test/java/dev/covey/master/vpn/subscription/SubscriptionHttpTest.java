package dev.covey.master.vpn.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.subscription.relay.RelayProtocol;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.LogoImages;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Subscriptions through the real server, of users that were made through the API. */
final class SubscriptionHttpTest {
    private static final String SELF = "/v1/clusters/self";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();

    @BeforeEach
    void aWorkingInbound() {
        root.post(SELF + "/routes", "{\"name\":\"west\"}");
        String inbound = root.post(
                        SELF + "/inbounds",
                        "{\"name\":\"🇩🇪"
                                + " Berlin\",\"node\":\"master-1\",\"route\":\"west\","
                                + "\"masquerade\":\"www.example.org\"}")
                .json()
                .path("id")
                .asString();
        ResourceSeeder seed = new ResourceSeeder(fixture.store);
        seed.status(VpnKinds.INBOUND, inbound, new InboundStatus(InboundStatus.State.ACTIVE, "", 1));
        seed.status(
                CoreKinds.NODE,
                ApiFixture.NODE,
                new NodeStatus(NodeStatus.State.READY, fixture.time.instant(), "", "1", List.of()));
        root.post(SELF + "/users", "{\"name\":\"ann\"}");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private JsonNode links() {
        return root.get(SELF + "/users/ann/link").json();
    }

    private static String path(JsonNode links) {
        return links.path("subscriptionUrl").asString().replaceFirst("https://[^/]*", "");
    }

    @Test
    void anAppFetchesTheSameLinksThatTheAdministratorSees() {
        JsonNode links = links();
        TestApiClient.Answer answer = nobody.get(path(links));

        assertThat(links.path("subscriptionUrl").asString()).startsWith("https://203.0.113.7:8443/sub/");
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Subscription-Userinfo")).isEqualTo("upload=0; download=0; total=0; expire=0");
        assertThat(new String(Base64.getDecoder().decode(answer.text()), StandardCharsets.UTF_8))
                .isEqualTo(links.at("/links/0/link").asString() + "\n");
        assertThat(links.at("/links/0/route").asString()).isEqualTo("west");
    }

    @Test
    void headReturnsTheHeadersWithoutTheBody() {
        String path = path(links());
        TestApiClient.Answer get = nobody.get(path);
        TestApiClient.Answer head = nobody.send("HEAD", path, Optional.empty());

        assertThat(head.status()).isEqualTo(200);
        assertThat(head.response().body()).isEmpty();
        for (String header : List.of("Subscription-Userinfo", "Profile-Title", "Content-Type")) {
            assertThat(head.header(header)).isNotEmpty().isEqualTo(get.header(header));
        }
        assertThat(head.header("Content-Length")).isEqualTo(get.header("Content-Length"));
    }

    @Test
    void aBrowserGetsAPageUnderItsOwnPolicy() {
        TestApiClient.Answer page = nobody.with("Accept", "text/html").get(path(links()));

        assertThat(page.text()).contains("🇩🇪 Berlin", "<svg");
        assertThat(page.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(page.header("Content-Security-Policy")).contains("style-src 'sha256-");
    }

    @Test
    void aRevokedLinkStopsWorkingAndTheNewOneWorks() {
        String old = path(links());
        root.post(SELF + "/users/ann:revoke", "{}");
        String now = path(links());

        assertThat(nobody.get(old).status()).isEqualTo(404);
        assertThat(nobody.get(old).text()).isEmpty();
        assertThat(now).isNotEqualTo(old);
        assertThat(nobody.get(now).status()).isEqualTo(200);
        assertThat(nobody.get("/sub/").status()).isEqualTo(404);
    }

    @Test
    void theRelayEndpointsAreForNodesOnly() {
        for (String path : List.of(RelayProtocol.LOOKUP, RelayProtocol.CHECK, RelayProtocol.LIST, RelayProtocol.ACME)) {
            assertThat(nobody.post(path, "{}").code()).isEqualTo("not_a_member");
            assertThat(root.post(path, "{}").code()).isEqualTo("not_a_member");
        }
    }

    @Test
    void anExpiredUserGetsANotice() {
        root.patch(SELF + "/users/ann", "{\"expiresAt\":\"2030-01-01T00:00:00Z\"}");

        assertThat(nobody.get(path(links()) + "?format=links").text()).contains("#Expired%20on%202030-01-01");
    }

    @Test
    void noticesAreInTheClientsLanguageOrElseInTheDefault() {
        root.patch(SELF, "{\"defaultLanguage\":\"ru\"}");
        String path = path(links()) + "?format=sing-box";
        assertThat(nobody.get(path + "&route=north").text()).contains("Этот маршрут сейчас недоступен");
        root.patch(SELF + "/users/ann", "{\"deviceLimit\":1}");
        assertThat(nobody.get(path).text()).contains("Нужно приложение");
        root.patch(SELF + "/users/ann", "{\"expiresAt\":\"2030-01-01T00:00:00Z\"}");
        assertThat(nobody.get(path).text()).contains("Подписка истекла 2030-01-01");

        TestApiClient.Answer chinese =
                nobody.with("Accept-Language", "zh-CN,en;q=0.5").get(path);
        assertThat(chinese.text()).contains("订阅已到期：2030-01-01");
        assertThat(chinese.header("Vary")).contains("Accept-Language");
    }

    @Test
    void theLargestAnnouncementHeadersAndLogoReachTheClient() {
        String announcement = "🎉".repeat(200);
        String routing = "r".repeat(4061);
        String logo = LogoImages.dataUrl("logo", Json.utf8("<svg/>" + " ".repeat(LogoImages.MAX_BYTES - 6)));
        List<String> headers = List.of("routing: " + routing, "profile-update-interval: 6");
        root.patch(SELF, Json.text(Map.of("announcement", announcement, "logo", logo, "subscriptionHeaders", headers)));

        TestApiClient.Answer app = nobody.get(path(links()));
        assertThat(app.header("Announce"))
                .isEqualTo("base64:" + Base64.getEncoder().encodeToString(Json.utf8(announcement)));
        assertThat(app.header("Routing")).isEqualTo(routing);
        assertThat(app.response().headers().allValues("Profile-Update-Interval"))
                .containsExactly("6");

        TestApiClient.Answer page = nobody.get(path(links()) + "?format=html");
        assertThat(page.text()).contains(announcement, logo);
        assertThat(page.header("Content-Security-Policy")).endsWith("; img-src data:");
        assertThat(page.header("Routing")).isEmpty();
        assertThat(nobody.get("/sub/" + SubscriptionFixture.token(9)).header("Routing"))
                .isEmpty();
    }
}
