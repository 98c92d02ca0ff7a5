package dev.covey.master.elastic.domains;

import dev.covey.master.cluster.certificates.acme.AcmeOrderJob;
import dev.covey.master.cluster.certificates.acme.PublicNames;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.net.SiteAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Defines what the ACME order for a domain's certificate requests, and where the issued certificate is stored. */
public final class DomainOrderTarget {
    private DomainOrderTarget() {}

    /** Returns the target of an order, or refuses a domain that has no address in DNS. Blocks. */
    public static AcmeOrderJob.Target of(JobContext context) {
        Resource<DomainSpec, NoStatus> domain = context.resources()
                .require(
                        ElasticKinds.DOMAIN,
                        context.parameters(DomainOrderHistory.Parameters.class).domain());
        String host = SiteAddress.parse(domain.name()).host();
        try {
            InetAddress.getAllByName(host);
        } catch (UnknownHostException e) {
            throw elsewhere("'%s' has no address in DNS. Point it to the workers that 'covey loadbalancer list' shows."
                    .formatted(host));
        }
        return new AcmeOrderJob.Target(
                domain.spec().acme().orElseThrow(),
                new PublicNames(List.of(host), List.of()),
                _ -> false,
                domain.key().specRow(),
                name -> {
                    throw elsewhere(
                            "http://%s/ does not reach this cluster's load balancers. Check its DNS records and port 80."
                                    .formatted(name));
                },
                (chain, key) -> new InstallDomainCertificate(domain.id(), new StoredCertificate(chain, key)));
    }

    private static ProblemException elsewhere(String why) {
        return new ProblemException(new Problem.Failed("domain_elsewhere", why));
    }
}
