package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.RebootReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One master's run of a {@link RebootJob}. Blocks; for one thread, used once. */
final class RollingReboot {

    /** How long the workloads must stay in order. Controllers need a moment to act on a node's first report. */
    private static final Duration STABLE = Duration.ofSeconds(5);

    /** A migration has its own limits. */
    private static final Duration MIGRATION_TIMEOUT = Duration.ofDays(1);

    private static final int MAX_NAMED = 5;

    private final RebootJob job;
    private final JobContext context;
    private final RebootJob.Parameters options;
    private final RollingRestart rolling;
    private final Duration timeout;

    RollingReboot(RebootJob job, JobContext context) {
        this.job = job;
        this.context = context;
        this.options = context.parameters(RebootJob.Parameters.class);
        this.rolling = new RollingRestart(context, job.quorum(), job.clock(), job.pause(), RollingReboot::stopped);
        this.timeout = Duration.ofSeconds(options.timeoutSeconds());
    }

    String run() throws InterruptedException {
        context.stage(RebootJob.REBOOT);
        new UpgradeState(context.resources()).requireIdle(context.operation());
        for (RebootProgress progress = progress(); !progress.remaining().isEmpty(); progress = progress()) {
            String id = progress.remaining().getFirst();
            var node = context.resources().get(CoreKinds.NODE, id);
            if (node.isPresent()) {
                visit(id, node.get().name(), progress);
            }
            save("done " + id, progress.next());
        }
        return "%s %srebooted%s"
                .formatted(
                        PluralForms.count(options.nodes(), "machine"),
                        options.update() ? "updated and " : "",
                        options.ifNeeded() ? " if needed" : "");
    }

