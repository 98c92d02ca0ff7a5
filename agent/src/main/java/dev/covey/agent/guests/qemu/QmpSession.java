package dev.covey.agent.guests.qemu;

import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * A connection that speaks the QEMU Machine Protocol, to QEMU or to a guest agent. Responses are untrusted, so they are
 * bounded. For one thread.
 */
final class QmpSession implements AutoCloseable {

    /** The guest agent sends up to 16 MiB of a command's output, but JSON strings are shorter. */
    private static final int MAX_LINE_BYTES = 2 << 20;

    private static final int SYNC_MARKER = 0xff;

    private final SocketChannel channel;
    private final InputStream in;
    private final TaskRunner tasks;
    private final Runnable onClose;
    private Duration timeout;
    private int nested;

    /** The command whose time limit has closed the connection. Later commands fail because of it. */
    private String unanswered = "";

    /** QEMU or the guest agent has understood a command and refused it. */
    static final class CommandRefused extends IOException {
        private static final long serialVersionUID = 1;

        CommandRefused(String message) {
            super(message);
        }
    }

    /** Wraps a connection, on which each command may take {@code timeout}. */
    QmpSession(SocketChannel channel, Duration timeout, TaskRunner tasks, Runnable onClose) {
        this.channel = channel;
        this.in = new BufferedInputStream(Channels.newInputStream(channel));
        this.timeout = timeout;
        this.tasks = tasks;
        this.onClose = onClose;
    }

    /** Returns this session, which must then be closed once more. */
    QmpSession nest() {
        nested++;
        return this;
    }

    /** Returns how long a command may take. */
    Duration timeout() {
        return timeout;
    }

    /** Sets how long each further command may take. */
    void timeout(Duration other) {
        timeout = other;
    }

    /** Runs a command with arguments that alternate between names and values, and returns its result. */
    JsonNode run(String command, Object... arguments) throws IOException {
        return exchange(command, arguments, false);
    }

    /** Runs a command that may have nothing to do, and returns whether it was accepted. */
    boolean tryRun(String command, Object... arguments) throws IOException {
        try {
            run(command, arguments);
            return true;
        } catch (CommandRefused e) {
            return false;
        }
    }

    /** Discards what an earlier connection has left in a guest agent's channel. */
    void synchronize(long token) throws IOException {
        channel.write(ByteBuffer.wrap(new byte[] {(byte) SYNC_MARKER}));
        exchange("guest-sync-delimited", new Object[] {"id", token}, true);
    }

    private JsonNode exchange(String command, Object[] arguments, boolean synchronizing) throws IOException {
        TaskRunner.Cancel deadline = tasks.after(timeout, this::disconnect);
        try {
            Channels.newOutputStream(channel).write(Json.utf8(request(command, arguments)));
            JsonNode answer = synchronizing ? awaitToken((long) arguments[1]) : answer(in);
            return result(command, answer);
        } catch (ClosedChannelException e) {
            unanswered = unanswered.isEmpty() ? command : unanswered;
            throw new IOException(
                    "The virtual machine did not answer '%s' within %d s.".formatted(unanswered, timeout.toSeconds()),
                    e);
        } finally {
            deadline.cancel();
        }
    }

    private JsonNode awaitToken(long token) throws IOException {
        while (true) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            JsonNode answer = next == SYNC_MARKER ? answer(in) : Json.object();
            if (answer.path("return").asLong(0) == token) {
                return answer;
            }
        }
    }

    static String request(String command, Object... arguments) {
        return Json.text(Map.of("execute", command, "arguments", object(arguments))) + "\n";
    }

    /** Returns a JSON object of alternating names and values. */
    static Map<String, Object> object(Object... fields) {
        Map<String, Object> object = new TreeMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            object.put((String) fields[i], fields[i + 1]);
        }
        return object;
    }

    /** Reads up to the next answer, skipping the greeting and events. */
    static JsonNode answer(InputStream in) throws IOException {
        JsonNode message = Json.object();
        while (!message.has("return") && !message.has("error")) {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0 || line.size() > MAX_LINE_BYTES) {
                    throw new IOException(
                            next < 0
                                    ? "The virtual machine's process has ended."
                                    : "The virtual machine's answer is too long.");
                }
                line.write(next);
            }
            try {
                message = Json.readTree(line.toByteArray());
            } catch (ProblemException e) {
                throw new IOException("The virtual machine's answer is malformed or too long.", e);
            }
        }
        return message;
    }

    static JsonNode result(String command, JsonNode answer) throws CommandRefused {
        if (answer.has("error")) {
            throw new CommandRefused("'%s' failed: %s"
                    .formatted(command, answer.at("/error/desc").asString("")));
        }
        return answer.path("return");
    }

    private void disconnect() {
        try {
            channel.close();
        } catch (IOException e) {
            // It is closed either way.
        }
    }

    @Override
    public void close() {
        if (nested-- > 0) {
            return;
        }
        disconnect();
        onClose.run();
    }
}
