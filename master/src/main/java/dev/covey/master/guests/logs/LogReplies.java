package dev.covey.master.guests.logs;

import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.LoggedLine;
import dev.covey.wire.v1.NodeReply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The lines that one worker sends for one request. For one thread at a time. */
final class LogReplies implements AutoCloseable {
    private static final int MAX_LINE_CHARACTERS = 32 << 10;

    private final String worker;
    private final NodeRequestBroker.ActiveRequest request;
    private final Optional<String> plainName;
    private final InstantSource time;
    private final Deque<LoggedLine> lines = new ArrayDeque<>();
    private final StringBuilder unfinished = new StringBuilder();
    private State state = State.HISTORY;
    private String failure = "";

    /** How far the worker is. */
    enum State {
        /** It sends what was written before the request. */
        HISTORY,
        FOLLOWING,
        ENDED,
        BROKEN
    }

    /** {@code plainName} names a log that comes as plain output, and whose lines get the time of their arrival. */
    LogReplies(String worker, NodeRequestBroker.ActiveRequest request, Optional<String> plainName, InstantSource time) {
        this.worker = worker;
        this.request = request;
        this.plainName = plainName;
        this.time = time;
        if (plainName.isPresent()) {
            state = State.FOLLOWING;
        }
        take(request.first());
    }

    State state() {
        return state;
    }

    Deque<LoggedLine> lines() {
        return lines;
    }

    /** Returns the sentence about a request that is broken. */
    String failure() {
        return "The answer of worker '%s' is incomplete. %s".formatted(worker, failure);
    }

    /** Waits for the next message, and returns whether one came. */
    boolean await(Duration timeout) throws InterruptedException {
        Optional<NodeReply> reply = request.stream().next(timeout);
        reply.ifPresent(this::take);
        if (reply.isEmpty() && request.stream().isExhausted()) {
            fail("The connection was lost.");
        }
        return reply.isPresent();
    }

    void fail(String why) {
        state = State.BROKEN;
        failure = why;
    }

    private void take(NodeReply reply) {
        switch (reply.getWhatCase()) {
            case LOG -> {
                lines.addAll(reply.getLog().getLinesList());
                state = reply.getLog().getCaughtUp() ? State.FOLLOWING : state;
            }
            case OUTPUT -> split(StandardCharsets.UTF_8.decode(MessageBytes.of(reply.getOutput())));
            case ERRORS -> split(StandardCharsets.UTF_8.decode(MessageBytes.of(reply.getErrors())));
            case EXIT_CODE -> {
                split(unfinished.isEmpty() ? "" : "\n");
                state = State.ENDED;
            }
            case FAILURE -> fail(reply.getFailure());
            default -> {} // it has begun
        }
    }

    private void split(CharSequence output) {
        output.chars().forEach(next -> {
            if (next != '\n') {
                unfinished.append((char) next);
            }
            if (next == '\n' || unfinished.length() >= MAX_LINE_CHARACTERS) {
                lines.add(LoggedLine.newBuilder()
                        .setTimeNanos(ChronoUnit.NANOS.between(Instant.EPOCH, time.instant()))
                        .setInstance(plainName.orElse(""))
                        .setText(unfinished.toString())
                        .build());
                unfinished.setLength(0);
            }
        });
    }

    @Override
    public void close() {
        request.close();
    }
}
