package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.requests.TaskOutput;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/**
 * Streams the input and output of a process in a container (Docker Engine API 1.41, "Hijacking" and "Stream format"),
 * or of a TCP connection to it. The input can end before the output. Input and output may each use their own thread.
 */
final class ExecStream implements AutoCloseable {

    private static final int MAX_LINE = 8 << 10;
    private static final int MAX_LINES = 100;
    private static final int CHUNK_BYTES = 32 << 10;
    private static final int ERRORS = 2;

    private final SocketChannel channel;
    private final OutputStream stdin;
    private final DataInputStream response;
    private final boolean framed;

    /** Takes a connection that carries the bytes as they are, unless they are {@code framed}. */
    ExecStream(SocketChannel channel, boolean framed) {
        this.channel = channel;
        this.stdin = Channels.newOutputStream(channel);
        this.response = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
        this.framed = framed;
    }

    /** Starts a previously created command and attaches to it. */
    static ExecStream ofCommand(SocketChannel engine, String command, boolean terminal) throws IOException {
        ExecStream stream = new ExecStream(engine, !terminal);
        stream.upgrade("/exec/%s/start".formatted(command), "{\"Detach\":false,\"Tty\":%s}".formatted(terminal));
        return stream;
    }

    /** Attaches to the main process of a container until that ends. */
    static ExecStream ofContainer(SocketChannel engine, String container) throws IOException {
        ExecStream stream = new ExecStream(engine, true);
        stream.upgrade("/containers/%s/attach?stream=1&stdin=1&stderr=1".formatted(container), "");
        return stream;
    }

    private void upgrade(String path, String body) throws IOException {
        String request =
                "POST /v1.41%s HTTP/1.1\r\nHost: engine\r\nConnection: Upgrade\r\nUpgrade: tcp\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(path, body.length(), body);
        stdin.write(request.getBytes(StandardCharsets.US_ASCII));
        String status = line();
        if (!status.matches("HTTP/1\\.1 (101|200).*")) {
            close();
            throw new IOException("the engine responded with " + status);
        }
        for (int lines = 0; !line().isEmpty(); lines++) {
            if (lines == MAX_LINES) {
                throw new IOException("the engine sent too many header lines");
            }
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = response.read(); next != '\n'; next = response.read()) {
            if (next < 0 || line.length() == MAX_LINE) {
                throw new EOFException("the engine closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Copies all input to the command, then signals the end of input. */
    void copyInput(InputStream in) throws IOException {
        byte[] piece = new byte[CHUNK_BYTES];
        for (int n = in.read(piece); n >= 0; n = in.read(piece)) {
            stdin.write(piece, 0, n);
        }
        channel.shutdownOutput();
    }

    /** Copies the command's output until it ends. */
    void copyOutput(TaskOutput out) throws IOException {
        byte[] piece = new byte[CHUNK_BYTES];
        if (!framed) {
            for (int n = response.read(piece); n >= 0; n = response.read(piece)) {
                out.output(java.util.Arrays.copyOf(piece, n));
            }
            return;
        }
        copyFrames(response, out::output, out::errors);
    }

    /** Receives the chunks of one stream. */
    @FunctionalInterface
    private interface Chunks {
        void accept(byte[] bytes) throws IOException;
    }

    /** Splits the frames of a command into standard output and standard error. */
    private static void copyFrames(InputStream frames, Chunks output, Chunks errors) throws IOException {
        DataInputStream response = new DataInputStream(frames);
        for (int kind = response.read(); kind >= 0; kind = response.read()) {
            response.skipNBytes(3);
            for (int left = response.readInt(); left > 0; ) {
                byte[] some = response.readNBytes(Math.min(left, CHUNK_BYTES));
                if (some.length == 0) {
                    throw new EOFException("the output ended unexpectedly");
                }
                left -= some.length;
                (kind == ERRORS ? errors : output).accept(some);
            }
        }
    }

    /** Detaches immediately and unblocks waiting threads. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
