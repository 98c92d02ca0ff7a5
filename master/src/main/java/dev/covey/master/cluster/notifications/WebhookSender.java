package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.WebhookSpec;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/** Sends signed messages to webhooks, or text to their Telegram chats. Safe for use by many threads. */
public record WebhookSender(SecretUnsealer unsealer, InstantSource time) {

    static final Duration LONGEST = Duration.ofSeconds(15);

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
        byte[] body = message.body(cluster);
        long seconds = time.instant().getEpochSecond();
        // It follows no redirect: a signed message goes only to the configured URL.
        var request = new OutboundRequest("POST", target.url(), OutboundPolicy.ADMINISTRATOR)
                .header("Content-Type", "application/json")
                .header("webhook-id", message.id())
                .header("webhook-timestamp", String.valueOf(seconds))
                .header("webhook-signature", target.sign(message.id(), seconds, body))
                .body(body);
        int status = status(target.host(), request);
        if (status / 100 != 2) {
            throw failed(target.host(), "it answered with HTTP status " + status);
        }
        return "HTTP status " + status;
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

    private static int status(String host, OutboundRequest request) throws InterruptedException {
        try (OutboundResponse response = request.send(LONGEST)) {
            return response.status();
        } catch (OutboundException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw failed(host, String.valueOf(e.getMessage()));
        }
    }

    static ProblemException failed(String host, String found) {
        return new ProblemException(
                new Problem.Failed("webhook_failed", "'%s' did not accept the message: %s.".formatted(host, found)));
    }
}
