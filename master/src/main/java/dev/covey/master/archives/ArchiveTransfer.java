package dev.covey.master.archives;

import dev.covey.master.instances.NodeRequestBroker;
import dev.covey.master.instances.UploadQueues;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * An archive on its way from a source to a sink. One worker does both if it can; otherwise this
 * master passes the compressed archive on. For a job's thread, which must close it.
 */
public final class ArchiveTransfer implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(2);

    private final NodeRequestBroker.ActiveRequest sink;
    private final Runnable closeSource;
    private volatile String sourceFailure = "";

    /**
     * A source or a sink.
     *
     * @param node id of its worker
     */
    public record End(String node, ArchiveRequest request) {
        /** Starts this end alone, so that the archive is the request's input or output. */
        public NodeRequestBroker.ActiveRequest start(NodeRequestBroker broker) {
            return broker.ask(node, NodeRequest.newBuilder().setArchive(request));
        }

        @Override
        public String toString() {
            return "End[" + node + "]";
        }
    }

    private interface Pump {
        /** Returns why the source failed; empty if it did not. */
        String run() throws InterruptedException;
    }

    private ArchiveTransfer(NodeRequestBroker.ActiveRequest sink, Runnable closeSource) {
        this.sink = sink;
        this.closeSource = closeSource;
    }

    /** Starts a transfer between workers. */
    public static ArchiveTransfer between(
            End source, End sink, NodeRequestBroker broker, Executor threads) {
        if (source.node().equals(sink.node())) {
            ArchiveRequest both = source.request().toBuilder().mergeFrom(sink.request()).build();
            return new ArchiveTransfer(new End(sink.node(), both).start(broker), () -> {});
        }
        NodeRequestBroker.ActiveRequest from = source.start(broker);
        ArchiveTransfer transfer = into(sink, broker, from::close);
        threads.execute(() -> transfer.feed(() -> transfer.relay(from)));
        return transfer;
    }

    /** Starts a transfer of a file of this size, which a client uploads. */
    static ArchiveTransfer uploaded(
            String operation, long bytes, End sink, NodeRequestBroker broker, Executor threads) {
        UploadQueues.Upload upload = broker.uploads().open(operation);
        ArchiveTransfer transfer = into(sink, broker, upload::close);
        threads.execute(() -> transfer.feed(() -> transfer.relay(upload, bytes)));
        return transfer;
    }

    private static ArchiveTransfer into(End sink, NodeRequestBroker broker, Runnable closeSource) {
        try {
            return new ArchiveTransfer(sink.start(broker), closeSource);
        } catch (ProblemException e) {
            closeSource.run();
            throw e;
        }
    }

    /** The sink notices an archive that ends early, and then fails. */
    private void feed(Pump pump) {
        try {
            sourceFailure = pump.run();
            var _ = sink.stream().send(NodeRequestInput.newBuilder().setEndOfInput(true).build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String relay(NodeRequestBroker.ActiveRequest from) throws InterruptedException {
        while (!sink.stream().isLost() && !from.stream().isExhausted()) {
            NodeReply reply =
                    from.stream().next(POLL_INTERVAL).orElse(NodeReply.getDefaultInstance());
            if (reply.hasExitCode() || reply.hasFailure()) {
                return reply.getFailure();
            }
            if (reply.hasOutput()) {
                var _ = sink.stream().send(MessageBytes.outputAsInput(reply).build());
            }
        }
        return sink.stream().isLost() ? "" : "The worker that was sending it disconnected.";
    }

    private String relay(UploadQueues.Upload upload, long bytes) throws InterruptedException {
        long sent = 0;
        while (sent < bytes && !sink.stream().isLost()) {
            Optional<byte[]> chunk = upload.next(UPLOAD_TIMEOUT);
            if (chunk.isEmpty()) {
                return "The upload stopped. Import the file again.";
            }
            var _ = sink.stream().send(MessageBytes.inputMessage(chunk.get()).build());
            sent += chunk.get().length;
        }
        return "";
    }

    /** Returns the request to the sink's worker. */
    NodeRequestBroker.ActiveRequest sink() {
        return sink;
    }

    /** Waits for the sink's next reply; throws the failure of either end. */
    public NodeReply next(JobContext job) throws InterruptedException {
        try {
            return sink.next(job);
        } catch (ProblemException e) {
            throw sourceFailure.isEmpty()
                    ? e
                    : new ProblemException(new Problem.Failed("errand_failed", sourceFailure));
        }
    }

    @Override
    public void close() {
        sink.close();
        closeSource.run();
    }
}
