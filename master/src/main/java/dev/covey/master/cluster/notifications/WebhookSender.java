package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/** Sends signed messages to the cluster's webhook. Safe for use by many threads. */
public record WebhookSender(SecretUnsealer unsealer, InstantSource time) {

    private static final Duration LONGEST = Duration.ofSeconds(15);

    /** Returns the executor for {@link WebhookEffect}s. A message may be sent again after a failover. */
    public EffectExecutor effector(Executor threads, Store store) {
        return EffectExecutor.blocking(threads, (effect, scope) -> {
            Resource<OwnClusterSpec, ClusterStatus> cluster =
                    new Resources(store.view()).ownCluster().orElseThrow();
            scope.confirmNow();
            return send(cluster, ((WebhookEffect) effect).message());
        });
    }

    /**
     * Sends a message and waits.
     *
     * @return the HTTP status as text
     * @throws ProblemException if the receiver rejects it or does not respond
     */
    public String send(Resource<OwnClusterSpec, ClusterStatus> cluster, WebhookMessage message)
            throws InterruptedException {
        WebhookSettings settings = cluster.spec().webhook().orElseThrow(WebhookSender::notSetUp);
        WebhookTarget target = WebhookTarget.opened(unsealer.open(cluster.key().specRow(), settings.target()));
        byte[] body = message.body(cluster.name());
        long seconds = time.instant().getEpochSecond();
        // It follows no redirect: a signed message goes only to the configured URL.
        var request = new OutboundRequest("POST", target.url(), OutboundPolicy.ADMINISTRATOR)
                .header("Content-Type", "application/json")
                .header("webhook-id", message.id())
                .header("webhook-timestamp", String.valueOf(seconds))
                .header("webhook-signature", target.sign(message.id(), seconds, body))
                .body(body);
        int status = status(settings.host(), request);
        if (status / 100 != 2) {
            throw failed(settings.host(), "it answered with HTTP status " + status);
        }
        return "HTTP status " + status;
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

    private static ProblemException failed(String host, String found) {
        return new ProblemException(
                new Problem.Failed("webhook_failed", "'%s' did not accept the message: %s.".formatted(host, found)));
    }

    private static ProblemException notSetUp() {
        return new ProblemException(
                new Problem.Conflict("no_webhook", "No webhook is set up. See 'covey webhook set'."));
    }
}
