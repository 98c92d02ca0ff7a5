package dev.covey.agent.platform.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Sends requests to a daemon's Unix socket, each on a connection of its own. Blocking and thread-safe. */
public record ControlSocket(Path path) {

    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final long TIMEOUT_MILLIS = 10_000;

    /**
     * Sends one short line, and returns up to 16 MiB that the daemon writes before it closes the connection.
     *
     * @throws IOException if no daemon listens, or it is silent for ten seconds
     */
    public String ask(String line) throws IOException {
        // The daemon owns the directory: a symlink there must not lead the agent to another socket.
        if (Files.isSymbolicLink(path)) {
            throw new IOException(path + " is a symlink");
        }
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
                Selector selector = Selector.open()) {
            channel.configureBlocking(false);
            channel.connect(UnixDomainSocketAddress.of(path));
            ByteBuffer question = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.US_ASCII));
            while (question.hasRemaining()) {
                channel.write(question);
            }
            channel.register(selector, SelectionKey.OP_READ);
            ByteArrayOutputStream answer = new ByteArrayOutputStream();
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            while (answer.size() < MAX_RESPONSE_BYTES && channel.read(buffer.clear()) >= 0) {
                answer.write(buffer.array(), 0, buffer.position());
                if (selector.select(_ -> {}, TIMEOUT_MILLIS) == 0) {
                    throw new IOException("timed out");
                }
            }
            return answer.toString(StandardCharsets.UTF_8).strip();
        }
    }
}
