package dev.covey.master.cluster.certificates;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/**
 * Fetches an HTTP-01 challenge (RFC 8555, 8.3) before the ACME server does, because failed validations are
 * rate-limited.
 */
public record ChallengeSelfCheck(Clock clock) {

    private static final String TOKEN = "covey";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(3);

    /** Short, because a master may be unable to reach a public name that works from outside. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Returns whether the domain serves the expected response before the timeout. */
    public boolean passes(String name, String thumbprint) throws InterruptedException {
        long since = clock.nanos();
        try (HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(ANSWERED_WITHIN)
                .build()) {
            while (!isAnswered(client, name, thumbprint)) {
                if (clock.since(since).compareTo(TIMEOUT) > 0) {
                    return false;
                }
                TaskRunner.pause(POLL_INTERVAL);
            }
            return true;
        }
    }

    private static boolean isAnswered(HttpClient client, String name, String thumbprint) throws InterruptedException {
        String place = "http://%s/.well-known/acme-challenge/%s".formatted(name, TOKEN);
        HttpRequest request = HttpRequest.newBuilder(URI.create(place))
                .timeout(ANSWERED_WITHIN)
                .build();
        try {
            return client.send(request, BodyHandlers.ofString()).body().equals(TOKEN + "." + thumbprint);
        } catch (IOException e) {
            return false;
        }
    }
}
