package dev.covey.master.guests.instances.tasks;

import dev.covey.master.platform.http.SseWriter;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.json.Json;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.NodeReply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/**
 * Relays a worker's log or exec output to an API client as server-sent events. Sends {@code output} and {@code errors}
 * in base64, then {@code end} with an exit code or {@code failure} with a reason. Not thread-safe.
 */
public record InstanceOutputRelay(NodeRequestBroker.ActiveRequest begun, SseWriter sse) {

    private static final Duration LIFE = Duration.ofSeconds(5);

    /** Sends the command id, which the client needs to send input. */
    InstanceOutputRelay begin(String id) throws IOException {
        sse.send("begun", Json.object().put("id", id));
        sse.flush();
        return this;
    }

    /** Sends a line of the master's own as error output. */
    InstanceOutputRelay note(String line) throws IOException {
        sse.send("errors", data(StandardCharsets.UTF_8.encode(line + "\n")));
        return this;
    }

    /** Relays until the output is complete or the client disconnects. */
    public void pass() throws IOException {
        try (begun) {
            Optional<NodeReply> nextReply = Optional.of(begun.first());
            while (nextReply.isEmpty() || say(nextReply.get())) {
                nextReply = begun.stream().next(LIFE);
                if (nextReply.isEmpty() && begun.stream().isExhausted()) {
                    fail("The connection to its worker was lost.");
                    return;
                }
                if (nextReply.isEmpty()) {
                    sse.comment();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Relays one message; returns false if it was the last. */
    private boolean say(NodeReply nextReply) throws IOException {
        switch (nextReply.getWhatCase()) {
            case OUTPUT -> sse.send("output", data(MessageBytes.of(nextReply.getOutput())));
            case ERRORS -> sse.send("errors", data(MessageBytes.of(nextReply.getErrors())));
            case EXIT_CODE -> sse.send("end", Json.object().put("code", nextReply.getExitCode()));
            case FAILURE -> fail(nextReply.getFailure());
            default -> { // replies to other requests
                return true;
            }
        }
        sse.flush();
        return nextReply.hasOutput() || nextReply.hasErrors();
    }

    private void fail(String why) throws IOException {
        sse.send("failure", Json.object().put("why", why));
        sse.flush();
    }

    private static Object data(ByteBuffer bytes) {
        ByteBuffer text = Base64.getEncoder().encode(bytes);
        return Json.object().put("data", StandardCharsets.US_ASCII.decode(text).toString());
    }
}
