package dev.covey.agent.guests.logs;

import dev.covey.agent.platform.requests.TaskOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Turns lines back into the bytes that their container has written. For one thread. */
public final class RawOutput implements LogCursor.Sink {
    private static final int CHUNK_BYTES = 16 << 10;

    private final TaskOutput out;
    private final ByteArrayOutputStream chunk = new ByteArrayOutputStream();
    private boolean error;

    /** Writes to a task's output and errors. */
    public RawOutput(TaskOutput out) {
        this.out = out;
    }

    @Override
    public void accept(String instance, OutputLine line) throws IOException {
        if (line.error() != error || chunk.size() >= CHUNK_BYTES) {
            flush();
        }
        error = line.error();
        chunk.writeBytes(line.text());
        if (line.complete()) {
            chunk.write('\n');
        }
    }

    /** Sends what it has collected. */
    public void flush() throws IOException {
        byte[] bytes = chunk.toByteArray();
        chunk.reset();
        if (bytes.length > 0 && error) {
            out.errors(bytes);
        } else if (bytes.length > 0) {
            out.output(bytes);
        }
    }
}
