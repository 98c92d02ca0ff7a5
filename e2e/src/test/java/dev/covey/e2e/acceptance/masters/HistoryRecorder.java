package dev.covey.e2e.acceptance.masters;

import dev.covey.e2e.acceptance.masters.RecordedAttempt.Request;
import dev.covey.e2e.acceptance.masters.RecordedAttempt.User;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends requests about users and records each attempt; for any thread. It uses a master's local socket, which also
 * reaches a master that is cut off from the others, and no HTTP library, which might retry.
 */
final class HistoryRecorder {

    private static final Pattern ETAG = Pattern.compile("(?im)^ETag: (.*)$");
    private static final Pattern STALE = Pattern.compile("(?im)^Covey-Stale-Seconds:");

    private final Queue<RecordedAttempt> attempts = new ConcurrentLinkedQueue<>();
    private final AtomicLong ids = new AtomicLong();
    private final long began = System.nanoTime();
    private final String token;
    private final TaskRunner tasks;

    private record Answer(int status, String head, String body) {}

    HistoryRecorder(String token, TaskRunner tasks) {
        this.token = token;
        this.tasks = tasks;
    }

    /** The attempts that have ended, oldest first. */
    List<RecordedAttempt> history() {
        return List.copyOf(attempts);
    }

    /** Returns a request with a new id and no note. */
    Request request(String method, String key, Optional<User> ifMatch) {
        return new Request("r" + ids.incrementAndGet(), method, key, Optional.empty(), ifMatch);
    }

    /** Returns a request that writes a note which no user has had: its own id. */
    Request write(String method, String key, Optional<User> ifMatch) {
        String id = "r" + ids.incrementAndGet();
        return new Request(id, method, key, Optional.of(id), ifMatch);
    }

    /** Returns a patch that changes nothing, unless the user has changed since. */
    Request restore(User seen) {
        return new Request(
                "r" + ids.incrementAndGet(), "PATCH", seen.name(), Optional.of(seen.note()), Optional.empty());
    }

    /** Makes one attempt. */
    RecordedAttempt send(int client, LabHost master, Request request, Duration timeout) {
        long call = System.nanoTime() - began;
        Answer answer = exchange(master, text(request), timeout);
        long end = System.nanoTime() - began;
        boolean stale = STALE.matcher(answer.head()).find();
        RecordedAttempt attempt =
                new RecordedAttempt(client, master.name(), request, call, end, answer.status(), stale, user(answer));
        attempts.add(attempt);
        return attempt;
    }

    private String text(Request request) {
        boolean creates = request.method().equals("POST");
        ObjectNode fields = Json.object();
        request.note().ifPresent(note -> fields.put("note", note));
        if (creates) {
            fields.put("name", request.key()).putObject("labels").put("origin", request.id());
        }
        String body = creates || request.method().equals("PATCH") ? fields.toString() : "";
        return "%s /v1/clusters/self/users%s HTTP/1.1\r\n"
                        .formatted(request.method(), creates ? "" : "/" + request.key())
                + "Host: localhost\r\nConnection: close\r\nAuthorization: Bearer " + token + "\r\n"
                + (request.method().equals("GET") ? "" : "Request-Id: " + request.id() + "\r\n")
                + request.ifMatch()
                        .map(seen -> "If-Match: " + seen.etag() + "\r\n")
                        .orElse("")
                + (body.isEmpty() ? "" : "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n")
                + "\r\n" + body;
    }

    private Answer exchange(LabHost master, String request, Duration timeout) {
        int failure = RecordedAttempt.NOT_SENT;
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            var _ = tasks.after(timeout, () -> close(channel));
            channel.connect(UnixDomainSocketAddress.of(master.path("/var/lib/covey/run/api.sock")));
            failure = RecordedAttempt.NO_ANSWER;
            Channels.newOutputStream(channel).write(Json.utf8(request));
            String text = new String(Channels.newInputStream(channel).readAllBytes(), StandardCharsets.UTF_8);
            int split = text.indexOf("\r\n\r\n");
            if (split < 0) {
                return new Answer(failure, "", "");
            }
            int status = Integer.parseInt(text.substring(0, split).split(" ", 3)[1]);
            String body = text.substring(split).strip();
            boolean cutShort = (status == 200 || status == 201) && !body.endsWith("}");
            return cutShort ? new Answer(failure, "", "") : new Answer(status, text.substring(0, split), body);
        } catch (IOException e) {
            return new Answer(failure, "", "");
        }
    }

    private static void close(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<User> user(Answer answer) {
        Matcher etag = ETAG.matcher(answer.head());
        if (!etag.find()) {
            return Optional.empty();
        }
        JsonNode user = Json.readTree(Json.utf8(answer.body()));
        return Optional.of(new User(
                user.path("name").asString(),
                user.at("/labels/origin").asString(),
                user.path("generation").asLong(),
                user.path("note").asString(),
                user.path("number").asLong(),
                etag.group(1)));
    }
}
