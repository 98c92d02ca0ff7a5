package dev.covey.master.guests.archives;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.requests.UploadQueues;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Transfers an archive from a source to a sink. If possible, one worker is both the source and the sink. Otherwise this
 * master forwards the compressed archive between two workers. A resumed job continues at the position that the sink has
 * reached. For a job's thread, which must close the transfer.
 */
public final class ArchiveTransfer implements AutoCloseable {
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(2);

    /** The position of the end of input, which follows any other. */
    private static final long END = Long.MAX_VALUE;

    private final JobContext job;
    private final JobRequest sink;
    private Runnable closeSource = () -> {};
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

        private JobRequest start(JobContext job, String step, NodeRequestBroker broker) throws InterruptedException {
            return broker.start(job, step, node, NodeRequest.newBuilder().setArchive(request));
        }

        @Override
        public String toString() {
            return "End[" + node + "]";
        }
    }

    private interface Pump {
        void run() throws InterruptedException;
    }

    private ArchiveTransfer(JobContext job, JobRequest sink) {
        this.job = job;
        this.sink = sink;
    }

    /**
     * Starts or resumes a transfer between workers.
     *
     * @param step names the transfer within the operation's attempt
     */
    public static ArchiveTransfer between(
            JobContext job, String step, End source, End sink, NodeRequestBroker broker, Executor threads)
            throws InterruptedException {
        if (source.node().equals(sink.node())) {
            ArchiveRequest both =
                    source.request().toBuilder().mergeFrom(sink.request()).build();
            return new ArchiveTransfer(job, new End(sink.node(), both).start(job, step, broker));
        }
        ArchiveTransfer transfer = new ArchiveTransfer(job, sink.start(job, step, broker));
        long position = transfer.sink.inputPosition();
        if (position == END) {
            return transfer;
        }
        try {
            JobRequest from = position == 0
                    ? source.start(job, step + " source", broker)
                    : broker.resume(job, step + " source", source.node(), position);
            transfer.closeSource = from::close;
            threads.execute(() -> transfer.feed(() -> transfer.relay(from)));
            return transfer;
        } catch (ProblemException | InterruptedException e) {
            transfer.close();
            throw e;
        }
    }

    /** Starts or resumes a transfer of a file of this size, which a client uploads. */
    static ArchiveTransfer uploaded(JobContext job, long bytes, End sink, NodeRequestBroker broker, Executor threads)
            throws InterruptedException {
        ArchiveTransfer transfer = new ArchiveTransfer(job, sink.start(job, "upload", broker));
        long position = Math.min(bytes, transfer.sink.inputPosition());
        UploadQueues.Upload upload = broker.uploads().open(job.operation(), position);
        transfer.closeSource = upload::close;
        threads.execute(() -> transfer.feed(() -> transfer.relay(upload, position, bytes)));
        return transfer;
    }

    /** The sink notices an archive that ends early, and then fails. */
    private void feed(Pump pump) {
        try {
            try {
                pump.run();
            } catch (ProblemException e) {
                if (job.isSuspended()) {
                    return;
                }
                sourceFailure = e.problem().message();
            }
            var _ = sink.send(END, NodeRequestInput.newBuilder().setEndOfInput(true));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The source keeps its output until the sink has read it, so that any master can go on. */
    private void relay(JobRequest from) throws InterruptedException {
        NodeReply reply = from.nextUnacknowledged();
        while (!reply.hasExitCode() && sink.send(reply.getSequence(), MessageBytes.outputAsInput(reply))) {
            from.acknowledge(sink.inputPosition());
            reply = from.nextUnacknowledged();
        }
    }

    private void relay(UploadQueues.Upload upload, long position, long bytes) throws InterruptedException {
        for (long sent = position; sent < bytes; ) {
            byte[] chunk = upload.next(UPLOAD_TIMEOUT)
                    .orElseThrow(() -> new ProblemException(new Problem.Failed(
                            "node_request_failed", "The upload stopped. Import the file" + " again.")));
            sent += chunk.length;
            if (!sink.send(sent, MessageBytes.inputMessage(chunk))) {
                return;
            }
        }
    }

    /** Returns the request to the sink's worker. */
    public JobRequest sink() {
        return sink;
    }

    /** Waits for the sink's next reply; throws the failure of either end. */
    public NodeReply next() throws InterruptedException {
        try {
            return sink.next();
        } catch (ProblemException e) {
            throw sourceFailure.isEmpty() || job.isSuspended()
                    ? e
                    : new ProblemException(new Problem.Failed("node_request_failed", sourceFailure));
        }
    }

    @Override
    public void close() {
        sink.close();
        closeSource.run();
    }
}
