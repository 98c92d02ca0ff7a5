package dev.covey.master.platform.forwarding;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Relays a linked cluster's event stream to a client. Closes the stream if an event is too large or if keep-alives,
 * which masters send every few seconds, stop. Thread-safe.
 */
public final class EventStreamRelay {

    private static final Duration SILENCE = Duration.ofSeconds(20);
    private static final int CHUNK = 16 * 1024;
    private static final int LARGEST_EVENT = 4 << 20;

    private final TaskRunner tasks;
    private final Clock clock;
    private final Duration silence;

    /** Creates a relay with the default idle timeout. */
    public EventStreamRelay(TaskRunner tasks, Clock clock) {
        this(tasks, clock, SILENCE);
    }

    /** Creates a relay with the given idle timeout. */
    EventStreamRelay(TaskRunner tasks, Clock clock, Duration silence) {
        this.tasks = tasks;
        this.clock = clock;
        this.silence = silence;
    }

    public void copy(InputStream events, OutputStream out) throws IOException {
        AtomicLong heard = new AtomicLong(clock.nanos());
        TaskRunner.Cancel watch = tasks.every(silence.dividedBy(4), () -> {
            if (clock.since(heard.get()).compareTo(silence) > 0) {
                close(events);
            }
        });
        try (events) {
            pass(events, out, heard);
        } finally {
            watch.cancel();
        }
    }

    private void pass(InputStream events, OutputStream out, AtomicLong heard) throws IOException {
        byte[] chunk = new byte[CHUNK];
        int event = 0;
        byte before = 0;
        for (int n = events.read(chunk); n >= 0; n = events.read(chunk)) {
            heard.set(clock.nanos());
            for (int i = 0; i < n; i++) {
                event = before == '\n' && chunk[i] == '\n' ? 0 : event + 1;
                before = chunk[i];
            }
            if (event > LARGEST_EVENT) {
                return;
            }
            out.write(chunk, 0, n);
            out.flush();
        }
    }

    private static void close(InputStream events) {
        try {
            events.close(); // unblocks the reader
        } catch (IOException e) {
            // The stream is finished either way.
        }
    }
}
