package dev.covey.master.cluster.fleet;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * An HTTP response from a linked cluster.
 *
 * @param header finds the first value of a header
 */
public record RemoteResponse(int status, Function<String, Optional<String>> header, Content content) {

    /** Response size limit, larger than any list page. */
    static final int LARGEST = 8 << 20;

    private static final String EVENTS = "text/event-stream";

    /** The body. */
    public sealed interface Content {

        /** A fully buffered body. */
        @SuppressWarnings("ArrayRecordComponent") // only forwarded
        record Buffered(byte[] bytes) implements Content {}

        /** An event stream, which the consumer must close. */
        record Events(InputStream stream) implements Content {}
    }

    /** Returns a handler that streams events and buffers other bodies up to the size limit. */
    static BodyHandler<Content> handler() {
        return info -> info.statusCode() == 200
                        && info.headers()
                                .firstValue("Content-Type")
                                .filter(type -> type.startsWith(EVENTS))
                                .isPresent()
                ? BodySubscribers.mapping(BodySubscribers.ofInputStream(), Content.Events::new)
                : BodySubscribers.mapping(
                        BodySubscribers.limiting(BodySubscribers.ofByteArray(), LARGEST), Content.Buffered::new);
    }

    /** Parses a successful response; throws for any other. */
    JsonNode json() {
        if (status == 200 && content instanceof Content.Buffered(byte[] bytes)) {
            return Json.readTree(bytes);
        }
        close();
        if (status == 401) {
            throw new ProblemException(new Problem.Failed(
                    "link_refused",
                    "The linked cluster does not accept the token. Create one there with 'covey token"
                            + " create' and link it again."));
        }
        throw new ProblemException(new Problem.Failed(
                "not_a_cluster",
                "That address is not a master's API: it answers with HTTP status %d.".formatted(status)));
    }

    /** Closes the event stream, if there is one. */
    public void close() {
        if (content instanceof Content.Events(InputStream stream)) {
            try {
                stream.close();
            } catch (IOException e) {
                // The stream is closed regardless.
            }
        }
    }
}
