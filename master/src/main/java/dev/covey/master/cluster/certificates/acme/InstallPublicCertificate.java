package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;

/** Stores the public certificate that all masters serve. Rejected if ACME was disabled meanwhile. */
public record InstallPublicCertificate(PublicCertificate certificate) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "take-certificate";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OwnClusterSpec, ClusterStatus> cluster = OwnClusterLookup.cluster(context);
        if (cluster.spec().acme().isEmpty()) {
            throw CommandPreconditions.conflict("no_acme", "ACME was disabled for the masters in the meantime.");
        }
        return CommandPlan.of(
                context.newTransaction()
                        .expect(cluster.key().specRow(), cluster.revision())
                        .put(certificate.put()),
                cluster.key(),
                String.join(", ", certificate.names()));
    }
}
