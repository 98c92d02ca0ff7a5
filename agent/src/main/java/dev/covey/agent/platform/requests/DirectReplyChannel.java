package dev.covey.agent.platform.requests;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The channel of an interactive request, such as a shell. The request ends with its call. */
public final class DirectReplyChannel implements ReplyChannel {
    private final String request;
    private final BlockingBidiStream<NodeRequestInput, NodeReply> master;
    private boolean begun;

    public DirectReplyChannel(String request, BlockingBidiStream<NodeRequestInput, NodeReply> master) {
        this.request = request;
        this.master = master;
    }

    @Override
    public synchronized boolean send(NodeReply.Builder reply) throws InterruptedException {
        if (!begun) {
            begun = true;
            reply.setRequestId(request);
        }
        return master.send(reply.build());
    }

    @Override
    public boolean sendFile(Path file) throws IOException {
        throw new IOException("Only an operation can request a file.");
    }

    @Override
    public Optional<NodeRequestInput> next(Duration within) throws InterruptedException {
        Optional<NodeRequestInput> input = master.next(within);
        return master.isExhausted()
                ? Optional.of(NodeRequestInput.newBuilder().setEndOfInput(true).build())
                : input;
    }

    @Override
    public boolean isCancelled() {
        return master.isLost();
    }

    @Override
    public boolean isAttached() {
        return !master.isLost();
    }
}
