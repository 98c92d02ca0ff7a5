package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.model.Resource;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.task.TaskRunner;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a node's next key before a certificate is issued for that key. If the node is a master, the registration
 * must first reach the disks of all masters, because a master that returns from an outage must recognise whichever
 * master leads by then. Safe from any thread; does not block.
 */
public final class NextKeys {

    private static final Logger LOG = LoggerFactory.getLogger(NextKeys.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** etcd writes applied entries to its database file with a delay. */
    private static final Duration NOTED = Duration.ofSeconds(3);

    private final CommandRunner commands;
    private final QuorumMembership quorum;
    private final IdGenerator ids;
    private final TaskRunner tasks;
    private final ConcurrentHashMap<String, CompletableFuture<Void>> waiting = new ConcurrentHashMap<>();

    /** Creates an instance that records keys through these commands. */
    public NextKeys(CommandRunner commands, QuorumMembership quorum, IdGenerator ids, TaskRunner tasks) {
        this.commands = commands;
        this.quorum = quorum;
        this.ids = ids;
        this.tasks = tasks;
    }

    /** Completes once a node's new key may be certified; fails if no rotation was requested. */
    public CompletionStage<Void> accept(Resource<NodeSpec, NodeStatus> node, String pin) {
        CompletionStage<?> accepted = run(new AcceptKey(node.id(), pin));
        return node.spec().mayVote() ? accepted.thenCompose(_ -> known(node.id())) : accepted.thenAccept(_ -> {});
    }

    /** Completes the rotation of a node that has presented its new key. */
    public void replaced(String node) {
        var _ = run(new CompleteKeyRotation(node)).whenComplete((_, failure) -> {
            if (failure != null) {
                LOG.info("node {} keeps both keys for now", node, failure);
            }
        });
    }

    private CompletionStage<?> run(Command command) {
        String id = ids.id();
        return commands.run(
                new CommandActor("covey", AccessRole.ADMIN),
                new IdempotencyKey(id, id.getBytes(StandardCharsets.UTF_8)),
                command);
    }

    /** Waits for replication to all members. Concurrent callers share one poll. */
    private CompletableFuture<Void> known(String node) {
        return waiting.computeIfAbsent(node, _ -> {
            CompletableFuture<Void> known = new CompletableFuture<>();
            long entry = quorum.view().committed();
            tasks.execute(() -> poll(node, entry, known));
            return known;
        });
    }

    private void poll(String node, long entry, CompletableFuture<Void> known) {
        if (allHave(entry, quorum.view())) {
            tasks.after(NOTED, () -> {
                waiting.remove(node);
                known.complete(null);
            });
        } else {
            tasks.after(POLL_INTERVAL, () -> poll(node, entry, known));
        }
    }

    /** Whether an entry of the log is on the disks of all members; only the leader knows. */
    private static boolean allHave(long entry, QuorumView view) {
        return view.leader().filter(view.self()::equals).isPresent()
                && view.members().stream()
                        .filter(member -> !member.leads())
                        .allMatch(member -> view.isReachable(member)
                                && member.lag().isPresent()
                                && view.committed() - member.lag().getAsLong() >= entry);
    }
}
