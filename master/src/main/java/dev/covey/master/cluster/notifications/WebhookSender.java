package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.ClusterStatus;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.WebhookSettings;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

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
        HttpRequest request = HttpRequest.newBuilder(target.url())
                .header("Content-Type", "application/json")
                .header("webhook-id", message.id())
                .header("webhook-timestamp", String.valueOf(seconds))
                .header("webhook-signature", target.sign(message.id(), seconds, body))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        int status = status(settings.host(), request);
        if (status / 100 != 2) {
            throw failed(settings.host(), "it answered with HTTP status " + status);
        }
        return "HTTP status " + status;
    }

    /** Never follows redirects: a signed message goes only to the configured URL. */
    private static int status(String host, HttpRequest request) throws InterruptedException {
        HttpClient client = HttpClient.newBuilder()
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
        CompletableFuture<HttpResponse<Void>> coming = client.sendAsync(request, BodyHandlers.discarding());
        try {
            return coming.get(LONGEST.toMillis(), TimeUnit.MILLISECONDS).statusCode();
        } catch (TimeoutException e) {
            throw failed(host, "it has not answered within %d s".formatted(LONGEST.toSeconds()));
        } catch (ExecutionException e) {
            throw failed(host, reason(e));
        } finally {
            client.shutdownNow();
        }
    }

    private static String reason(ExecutionException e) {
        if (e.getCause() instanceof ConnectException) {
            return "the connection failed";
        }
        return e.getCause() instanceof SSLException
                ? "it has no publicly trusted certificate for its name"
                : "the connection broke";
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
