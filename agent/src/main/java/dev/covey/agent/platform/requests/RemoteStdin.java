package dev.covey.agent.platform.requests;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.Size;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The standard input of a command in an instance, read from the master's stream. Reading also delivers terminal resize
 * events.
 */
final class RemoteStdin extends InputStream {

    private static final Duration POLL_TIMEOUT = Duration.ofMinutes(1);

    private final ReplyChannel master;
    private final Consumer<Size> resized;
    private ByteString left = ByteString.EMPTY;
    private boolean ended;

    RemoteStdin(ReplyChannel master, Consumer<Size> resized) {
        this.master = master;
        this.resized = resized;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (left.isEmpty() && !ended) {
            receive();
        }
        if (left.isEmpty()) {
            return -1;
        }
        int count = Math.min(length, left.size());
        left.substring(0, count).copyTo(to, offset);
        left = left.substring(count);
        return count;
    }

    private void receive() throws IOException {
        try {
            Optional<NodeRequestInput> nextInput = master.next(POLL_TIMEOUT);
            if (nextInput.isEmpty()) {

                return;
            }
            switch (nextInput.get().getWhatCase()) {
                case INPUT -> left = nextInput.get().getInput();
                case END_OF_INPUT -> ended = true;
                case SIZE -> resized.accept(nextInput.get().getSize());
                case ACKNOWLEDGED, RELEASE, WHAT_NOT_SET -> {}
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
