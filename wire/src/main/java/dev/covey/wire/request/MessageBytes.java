package dev.covey.wire.request;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import java.nio.ByteBuffer;

/** Converts the byte payloads of node requests for callers that do not depend on protobuf. */
public final class MessageBytes {

    private MessageBytes() {}

    /** Returns a read-only view without copying. */
    public static ByteBuffer of(ByteString bytes) {
        return bytes.asReadOnlyByteBuffer();
    }

    /** Turns one node's output into another's input, without copying. */
    public static NodeRequestInput.Builder outputAsInput(NodeReply reply) {
        return NodeRequestInput.newBuilder().setInput(reply.getOutput());
    }

    /** Wraps a command's standard input in a message. */
    public static NodeRequestInput.Builder inputMessage(byte[] input) {
        return NodeRequestInput.newBuilder().setInput(ByteString.copyFrom(input));
    }
}
