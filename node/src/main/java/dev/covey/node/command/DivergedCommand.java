package dev.covey.node.command;

import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.master.cluster.recovery.LostChange;
import dev.covey.model.Epoch;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.node.contact.ExclusionCheck;
import dev.covey.node.contact.ReplicaPosition;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.recovery.DivergedChanges;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey quorum diverged} command, which lists writes that a recovery left behind. */
@Command(
        name = "diverged",
        description = {
            "Lists changes that a recovery left behind on this master.",
            "The command changes nothing. The data is kept until you run 'covey leave'."
        })
final class DivergedCommand implements Runnable {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration AGAIN = Duration.ofMillis(200);

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    private final Clock clock = Clock.system();

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        NodeFile node = NodeRunner.requireNode(directory);
        ReplicaPosition.ForcedRecovery recovery = new ExclusionCheck(directory, clock).find(node.nodeId());
        try (DirectoryLock _ = lock(directory)) {
            show(recovery, DivergedChanges.of(directory, node.nodeId(), recovery.had()));
        }
    }

    /** Retries the lock, because a supervisor may keep restarting the excluded node. */
    private DirectoryLock lock(DataDirectory directory) {
        long since = clock.nanos();
        while (true) {
            try {
                return directory.lock();
            } catch (ProblemException e) {
                boolean runs = e.problem() instanceof Problem.Conflict;
                if (!runs || clock.since(since).compareTo(TIMEOUT) > 0) {
                    throw e;
                }
                TaskRunner.pause(AGAIN);
            }
        }
    }

    private void show(ReplicaPosition.ForcedRecovery recovery, DivergedChanges changes) {
        ObjectNode answer = Json.object();
        answer.put("epoch", Epoch.name(recovery.incarnation()));
        answer.put("recoveredAt", recovery.at().toString());
        answer.put("survivor", recovery.survivor());
        answer.put("exact", changes.exact());
        ArrayNode items = answer.putArray("items");
        List<TableRow> rows = new ArrayList<>();
        for (LostChange change : changes.changes()) {
            rows.add(new TableRow()
                    .text("REVISION", String.valueOf(change.revision()))
                    .time("WHEN", change.at().map(Object::toString).orElse(""))
                    .text("WHAT", change.what())
                    .text("KIND", change.kind())
                    .text("NAME", change.name())
                    .text("BY", change.by()));
            ObjectNode item = items.addObject();
            item.put("revision", change.revision()).put("what", change.what());
            item.put("kind", change.kind()).put("id", change.id()).put("name", change.name());
            item.put("at", change.at().map(Object::toString).orElse(null));
            item.put("by", change.by());
        }
        OutputPrinter output = connection.output();
        if (!output.isMachineReadable()) {
            output.note("The cluster was recovered without this master in epoch %s, at %s. %s:"
                    .formatted(
                            Epoch.name(recovery.incarnation()),
                            recovery.at().truncatedTo(ChronoUnit.SECONDS),
                            changes.exact()
                                    ? "These changes exist only here"
                                    : "These changes may exist only here, and deletions may" + " be missing"));
        }
        output.list(answer, rows, "None: the cluster has all of this master's changes.");
        if (!output.isMachineReadable()) {
            output.note("Repeat the changes that you still need. Then run 'covey leave --yes'"
                    + " (--keep-data keeps a copy) and join again.");
        }
    }
}
