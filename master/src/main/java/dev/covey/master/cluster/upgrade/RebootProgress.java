package dev.covey.master.cluster.upgrade;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Setting;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How far the latest rolling reboot has come. It outlives a change of master, the reboot of the only master, and the
 * failure of its operation, so that a retry reboots no machine twice.
 *
 * @param operation the id of that operation
 * @param remaining the ids of the nodes that are not done, in order
 * @param first what the first of them was like before its reboot; absent until that reboot is about to be ordered
 * @param beforeUpdate what it was like before its updates; absent until those are about to be installed
 */
@StoredAt(RebootProgress.ROW)
public record RebootProgress(
        String operation, List<String> remaining, Optional<Before> first, Optional<Before> beforeUpdate) {

    /** Creates the progress of a reboot that has not begun with the first of these nodes. */
    public RebootProgress(String operation, List<String> remaining) {
        this(operation, remaining, Optional.empty(), Optional.empty());
    }

    /** The key of its row. */
    public static final String ROW = "upgrade/reboot";

    /**
     * What a node and the cluster must return to.
     *
     * @param boot identifies the boot that is to end
     * @param impaired what was out of order already
     * @param guests the names of the resources that must return to the node, by their ids
     * @param working what the node could run, such as "containers"
     */
    public record Before(
            String boot,
            List<String> impaired,
            Map<String, String> guests,
            @Setting(byDefault = "[]") List<String> working) {}

    /** Returns the progress of the operation with this id; empty if a later reboot has begun. */
    static Optional<RebootProgress> of(Resources resources, String operation) {
        return resources
                .view()
                .get(ROW)
                .map(row -> row.decode(RebootProgress.class))
                .filter(progress -> progress.operation().equals(operation));
    }

    /** Returns the ids of the nodes that the latest reboot has yet to go through. */
    public static List<String> nodes(Resources resources) {
        return resources
                .view()
                .get(ROW)
                .map(row -> row.decode(RebootProgress.class).remaining())
                .orElse(List.of());
    }

    RebootProgress rebooting(Before before) {
        return new RebootProgress(operation, remaining, Optional.of(before), Optional.empty());
    }

    RebootProgress updating(Before before) {
        return new RebootProgress(operation, remaining, Optional.empty(), Optional.of(before));
    }

    RebootProgress next() {
        return new RebootProgress(operation, List.copyOf(remaining.subList(1, remaining.size())));
    }

    /** Stores a later state of the running operation. */
    record Save(RebootProgress progress) implements Command {
        @Override
        public Kind kind() {
            return CoreKinds.OPERATION;
        }

        @Override
        public String verb() {
            return "step";
        }

        @Override
        public boolean isAudited() {
            return false;
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            new UpgradeState(context.resources()).requireIdle(progress.operation());
            return CommandPlan.of(
                    context.newTransaction().put(ROW, progress),
                    new Key(CoreKinds.OPERATION, progress.operation()),
                    "");
        }
    }
}
