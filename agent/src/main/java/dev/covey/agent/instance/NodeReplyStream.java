package dev.covey.agent.instance;

import com.google.protobuf.ByteString;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.Size;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/**
 * The response to one request from a master. The master waits 18 seconds for its first message, so
 * a long task calls {@link #begun} first. Thread-safe.
 */
public final class NodeReplyStream implements InstanceOperations.Output {

    private final String errand;
    private final BlockingBidiStream<NodeRequestInput, NodeReply> master;
    private boolean begun;
    private volatile boolean gone;

    NodeReplyStream(String errand, BlockingBidiStream<NodeRequestInput, NodeReply> master) {
        this.errand = errand;
        this.master = master;
    }

    /** Sends a message; throws if the caller has disconnected. */
    public synchronized void send(NodeReply.Builder message) throws IOException {
        if (!begun) {
            begun = true;
            message.setErrand(errand);
        }
        try {
            gone |= !master.send(message.build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            gone = true;
        }
        if (gone) {
            throw new IOException("the caller has disconnected");
        }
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
        return gone || master.isLost();
    }
}
