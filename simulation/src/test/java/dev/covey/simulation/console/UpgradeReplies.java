package dev.covey.simulation.console;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.UpgradeReport;
import io.grpc.stub.CallStreamObserver;

/** Answers the question about versions for every node: it runs 0.3.0 and has kept 0.2.9. Thread-safe. */
final class UpgradeReplies extends CallStreamObserver<NodeRequestInput> {

    private UpgradeReplies() {}

    /** Returns the stream that a node opens for that request. */
    static BlockingBidiStream<NodeReply, NodeRequestInput> to(NodeRequest request) {
        UpgradeReport.Builder report = UpgradeReport.newBuilder()
                .setVersion("0.3.0")
                .setPreviousVersion("0.2.9")
                .setArchitecture("amd64");
        var stream = new BlockingBidiStream<NodeReply, NodeRequestInput>(new UpgradeReplies());
        var node = stream.observer();
        node.onNext(NodeReply.newBuilder()
                .setRequestId(request.getId())
                .setUpgrade(report)
                .build());
        node.onCompleted();
        return stream;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void onNext(NodeRequestInput message) {}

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
