package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.master.platform.outbound.OutboundRetries;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ShopSettings;
import dev.covey.model.cluster.WebhookSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Sends signed messages to webhooks, or text to their Telegram chats. Safe for use by many threads. */
public record WebhookSender(SecretUnsealer unsealer, InstantSource time, List<ShopMessages> shops) {

    static final Duration LONGEST = Duration.ofSeconds(15);
    static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /** Creates a sender that has no messages for shops. */
    public WebhookSender(SecretUnsealer unsealer, InstantSource time) {
        this(unsealer, time, List.of());
    }

    /** Returns the executor for {@link WebhookEffect}s. A message may be sent again after a failover. */
    public EffectExecutor effector(Executor threads, Store store) {
        return EffectExecutor.blocking(threads, (effect, scope) -> {
            scope.confirmNow();
            return send(new Resources(store.view()), (WebhookEffect) effect);
        });
    }

    /**
     * Sends a message and waits.
     *
     * @return the HTTP status as text
     * @throws ProblemException if the receiver rejects it or does not respond
     */
    public String send(Resources resources, WebhookEffect delivery) throws InterruptedException {
        Resource<WebhookSpec, NoStatus> webhook = resources.require(CoreKinds.WEBHOOK, delivery.webhook());
        WebhookTarget target = WebhookTarget.opened(
                unsealer.open(webhook.key().specRow(), webhook.spec().target()));
        WebhookMessage message = delivery.message();
        String cluster = resources.needOwnCluster().name();
        if (target.isBot()) {
            return new TelegramSender(target, webhook.spec().settings()).send(cluster, message.event());
        }
        ShopSettings.ShopApi format = webhook.spec().settings().shopFormat();
        Optional<byte[]> body =
                format == ShopSettings.ShopApi.NONE || message.user().isEmpty()
                        ? Optional.of(message.body(cluster))
                        : shops.stream()
                                .flatMap(shop -> shop.body(format, message, resources).stream())
                                .findFirst()
                                .map(Json::bytes);
        if (body.isEmpty()) {
            return "nothing to send";
        }
        OutboundRequest request = signed(target, format, message.id(), body.get());
        return deliver(target, request);
    }

    /** It follows no redirect: a signed message goes only to the configured URL. */
    private OutboundRequest signed(WebhookTarget target, ShopSettings.ShopApi format, String id, byte[] body) {
        Instant now = time.instant();
        var request = new OutboundRequest("POST", target.url(), OutboundPolicy.ADMINISTRATOR)
                .header("Content-Type", "application/json")
                .header("webhook-id", id)
                .header("webhook-timestamp", String.valueOf(now.getEpochSecond()))
                .header("webhook-signature", target.sign(id, now.getEpochSecond(), body))
                .body(body);
        return switch (format) {
            case NONE -> request;
            case MARZBAN -> request.header("X-Webhook-Secret", target.secret());
            case REMNAWAVE ->
                request.header("X-Remnawave-Signature", target.signAsRemnawave(body))
                        .header("X-Remnawave-Timestamp", now.toString());
        };
    }

    /** Like {@link #send}, but a busy receiver is a failure, so that API clients do not take the cluster to be busy. */
    String sendTest(Resources resources, WebhookEffect delivery) throws InterruptedException {
        try {
            return send(resources, delivery);
        } catch (ProblemException e) {
            throw e.problem() instanceof Problem.Unavailable busy
                    ? new ProblemException(new Problem.Failed("webhook_failed", busy.message()))
                    : e;
        }
    }

    /** The controllers repeat a message, because its pauses must outlast a change of master. */
    private static String deliver(WebhookTarget target, OutboundRequest request) throws InterruptedException {
        try (OutboundResponse response = request.send(LONGEST)) {
            if (response.status() / 100 == 2) {
                return "HTTP status " + response.status();
            }
            ProblemException refusal = failed(target.host(), "it answered with " + response.refusal(target.secret()));
            throw OutboundRetries.retryAfter(response)
                    .map(pause -> new ProblemException(new Problem.Unavailable(
                            refusal.problem().message(), Collections.min(List.of(pause, LONGEST_PAUSE)))))
                    .orElse(refusal);
        } catch (OutboundException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw failed(target.host(), String.valueOf(e.getMessage()));
        }
    }

    static ProblemException failed(String host, String found) {
        return new ProblemException(
                new Problem.Failed("webhook_failed", "'%s' did not accept the message: %s.".formatted(host, found)));
    }
}
