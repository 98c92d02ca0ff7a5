package dev.covey.master.guests.archives;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The new instance that a clone, an import or a restore creates.
 *
 * @param name The new instance's name.
 * @param node The worker that gets its volumes. Default: the worker that has the data, or else the one with the most
 *     room.
 * @param pool The pool of its volumes. Default: the pool of the same name if that worker has one.
 * @param running Whether it starts. Default: yes, unless one of its ports is taken.
 */
public record CopyInstanceRequest(
        String name, Optional<String> node, Optional<String> pool, Optional<Boolean> running) {

    /** Returns the command that checks this target and starts an operation, whose parameters include it. */
    public Command start(String id, String type, String verb, Record parameters) {
        Command start = new CheckedOperation(
                verb, new StartOperation(id, type, name, parameters), (resources, _) -> check(resources));
        return new KindCommand(start.kind(), verb, start.action(), context -> {
            context.actor().require(TokenScope.Verb.CREATE, GuestKinds.INSTANCE.plural());
            return start.plan(context);
        });
    }

    void check(Resources resources) {
        FieldChecks.name("name", name);
        if (resources.named(GuestKinds.INSTANCE, name).isPresent()) {
            throw new ProblemException(new Problem.AlreadyExists(GuestKinds.INSTANCE, name));
        }
        String _ = worker(resources, "", false);
    }

    /**
     * Chooses the worker and returns its id.
     *
     * @param near id of the worker that has the data; empty for none
     * @param machine whether it is known to be a virtual machine
     */
    String worker(Resources resources, String near, boolean machine) {
        WorkerInventory workers = new WorkerInventory(resources, _ -> false);
        Optional<PoolSpec> wanted =
                pool.map(each -> resources.find(GuestKinds.POOL, each).spec());
        Predicate<String> hasQemu =
                id -> ObservedNode.of(resources.view(), id).machines().isPresent();
        return node
                .map(each -> List.of(resources.find(CoreKinds.NODE, each).id()))
                .orElseGet(() -> resources.view().ids(CoreKinds.NODE))
                .stream()
                .filter(workers::isOpen)
                .filter(id -> wanted.map(spec -> spec.nodes().contains(id)).orElse(true))
                .filter(id -> !machine || hasQemu.test(id))
                .max(Comparator.<String, Boolean>comparing(near::equals)
                        .thenComparing(hasQemu::test)
                        .thenComparingLong(workers::freeDiskBytes))
                .orElseThrow(this::noWorker);
    }

    private ProblemException noWorker() {
        return CommandPreconditions.conflict(
                "no_worker",
                "Cannot place the instance: it needs %s that is ready, accepts such an instance and has the pool."
                                .formatted(node.map("worker '%s'"::formatted).orElse("a worker"))
                        + " See 'covey node list'.");
    }
}
