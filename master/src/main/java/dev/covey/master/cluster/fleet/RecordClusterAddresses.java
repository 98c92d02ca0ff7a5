package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.LinkedClusterSpec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import java.util.OptionalLong;

/** Stores the addresses and CAs that a linked cluster reports, so that they survive a restart. */
record RecordClusterAddresses(String cluster, long revision, ClusterAddresses found) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "discover";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<ClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.CLUSTER, cluster);
        CommandPreconditions.revision(old, OptionalLong.of(revision));
        String digest =
                X509Fingerprint.of(TrustBundle.parse(found.authorities()).current());
        return CommandPlan.of(
                context.newTransaction()
                        .update(
                                old,
                                new LinkedClusterSpec(UnlinkCluster.linked(old).withDiscovered(found, digest))),
                old.key(),
                "name %s, masters %s".formatted(old.name(), found.masters()));
    }
}
