package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Handles users' requests about instances: logs, commands, restarts, snapshots and image pulls.
 *
 * @param operations returns the operations of the engine that has an instance, by its id
 * @param scratch holds images on their way to a master
 */
public record InstanceTasks(
        DesiredState desired, Function<String, InstanceOperations> operations, RestartRequests restarts, Path scratch) {

    /** Connections stay open for hours, and must leave room for the worker's other requests. */
    private static final int MAX_CONNECTIONS = 12;

    /** Returns the tasks by the type of request. */
    public Map<NodeRequest.TaskCase, NodeTask> all() {
        Semaphore connections = new Semaphore(MAX_CONNECTIONS);
        return Map.of(
                NodeRequest.TaskCase.READ_LOG,
                this::readLog,
                NodeRequest.TaskCase.RUN_COMMAND,
                this::runCommand,
                NodeRequest.TaskCase.CONNECT,
                (request, reply) -> connect(request, reply, connections),
                NodeRequest.TaskCase.RESTART,
                this::restart,
                NodeRequest.TaskCase.SNAPSHOT,
                this::snapshot,
                NodeRequest.TaskCase.PULL,
                this::pull);
    }

    private int readLog(NodeRequest request, NodeReplyStream reply) throws InstanceException {
        operations.apply(request.getInstance()).readLog(request.getInstance(), request.getReadLog(), reply);
        return 0;
    }

    private int runCommand(NodeRequest request, NodeReplyStream reply) throws InstanceException {
        return operations
                .apply(request.getInstance())
                .run(request.getInstance(), request.getRunCommand(), reply::input, reply);
    }

    private int connect(NodeRequest request, NodeReplyStream reply, Semaphore free) throws InstanceException {
        if (!free.tryAcquire()) {
            throw new InstanceException(
                    "The worker already relays %d connections. Close one.".formatted(MAX_CONNECTIONS));
        }
        try {
            operations
                    .apply(request.getInstance())
                    .connect(request.getInstance(), request.getConnect().getPort(), reply::input, reply);
            return 0;
        } finally {
            free.release();
        }
    }

    private int restart(NodeRequest request, NodeReplyStream reply) throws InstanceException {
        Optional<Item> assigned = desired.get(InstanceReconciler.PREFIX + request.getInstance());
        if (assigned.isPresent()) {
            operations.apply(request.getInstance()).checkRestart(assigned.get().getInstance());
        }
        restarts.restart(request.getInstance());
        return 0;
    }

    private int snapshot(NodeRequest request, NodeReplyStream reply) throws InstanceException, IOException {
        new ImageExporter(operations.apply(request.getInstance()), scratch).snapshot(request.getInstance(), reply);
        return 0;
    }

    private int pull(NodeRequest request, NodeReplyStream reply) throws InstanceException {
        operations.apply("").pull(request.getPull(), scratch, reply);
        return 0;
    }
}
