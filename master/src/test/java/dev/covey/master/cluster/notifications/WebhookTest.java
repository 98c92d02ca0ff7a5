package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.covey.master.platform.outbound.UnsteadyServer;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.limits.UserLimitController;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.WebhookSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Messages reach a real HTTP server, which checks them as the standard says. */
@Timeout(60)
final class WebhookTest {
    private static final String CLUSTER = "/v1/clusters/self";
    private static final String ALL = CLUSTER + "/webhooks";
    private static final String WEBHOOK = ALL + "/pager";
    private static final byte[] KEY = "thirty-two bytes are long enough".getBytes(StandardCharsets.UTF_8);
    private static final String SECRET = "whsec_" + Base64.getEncoder().encodeToString(KEY);

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final BlockingQueue<Taken> taken = new LinkedBlockingQueue<>();
    private final HttpServer server;
    private volatile int answer = 204;

    private record Taken(String id, String time, String signature, String body) {
        static Taken of(HttpExchange exchange) throws IOException {
            Headers headers = exchange.getRequestHeaders();
            byte[] body = exchange.getRequestBody().readAllBytes();
            return new Taken(
                    String.valueOf(headers.getFirst("webhook-id")),
                    String.valueOf(headers.getFirst("webhook-timestamp")),
                    String.valueOf(headers.getFirst("webhook-signature")),
                    new String(body, StandardCharsets.UTF_8));
        }
    }

    WebhookTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    @BeforeEach
    void serve() {
        server.createContext("/", exchange -> {
            taken.add(Taken.of(exchange));
            exchange.getResponseHeaders().add("Location", "http://127.0.0.1:9/");
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        fixture.close();
        server.stop(0);
    }

    private String settings() {
        return """
        {"name":"pager","url":"http://127.0.0.1:%d/hidden-path","secret":"%s"}\
        """.formatted(server.getAddress().getPort(), SECRET);
    }

    @Test
    void aMessageIsSignedAsStandardWebhooksSpecifies() throws Exception {
        assertThat(root.post(WEBHOOK + ":test", "").code()).isEqualTo("not_found");
        assertThat(root.post(ALL, settings()).json().at("/host").asString()).isEqualTo("127.0.0.1");
        assertThat(root.post(WEBHOOK + ":test", "").json().path("answer").asString())
                .isEqualTo("HTTP status 204");

        Taken message = taken.take();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(KEY, "HmacSHA256"));
        String signed = message.id() + "." + message.time() + "." + message.body();
        assertThat(message.signature())
                .isEqualTo("v1,"
                        + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8))));
        assertThat(Json.readTree(Json.utf8(message.body())).path("text").asString())
                .isEqualTo("root@m1 asked for this test.");

        assertThat(root.delete(WEBHOOK).status()).isEqualTo(204);
        assertThat(root.get(WEBHOOK).status()).isEqualTo(404);
    }

    @Test
    void aRefusalKeepsTheReceiversExplanationUnlessThatEchoesTheUrl() throws IOException {
        try (var receiver = new UnsteadyServer(new byte[1])) {
            root.post(
                    ALL,
                    settings().replaceFirst("http://[^/]*/", receiver.listen().toString()));
            receiver.refusing(400, "", "no_text\n")
                    .refusing(404, "", "Cannot POST /Hidden%2Dpath")
                    .hangingUp()
                    .refusing(429, "90", "");
            assertThat(root.post(WEBHOOK + ":test", "").text()).contains("HTTP status 400 (no_text)");
            assertThat(root.post(WEBHOOK + ":test", "").text()).contains("HTTP status 404.");
            assertThat(root.post(WEBHOOK + ":test", "").text()).contains("the connection broke");
            Resources resources = new Resources(fixture.store.view());
            var event = new EventSpec(EventSpec.Severity.ALARM, "test", "", "text");
            var delivery = new WebhookEffect(
                    "row",
                    resources.find(CoreKinds.WEBHOOK, "pager").id(),
                    WebhookMessage.of(new Resource<>(
                            CoreKinds.EVENT,
                            ResourceMeta.first("e1", "e1", Instant.EPOCH),
                            event,
                            Optional.empty(),
                            1)));
            var sender = new WebhookSender((_, secret) -> ResourceSeeder.open(secret), fixture.time);
            assertThat(catchThrowableOfType(ProblemException.class, () -> sender.send(resources, delivery))
                            .problem())
                    .isInstanceOfSatisfying(
                            Problem.Unavailable.class,
                            busy -> assertThat(busy.retryAfter()).hasSeconds(90));
        }
    }

    @Test
    void neitherAddressNorSecretIsShown() {
        assertThat(root.post(ALL, settings()).text()).doesNotContain("hidden-path", SECRET);
        assertThat(root.get(ALL).text() + root.get("/v1/audit").text()).doesNotContain("hidden-path", SECRET);
        for (String bad : new String[] {
            settings().replace("127.0.0.1", "example.org"),
            settings().replace("http://", "file://"),
            settings().replace("http://", "http://user@"),
            settings().replace("whsec_", ""),
            settings().replace(SECRET, "whsec_c2hvcnQ="),
            settings().replace("}", ",\"severity\":\"loud\"}"),
        }) {
            TestApiClient.Answer refused = root.post(ALL, bad.replace("pager", "other"));
            assertThat(refused.status()).as(bad).isEqualTo(400);
            assertThat(refused.text()).doesNotContain("hidden-path", "c2hvcnQ");
        }
    }

    @Test
    void aNon2xxResponseFailsTheDelivery() {
        root.post(ALL, settings());
        for (int status : new int[] {302, 410, 500}) {
            answer = status;
            TestApiClient.Answer refused = root.post(WEBHOOK + ":test", "");
            assertThat(refused.code()).isEqualTo("webhook_failed");
            assertThat(refused.text()).contains("HTTP status " + status).doesNotContain("hidden");
        }
        assertThat(taken).as("no redirect is followed").hasSize(3);
    }

    @Test
    void aUsersEventsReachTheReceiverOnceWithTheirAccount() throws Exception {
        var bench =
                new EngineFixture(new UserLimitController(), new OutboxController(), NotificationController.webhook());
        root.post(ALL, settings().replace("}", ",\"users\":true,\"severity\":\"notice\"}"));
        WebhookSpec webhook = new Resources(fixture.store.view())
                .find(CoreKinds.WEBHOOK, "pager")
                .spec();
        bench.seed.cluster("c").create("shop", webhook).create("ben", ResourceSeeder.userSpec(1, 10, Optional.empty()));
        bench.settle().seed.commit(new TransactionBuilder(bench.store.view()).put(new UsageCounter(0, 12, 12).put(1)));
        var sender = new WebhookSender((_, secret) -> ResourceSeeder.open(secret), fixture.time);

        for (int i = 0; i < bench.pass(Duration.ofSeconds(5)).started.size(); i++) {
            var started = bench.started.get(i);
            started.end().complete(sender.send(bench.resources(), (WebhookEffect) started.effect()));
        }

        assertThat(taken)
                .allSatisfy(message -> {
                    assertThat(message.signature())
                            .isEqualTo(WebhookTarget.of("https://example.org", SECRET)
                                    .sign(message.id(), Long.parseLong(message.time()), Json.utf8(message.body())));
                    assertThat(message.body()).contains("\"name\":\"ben\",\"usedBytes\":12,\"dataLimitBytes\":10");
                })
                .extracting(message ->
                        Json.readTree(Json.utf8(message.body())).path("type").asString())
                .containsExactly("user_first_connected", "user_limited");
    }

    @Test
    void aSecondWebhookLeavesTheFirstAloneAndAnUpdateKeepsWhatItDoesNotName() throws Exception {
        String other = "whsec_" + "B".repeat(32);
        root.post(ALL, settings());
        root.post(ALL, settings().replace("pager", "shop").replace(SECRET, other));
        Map<String, Long> before = fixture.rowRevisions();
        root.send("PATCH webhooks/pager " + settings());
        assertThat(fixture.rowRevisions())
                .as("the same URL and secret change nothing")
                .isEqualTo(before);
        root.send("PATCH webhooks/shop {'url': 'http://127.0.0.1:%d/moved', 'users': true}"
                .formatted(server.getAddress().getPort()));

        for (var each : Map.of("pager", SECRET, "shop", other).entrySet()) {
            root.post(ALL + "/" + each.getKey() + ":test", "");
            Taken message = taken.take();
            assertThat(message.signature())
                    .isEqualTo(WebhookTarget.of("https://example.org", each.getValue())
                            .sign(message.id(), Long.parseLong(message.time()), Json.utf8(message.body())));
        }
        assertThat(root.get(ALL).json().findValuesAsString("users")).containsExactly("false", "true");
        assertThat(fixture.store.view().list(Key.specPrefix(CoreKinds.WEBHOOK)))
                .noneMatch(row -> new String(row.value(), StandardCharsets.UTF_8).contains("\"url\":\""));
    }

    @Test
    void aDryRunOfATestSendsNothing() {
        root.post(ALL, settings());

        assertThat(root.post(WEBHOOK + ":test?plan=true", "").text()).contains("A test event is sent.");
        assertThat(taken).isEmpty();
    }
}
