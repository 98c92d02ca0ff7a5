package dev.covey.master.cluster.notifications;

import com.sun.net.httpserver.HttpServer;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.model.ResourceMeta;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.model.cluster.WebhookSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A real HTTP server to which the real controller and sender deliver a cluster's alarms. */
public final class AlarmReceiver {

    private static final String SECRET = "whsec_" + "A".repeat(43) + "=";

    private AlarmReceiver() {}

    /** Returns the texts that a webhook for alarms only is sent for the events in a store. */
    public static List<String> textsFor(StoreView events) {
        List<String> texts = new CopyOnWriteArrayList<>();
        HttpServer server = listen(texts);
        try (ApiFixture api = new ApiFixture()) {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            api.start()
                    .root()
                    .send("POST webhooks {'name': 'pager', 'url': '%s', 'secret': '%s', 'severity': 'alarm'}"
                            .formatted(url, SECRET));
            WebhookSpec webhook = new Resources(api.store.view())
                    .find(CoreKinds.WEBHOOK, "pager")
                    .spec();
            var engine = new EngineFixture(NotificationController.webhook());
            engine.seed.cluster("c").create("pager", webhook);
            engine.settle().pass(Duration.ofSeconds(1));
            for (var event : new Resources(events).list(CoreKinds.EVENT)) {
                var meta = ResourceMeta.first(event.id(), event.id(), engine.time.now());
                engine.seed.commit(new TransactionBuilder(engine.store.view()).create(meta, event.spec()));
            }
            var sender = new WebhookSender((_, secret) -> ResourceSeeder.open(secret), api.time);
            for (int i = 0; i < engine.pass(Duration.ofSeconds(30)).started.size(); i++) {
                var started = engine.started.get(i);
                started.end().complete(sender.send(engine.resources(), (WebhookEffect) started.effect()));
            }
            return texts;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            server.stop(0);
        }
    }

    private static HttpServer listen(List<String> texts) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    texts.add(Json.readTree(exchange.getRequestBody().readAllBytes())
                            .path("text")
                            .asString());
                    exchange.sendResponseHeaders(204, -1);
                }
            });
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a webhook with some settings, which are written as JSON with single quotes. Nothing listens at its URL.
     */
    public static WebhookSpec webhook(String settings) {
        return new WebhookSpec(
                Json.read(Json.utf8(settings.replace('\'', '"')), WebhookSettings.class),
                "example.org",
                new SealedSecret("x"));
    }
}
