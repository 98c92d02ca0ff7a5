package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sets or clears the ACME service that issues the masters' public certificate.
 *
 * @param settings empty to disable ACME; masters then present the certificate from the cluster CA again
 * @param account the ACME account to store if the cluster has none yet
 * @param revision the expected revision, if any
 */
public record ConfigureAcme(Optional<AcmeSettings> settings, Optional<AcmeAccount> account, OptionalLong revision)
        implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "acme";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OwnClusterSpec, ClusterStatus> old = OwnClusterLookup.cluster(context);
        CommandPreconditions.revision(old, revision);
        TransactionBuilder builder =
                context.newTransaction().update(old, old.spec().withAcme(settings));
        account.ifPresent(made -> made.putIfAbsent(context.resources().view(), builder));
        if (settings.isEmpty()) {
            builder.delete(PublicCertificate.ROW);
        }
        return CommandPlan.of(
                builder, old.key(), settings.map(AcmeSettings::directory).orElse("none"));
    }
}
