package dev.covey.master.acme;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/**
 * Fetches an HTTP-01 challenge (RFC 8555, 8.3) before the ACME server does, because failed
 * validations are rate-limited.
 */
record OwnCheck(Clock clock) {

    private static final Duration AGAIN = Duration.ofMillis(500);
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(3);

    /** Short, because a master may be unable to reach a public name that works from outside. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Returns whether the domain serves the expected response before the timeout. */
    boolean passes(AcmeClient.Question question) throws InterruptedException {
        long since = clock.nanos();
        try (HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(ANSWERED_WITHIN)
                        .build()) {
            while (!isAnswered(client, question)) {
                if (clock.since(since).compareTo(PATIENCE) > 0) {
                    return false;
                }
                TaskRunner.pause(AGAIN);
            }
            return true;
        }
    }

    private static boolean isAnswered(HttpClient client, AcmeClient.Question question)
            throws InterruptedException {
        String place =
                "http://%s/.well-known/acme-challenge/%s"
                        .formatted(question.name(), question.token());
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(place)).timeout(ANSWERED_WITHIN).build();
        try {
            return client.send(request, BodyHandlers.ofString()).body().equals(question.answer());
        } catch (IOException e) {
            return false;
        }
    }
}
