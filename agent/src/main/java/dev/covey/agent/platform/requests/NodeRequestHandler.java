package dev.covey.agent.platform.requests;

import dev.covey.agent.platform.session.NodeRequestListener;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the masters' requests to a worker, each with the task for its type. Thread-safe. */
public final class NodeRequestHandler implements NodeRequestListener {

    /** Further requests are rejected, because each takes a thread and an engine connection. */
    private static final int MAX_CONCURRENT = 32;

    private final Function<NodeRequest.TaskCase, Optional<NodeTask>> handlers;
    private final TaskRunner tasks;
    private final ResumableRequests resumable;
    private final Semaphore free = new Semaphore(MAX_CONCURRENT);

    /** Creates a handler that runs requests on {@code tasks}. */
    public NodeRequestHandler(Map<NodeRequest.TaskCase, NodeTask> handlers, TaskRunner tasks) {
        this(type -> Optional.ofNullable(handlers.get(type)), tasks);
    }

    /** Creates a handler that looks up each request's task when it runs the request. The lookup may block. */
    public NodeRequestHandler(Function<NodeRequest.TaskCase, Optional<NodeTask>> handlers, TaskRunner tasks) {
        this.handlers = handlers;
        this.tasks = tasks;
        this.resumable = new ResumableRequests(tasks);
    }

    @Override
    public void onSession(Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> calls) {
        resumable.onSession(calls);
    }

    /** Uses platform threads, because tasks hash disks and call native code. */
    @Override
    public void onRequest(NodeRequest request, Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> answer) {
        if (request.hasAttachment()) {
            resumable
                    .attach(request, answer)
                    .ifPresent(begun -> tasks.executeHeavy(() -> runResumable(request, begun)));
        } else {
            tasks.executeHeavy(() -> runDirect(request, answer));
        }
    }

    private void runResumable(NodeRequest request, ResumableRequest channel) {
        NodeReply.Builder result = failure("The task failed unexpectedly. See the worker's log.");
        try {
            result = execute(request, new NodeReplyStream(channel));
        } finally {
            channel.finish(result);
        }
    }

    private void runDirect(NodeRequest request, Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> answer) {
        try (BlockingBidiStream<NodeRequestInput, NodeReply> master = answer.get()) {
            NodeReplyStream reply = new NodeReplyStream(new DirectReplyChannel(request.getId(), master));
            reply.send(execute(request, reply));
        } catch (IOException e) {
            // The caller has disconnected.
        }
    }

    private NodeReply.Builder execute(NodeRequest request, NodeReplyStream reply) {
        NodeTask task = handlers.apply(request.getTaskCase()).orElse(null);
        if (task == null) {
            return failure("The worker runs an older version of Covey.");
        }
        if (!free.tryAcquire()) {
            return failure("Too many requests are running on the worker. Try again later.");
        }
        try {
            return NodeReply.newBuilder().setExitCode(task.run(request, reply));
        } catch (TaskException | IOException | ProblemException e) {
            return failure(TaskException.reason(e));
        } finally {
            free.release();
        }
    }

    private static NodeReply.Builder failure(String why) {
        return NodeReply.newBuilder().setFailure(why);
    }
}