    private RebootProgress progress() {
        return RebootProgress.of(context.resources(), context.operation())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "superseded", "A later reboot has replaced this one. Run 'covey node reboot' again."));
    }

    private void save(String step, RebootProgress progress) throws InterruptedException {
        context.step();
        job.steps().run(context, step, new RebootProgress.Save(progress));
    }

    private void visit(String node, String name, RebootProgress progress) throws InterruptedException {
        // A node that is still in the recorded boot has not got the order, and must wait for its turn again.
        Optional<RebootProgress.Before> ordered = progress.first().filter(before -> !isStillUp(node, before));
        if (ordered.isEmpty()) {
            ordered = order(node, name, progress);
        }
        if (ordered.isPresent()) {
            awaitReturn(node, name, ordered.get());
        }
    }

    private boolean isStillUp(String node, RebootProgress.Before before) {
        return isReady(node)
                && job.nodes()
                        .tryReport(node)
                        .filter(report -> report.getBoot().equals(before.boot()))
                        .isPresent();
    }

    private boolean isReady(String node) {
        return context.resources()
                .get(CoreKinds.NODE, node)
                .filter(each -> UpgradeState.state(each) == NodeStatus.State.READY)
                .isPresent();
    }

    private Optional<RebootReport> reportIfReady(String node) {
        return isReady(node) ? job.nodes().tryReport(node) : Optional.empty();
    }

    /** Updates a node and orders its reboot. Returns empty if it needs none. */
    private Optional<RebootProgress.Before> order(String node, String name, RebootProgress progress)
            throws InterruptedException {
        RebootReport report = awaitReport(node, name);
        Optional<RebootProgress.Before> recorded = progress.first().or(progress::beforeUpdate);
        RebootProgress.Before found = recorded.isPresent() ? recorded.get() : observe(node, name, report);
        if (options.update() && progress.first().isEmpty()) {
            save("before update " + node, progress.updating(found));
            update(node, name);
            report = awaitReport(node, name);
            awaitWorkloads(node, name, "has installed its updates", found);
        }
        if (options.ifNeeded() && !report.getNeeded()) {
            context.log("'%s' needs no reboot".formatted(name));
            return Optional.empty();
        }
        rolling.awaitTurn(node, name);
        var before = progress.first()
                .filter(hasBoot(report))
                .orElse(new RebootProgress.Before(report.getBoot(), found.impaired(), guestsOn(node), found.working()));
        save("reboot " + Sha256Digests.hex(node + before.boot()).substring(0, 16), progress.rebooting(before));
        context.log("rebooting '%s'".formatted(name));
        job.nodes().reboot(node, before.boot());
        return Optional.of(before);
    }

    private RebootReport awaitReport(String node, String name) throws InterruptedException {
        return rolling.await(name, "answer", timeout, () -> reportIfReady(node));
    }

    private RebootProgress.Before observe(String node, String name, RebootReport report) throws InterruptedException {
        List<String> working =
                rolling.await(name, "answer", timeout, () -> job.nodes().tryWorking(node));
        return new RebootProgress.Before(report.getBoot(), impaired(), guestsOn(node), working);
    }

    private Map<String, String> guestsOn(String node) {
        Resources resources = context.resources();
        return job.workloads()
                .ask(product -> product.displacedByReboot(resources, node))
                .collect(Collectors.toMap(Resource::id, Resource::name));
    }

    private static Predicate<RebootProgress.Before> hasBoot(RebootReport report) {
        return before -> before.boot().equals(report.getBoot());
    }

    /** The stored result keeps a master that takes over from running the package manager again. */
    private void update(String node, String name) throws InterruptedException {
        String _ = job.steps().once(context, "update " + node, () -> {
            context.log("installing updates on '%s'".formatted(name));
            try {
                job.nodes().update(context, node);
            } catch (ProblemException e) {
                context.step();
                throw rolling.stop("Node '%s' could not install its updates. %s"
                        .formatted(name, ObservedNode.cut(e.problem().message())));
            }
            return "";
        });
    }

    private void awaitReturn(String node, String name, RebootProgress.Before before) throws InterruptedException {
        rolling.await(
                name,
                "reboot and come back",
                timeout,
                () -> reportIfReady(node).filter(report -> !hasBoot(report).test(before)));
        rolling.awaitDatabase(node, name);
        awaitWorkloads(node, name, "has rebooted", before);
        boolean moved = false;
        for (Map.Entry<String, String> guest : new TreeMap<>(before.guests()).entrySet()) {
            moved |= moveBack(guest.getKey(), guest.getValue(), node, name);
        }
        if (moved) {
            awaitWorkloads(node, name, "has rebooted", before);
        }
        context.log("'%s' is healthy".formatted(name));
    }

    private List<String> impaired() {
        Resources resources = context.resources();
        return job.workloads()
                .ask(product -> product.impaired(resources))
                .sorted()
                .toList();
    }

    private List<String> impairedSince(RebootProgress.Before before) {
        Set<String> known = Set.copyOf(before.impaired());
        return impaired().stream()
                .filter(each -> !known.contains(each))
                .limit(MAX_NAMED)
                .toList();
    }

    /** Waits until all works that did before. {@code change} completes "Node 'x'". */
    private void awaitWorkloads(String node, String name, String change, RebootProgress.Before before)
            throws InterruptedException {
        awaitEngines(node, name, change, before);
        long since = job.clock().nanos();
        List<String> last = List.of();
        while (job.clock().since(since).compareTo(timeout) < 0) {
            Optional<List<String>> found = rolling.poll(
                    STABLE, () -> Optional.of(impairedSince(before)).filter(all -> !all.isEmpty()));
            if (found.isEmpty()) {
                return;
            }
            last = found.get();
            var _ = rolling.poll(
                    timeout.minus(job.clock().since(since)),
                    () -> Optional.of(impairedSince(before)).filter(List::isEmpty));
        }
        throw rolling.stop("Node '%s' %s, but these were not healthy again within %d s: %s."
                .formatted(
                        name,
                        change,
                        timeout.toSeconds(),
                        String.join(", ", impairedSince(before).isEmpty() ? last : impairedSince(before))));
    }

    /** A node whose guests have moved away shows no other sign of a broken engine. */
    private void awaitEngines(String node, String name, String change, RebootProgress.Before before)
            throws InterruptedException {
        for (String what : before.working()) {
            if (rolling.poll(timeout, () -> job.nodes().tryWorking(node).filter(now -> now.contains(what)))
                    .isEmpty()) {
                throw rolling.stop("Node '%s' %s, but can no longer run %s. See 'covey doctor' on it."
                        .formatted(name, change, what));
            }
        }
    }

    /** Returns whether the guest has moved. One that no longer fits on the node runs elsewhere, which is no failure. */
    private boolean moveBack(String guest, String guestName, String node, String name) throws InterruptedException {
        String operation = UUID.nameUUIDFromBytes(
                        Json.utf8(context.operation() + context.spec().attempt() + node + guest))
                .toString();
        Resources resources = context.resources();
        if (resources.get(CoreKinds.OPERATION, operation).isEmpty()) {
            Optional<Command> move;
            try {
                move = job.workloads()
                        .ask(product -> product.moveBack(resources, guest, node, operation).stream())
                        .findFirst();
            } catch (ProblemException e) {
                context.log("'%s' stays where it is. %s"
                        .formatted(guestName, e.problem().message()));
                return false;
            }
            if (move.isEmpty()) {
                return false;
            }
            context.log("moving '%s' back to '%s'".formatted(guestName, name));
            job.steps().run(context, operation, move.get());
        }
        OperationStatus end = rolling.await(
                name,
                "get '%s' back".formatted(guestName),
                MIGRATION_TIMEOUT,
                () -> context.resources()
                        .get(CoreKinds.OPERATION, operation)
                        .flatMap(Resource::status)
                        .filter(status -> status.state().ended()));
        if (end.state() != OperationStatus.State.SUCCEEDED) {
            throw rolling.stop("'%s' could not move back to node '%s'. %s".formatted(guestName, name, end.result()));
        }
        return true;
    }

    private static Problem stopped(String why) {
        return new Problem.Failed("reboot_stopped", why + " The reboot has stopped, and a retry goes on at this node.");
    }
}
