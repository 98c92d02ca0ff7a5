package dev.covey.master.elastic.domains;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;

/**
 * Stores the certificate that load balancers serve for a domain.
 *
 * @param domain id
 */
public record InstallDomainCertificate(String domain, StoredCertificate certificate) implements Command {

    @Override
    public Kind kind() {
        return ElasticKinds.DOMAIN;
    }

    @Override
    public String verb() {
        return "take-certificate";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<DomainSpec, NoStatus> old = context.resources().require(ElasticKinds.DOMAIN, domain);
        if (old.spec().acme().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "own_certificate", "The domain was given another certificate meanwhile.");
        }
        return CommandPlan.of(
                context.newTransaction()
                        .update(old, old.meta().next(), old.spec().with(certificate)),
                old.key(),
                "name " + old.name());
    }
}
