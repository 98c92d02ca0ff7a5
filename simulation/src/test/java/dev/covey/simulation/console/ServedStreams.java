package dev.covey.simulation.console;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.runtime.task.TaskRunner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The open event streams of a cluster. A client under virtual time cannot tell whether more events are on their way, so
 * it names its stream in the header {@code Test-Stream}. That stream is buffered, and the client gets its events from
 * {@link #drain} whenever it advances time. Thread-safe.
 */
final class ServedStreams {

    private static final Duration POLL = Duration.ofNanos(200_000);
    private static final int MAX_POLLS = 300_000;

    /** What a buffered stream has written since it was last drained. */
    record Chunk(String id, String text, boolean ended) {}

    private record Buffered(Thread writer, ByteArrayOutputStream bytes) {}

    private final TaskRunner tasks;
    private final Set<Thread> writers = ConcurrentHashMap.newKeySet();
    private final Map<String, Buffered> buffered = new ConcurrentSkipListMap<>();

    ServedStreams(TaskRunner tasks) {
        this.tasks = tasks;
    }

    /** Returns the response to send in place of the API's. */
    ApiResponse follow(ApiRequest request, ApiResponse response) {
        if (!(response.content() instanceof ApiResponse.Content.Stream(var writer))) {
            return response;
        }
        Optional<String> id = request.header("Test-Stream");
        if (id.isEmpty()) {
            var content = new ApiResponse.Content.Stream(out -> write(writer, out));
            return new ApiResponse(response.status(), response.headers(), content);
        }
        var bytes = new ByteArrayOutputStream();
        var started = new CompletableFuture<Thread>();
        tasks.execute(() -> {
            writers.add(Thread.currentThread());
            started.complete(Thread.currentThread());
            try {
                write(writer, bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        buffered.put(id.get(), new Buffered(started.join(), bytes));
        return response.withoutBody().with("Test-Stream", id.get());
    }

    private void write(ApiResponse.Writer writer, OutputStream out) throws IOException {
        writers.add(Thread.currentThread());
        try {
            writer.write(out);
        } finally {
            writers.remove(Thread.currentThread());
            boolean _ = Thread.interrupted();
        }
    }

    /** Waits until each buffered stream has written all that it knows, and takes that. */
    List<Chunk> drain() {
        List<Chunk> chunks = new ArrayList<>();
        buffered.forEach((id, stream) -> {
            boolean ended = awaitIdle(stream.writer());
            synchronized (stream.bytes()) {
                chunks.add(new Chunk(id, stream.bytes().toString(StandardCharsets.UTF_8), ended));
                stream.bytes().reset();
            }
            if (ended) {
                buffered.remove(id);
            }
        });
        return chunks;
    }

    /** Returns whether the writer has ended. Its only timed wait is the one for the next change. */
    private static boolean awaitIdle(Thread writer) {
        for (int polls = 0; polls < MAX_POLLS; polls++) {
            Thread.State state = writer.getState();
            if (state == Thread.State.TIMED_WAITING || state == Thread.State.TERMINATED) {
                return state == Thread.State.TERMINATED;
            }
            TaskRunner.pause(POLL);
        }
        throw new IllegalStateException("An event stream is stuck at " + List.of(writer.getStackTrace()));
    }

    void cut(String id) {
        Optional.ofNullable(buffered.get(id))
                .ifPresent(stream -> stream.writer().interrupt());
    }

    void cutAll() {
        writers.forEach(Thread::interrupt);
    }
}
