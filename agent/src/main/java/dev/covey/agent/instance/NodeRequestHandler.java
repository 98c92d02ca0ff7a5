package dev.covey.agent.instance;

import com.google.protobuf.ByteString;
import dev.covey.agent.session.NodeRequestListener;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.FirewallReport;
import dev.covey.wire.v1.InspectFirewall;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Handles the masters' requests to a worker: instance logs, commands, restarts, snapshots and image
 * pulls. Thread-safe.
 */
public final class NodeRequestHandler implements NodeRequestListener {

    /** Further requests are rejected, because each takes a thread and an engine connection. */
    private static final int MAX_CONCURRENT = 16;

    private final InstanceOperations operations;
    private final RestartRequests restarts;
    private final ImageExporter images;
    private final Function<InspectFirewall, FirewallReport> firewall;
    private final TaskRunner tasks;
    private final Semaphore free = new Semaphore(MAX_CONCURRENT);

    /** Creates a handler that runs requests on {@code tasks}. */
    public NodeRequestHandler(
            InstanceOperations operations,
            RestartRequests restarts,
            ImageExporter images,
            Function<InspectFirewall, FirewallReport> firewall,
            TaskRunner tasks) {
        this.firewall = firewall;
        this.operations = operations;
        this.restarts = restarts;
        this.images = images;
        this.tasks = tasks;
    }

    @Override
    public void onRequest(
            NodeRequest errand, Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> answer) {
        tasks.execute(
                () -> {
                    boolean isFree = free.tryAcquire();
                    try (BlockingBidiStream<NodeRequestInput, NodeReply> master = answer.get()) {
                        Reply reply = new Reply(errand.getId(), master);
                        if (isFree) {
                            execute(errand, master, reply);
                        } else {
                            reply.failed(
                                    "Too many requests are running on the worker. Try again"
                                            + " later.");
                        }
                    } catch (IOException e) {
                        // The caller has disconnected.
                    } finally {
                        if (isFree) {
                            free.release();
                        }
                    }
                });
    }

    private void execute(
            NodeRequest errand, BlockingBidiStream<NodeRequestInput, NodeReply> master, Reply reply)
            throws IOException {
        String instance = errand.getInstance();
        try {
            switch (errand.getTaskCase()) {
                case READ_LOG -> {
                    operations.readLog(instance, errand.getReadLog(), reply);
                    reply.exited(0);
                }
                case RUN_COMMAND ->
                        reply.exited(
                                operations.run(
                                        instance,
                                        errand.getRunCommand(),
                                        resized -> new RemoteStdin(master, resized),
                                        reply));
                case RESTART -> {
                    restarts.restart(instance);
                    reply.exited(0);
                }
                case SNAPSHOT -> {
                    images.snapshot(instance, reply);
                    reply.exited(0);
                }
                case PULL -> {
                    images.pull(errand.getPull(), reply);
                    reply.exited(0);
                }
                case INSPECT_FIREWALL ->
                        reply.send(
                                NodeReply.newBuilder()
                                        .setFirewall(firewall.apply(errand.getInspectFirewall())));
                default -> reply.failed("The worker runs an older version of Covey.");
            }
        } catch (InstanceException e) {
            reply.failed(String.valueOf(e.getMessage()));
        }
    }

    /** Streams the response to one request back to the caller. */
    private static final class Reply implements ImageExporter.Output {
        private final String errand;
        private final BlockingBidiStream<NodeRequestInput, NodeReply> master;
        private boolean begun;
        private volatile boolean gone;

        Reply(String errand, BlockingBidiStream<NodeRequestInput, NodeReply> master) {
            this.errand = errand;
            this.master = master;
        }

        private synchronized void send(NodeReply.Builder said) throws IOException {
            if (!begun) {
                begun = true;
                said.setErrand(errand);
            }
            try {
                gone |= !master.send(said.build());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                gone = true;
            }
            if (gone) {
                throw new IOException("the caller has disconnected");
            }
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
        public void content(Content content) throws IOException {
            send(NodeReply.newBuilder().setContent(content));
        }

        void exited(int code) throws IOException {
            send(NodeReply.newBuilder().setExitCode(code));
        }

        void failed(String why) throws IOException {
            send(NodeReply.newBuilder().setFailure(why));
        }

        @Override
        public boolean isDisconnected() {
            return gone || master.isLost();
        }
    }
}
