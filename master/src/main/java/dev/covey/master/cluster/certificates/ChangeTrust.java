package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.certificates.acme.OwnClusterLookup;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import java.util.Optional;

/**
 * Sets the CAs that the cluster trusts.
 *
 * @param before the expected current value; the command is rejected if it differs
 * @param detail for the audit log
 */
public record ChangeTrust(Optional<ClusterTrust> before, ClusterTrust next, String detail) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "change-authorities";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OwnClusterSpec, ClusterStatus> cluster = OwnClusterLookup.cluster(context);
        var row = context.resources().view().get(ClusterTrust.ROW);
        if (!row.map(ClusterTrust::read).equals(before)) {
            throw CommandPreconditions.conflict(
                    "authorities_changed",
                    "The certificate authorities were changed concurrently. Check 'covey cert list' and"
                            + " try again.");
        }
        return CommandPlan.of(
                context.newTransaction()
                        .expect(ClusterTrust.ROW, row.map(r -> r.modRevision()).orElse(0L))
                        .put(next.put()),
                cluster.key(),
                detail);
    }
}
