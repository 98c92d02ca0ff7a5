package dev.covey.agent.platform.requests;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.Size;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The response to one request from a master. The master waits 18 seconds for the first message of an interactive
 * request, so a long task calls {@link #begun} first. A request that belongs to an operation survives a lost session.
 * The caller of such a request counts as disconnected only when it cancels the request. Thread-safe.
 */
public final class NodeReplyStream implements TaskOutput {
    private final ReplyChannel master;

    private volatile boolean gone;

    public NodeReplyStream(ReplyChannel master) {
        this.master = master;
    }

    /** Sends a message; throws if the caller has disconnected. */
    public void send(NodeReply.Builder message) throws IOException {
        try {
            require(!gone && master.send(message));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            require(false);
        }
    }

    /** Sends a file as output, which the next master can read again. The file may be deleted. */
    public void sendFile(Path file) throws IOException {
        require(master.sendFile(file));
    }

    private void require(boolean sent) throws IOException {
        if (!sent) {
            gone = true;
            throw new IOException("The request was cancelled, or its caller has disconnected.");
        }
    }

    /** Returns whether a master is receiving the replies now. */
    public boolean isAttached() {
        return master.isAttached();
    }

    /** Returns what the caller sends, for one thread to read. */
    public InputStream input(Consumer<Size> resized) {
        return new RemoteStdin(master, resized);
    }

    @Override
    public void begun() throws IOException {
        send(NodeReply.newBuilder());
    }

    @Override
    public void output(byte[] bytes) throws IOException {
        send(NodeReply.newBuilder().setOutput(ByteString.copyFrom(bytes)));
    }

    @Override
    public void errors(byte[] bytes) throws IOException {
        send(NodeReply.newBuilder().setErrors(ByteString.copyFrom(bytes)));
    }

    @Override
    public boolean isDisconnected() {
        return gone || master.isCancelled();
    }
}
