package dev.covey.master.wiring;

import com.google.protobuf.ByteString;
import dev.covey.master.platform.requests.NodeRequestSender;
import dev.covey.model.elastic.ForeignApplication;
import dev.covey.model.json.Json;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.server.NodeReplyListener;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import io.grpc.stub.CallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Workers that answer each request at once as a test says, or not at all. */
public final class FakeRequestWorker implements NodeRequestSender {

    /** The replies to a request; nothing for no answer. */
    public volatile Function<NodeRequest, List<NodeReply.Builder>> says = _ -> List.of();

    /** The same for replies that depend on the node that is asked. */
    public volatile BiFunction<String, NodeRequest, List<NodeReply.Builder>> nodeSays =
            (_, request) -> says.apply(request);

    /** What every worker has under Compose. */
    public volatile ForeignApplication underCompose = new ForeignApplication(List.of(), Map.of());

    /** Who answers, if it is not who was asked. */
    public volatile String impostor = "";

    public final List<NodeRequest> asked = new CopyOnWriteArrayList<>();
    public final List<NodeRequestInput> received = new CopyOnWriteArrayList<>();
    private volatile NodeReplyListener listener = (_, _) -> {};

    public void answersTo(NodeReplyListener master) {
        listener = master;
    }

    @Override
    public void offer(String node, NodeRequest request, BooleanSupplier claim) {
        if (!claim.getAsBoolean()) {
            return;
        }
        if (!request.hasFindCompose()) {
            asked.add(request);
        }
        List<NodeReply.Builder> all = request.hasFindCompose()
                ? List.of(NodeReply.newBuilder().setOutput(ByteString.copyFrom(Json.bytes(underCompose))))
                : nodeSays.apply(node, request);
        if (all.isEmpty()) {
            return;
        }
        BlockingBidiStream<NodeReply, NodeRequestInput> stream = new BlockingBidiStream<>(new InputRecorder());
        StreamObserver<NodeReply> speaking = stream.observer();
        all.getFirst().setRequestId(request.getId());
        all.forEach(each -> speaking.onNext(each.build()));
        speaking.onCompleted();
        listener.onReply(impostor.isEmpty() ? node : impostor, stream);
    }

    private final class InputRecorder extends CallStreamObserver<NodeRequestInput> {
        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void onNext(NodeRequestInput message) {
            received.add(message);
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
