package dev.covey.master.command.domain;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Moment;
import dev.covey.model.DomainSpec;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;

/**
 * Stores the certificate that load balancers serve for a domain.
 *
 * @param domain id
 */
public record TakeDomainCertificate(String domain, DomainSpec.Certificate certificate)
        implements Command {

    @Override
    public Kind kind() {
        return Kind.DOMAIN;
    }

    @Override
    public String verb() {
        return "take-certificate";
    }

    @Override
    public Drafted draft(Moment moment) {
        Resource<DomainSpec, NoStatus> old = moment.resources().require(Type.DOMAIN, domain);
        return Drafted.of(
                moment.draft().update(old, old.meta().next(), old.spec().with(certificate)),
                old.key(),
                "name " + old.name());
    }
}
