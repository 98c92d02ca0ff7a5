package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.ProblemException;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Events reach an HTTP server that answers as Telegram's Bot API does. */
@Timeout(60)
final class TelegramTest {
    private static final String KEY = "not-a-real-token_0123456789abcdefgh";
    private static final String TOKEN = "4711:" + KEY;

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final List<JsonNode> messages = new CopyOnWriteArrayList<>();
    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    private record Reply(int status, String body) {}

    TelegramTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    @BeforeEach
    void serve() {
        server.createContext("/bot" + TOKEN + "/sendMessage", exchange -> {
            try (exchange) {
                messages.add(Json.readTree(exchange.getRequestBody().readAllBytes()));
                Reply reply = Objects.requireNonNullElse(replies.poll(), new Reply(200, "{'ok': true}"));
                exchange.sendResponseHeaders(reply.status(), 0);
                exchange.getResponseBody().write(Json.utf8(reply.body().replace('\'', '"')));
            }
        });
        server.start();
        root.send(
                "POST webhooks {'name': 'ops', 'telegramChat': '-100123', 'secret': '%s', 'url': 'http://127.0.0.1:%d/'}"
                        .formatted(TOKEN, server.getAddress().getPort()));
    }

    @AfterEach
    void stop() {
        fixture.close();
        server.stop(0);
    }

    private TestApiClient.Answer sendTest() {
        return root.post("/v1/clusters/self/webhooks/ops:test", "");
    }

    @Test
    void aMessageGoesToItsChatAndTopicAndTheTokenIsNeverShown() {
        assertThat(sendTest().status()).isEqualTo(200);
        root.send("PATCH webhooks/ops {'telegramTopic': 7}");
        sendTest();

        assertThat(messages.getFirst().path("chat_id").asString()).isEqualTo("-100123");
        assertThat(messages.getFirst().path("text").asString()).endsWith(": notice\nroot@m1 asked for this test.");
        assertThat(messages)
                .extracting(message -> message.path("message_thread_id").asInt(-1))
                .containsExactly(-1, 7);
        String created = root.send(
                        "POST webhooks {'name': 'b', 'telegramChat': '@news', 'secret': '%s'}".formatted(TOKEN))
                .text();
        assertThat(created
                        + root.send("GET webhooks").text()
                        + root.get("/v1/audit").text())
                .contains("api.telegram.org")
                .doesNotContain(KEY);
    }

    @Test
    void badInputIsRefusedWithoutQuotingTheToken() {
        Map.of(
                        "{'telegramChat': 'TOKEN'}",
                        "telegramChat must be a chat's id",
                        "{'telegramChat': ''}",
                        "Create another webhook",
                        "{'secret': 'TOKEN/../x'}",
                        "secret must be a bot's token",
                        "{'url': 'https://example.org/botTOKEN/sendMessage'}",
                        "only the address",
                        "{'url': 'http://example.org', 'secret': 'TOKEN'}",
                        "Plain http",
                        "{'url': 'https://example.org'}",
                        "secret is required again")
                .forEach((body, reason) -> assertThat(root.send("PATCH webhooks/ops " + body.replace("TOKEN", TOKEN))
                                .text())
                        .contains(reason)
                        .doesNotContain(KEY));
    }

    @Test
    void aRefusalSaysWhatToDoAndQuotesNothing() {
        Map.of(
                        new Reply(401, "{'ok': false, 'description': '%s'}".formatted(TOKEN)),
                        "Check the bot's token",
                        new Reply(400, "{'parameters': {'migrate_to_chat_id': -1009876543210}}"),
                        "chat to -1009876543210",
                        new Reply(429, "{'parameters': {'retry_after': 5}}"),
                        "in 5 seconds",
                        new Reply(200, "<p>" + TOKEN),
                        "Check the address",
                        new Reply(502, ""),
                        "HTTP status 502")
                .forEach((reply, advice) -> {
                    replies.add(reply);
                    assertThat(sendTest().text())
                            .contains("webhook_failed", advice)
                            .doesNotContain(KEY);
                });
    }

    @Test
    void theLongestEventIsSentAgainAfterThePauseThatTelegramAsksFor() throws InterruptedException {
        var engine = new EngineFixture(NotificationController.webhook());
        engine.seed
                .cluster("c")
                .create(
                        "ops",
                        new Resources(fixture.store.view())
                                .find(CoreKinds.WEBHOOK, "ops")
                                .spec());
        engine.settle();
        var event = new EventSpec(EventSpec.Severity.ALARM, "long", "", "💥".repeat(5000));
        engine.seed.commit(new TransactionBuilder(engine.store.view())
                .create(ResourceMeta.first("e1", "e1", engine.time.now()), event));
        replies.add(new Reply(429, "{'ok': false, 'parameters': {'retry_after': 40}}"));

        deliver(engine.pass(Duration.ofSeconds(5)));
        assertThat(engine.pass(Duration.ofSeconds(38)).started).hasSize(1);
        deliver(engine.pass(Duration.ofSeconds(4)));

        assertThat(engine.pass(Duration.ofMinutes(1)).started).hasSize(2);
        assertThat(messages.getLast().path("text").asString()).contains("💥").hasSizeLessThan(4096);
        assertThat(engine.resources().list(CoreKinds.EVENT))
                .as("a pause raises no warning")
                .hasSize(1);
    }

    private void deliver(EngineFixture engine) throws InterruptedException {
        var sender = new WebhookSender((_, secret) -> ResourceSeeder.open(secret), fixture.time);
        var started = engine.started.getLast();
        try {
            started.end().complete(sender.send(engine.resources(), (WebhookEffect) started.effect()));
        } catch (ProblemException e) {
            started.end().completeExceptionally(e);
        }
    }
}
