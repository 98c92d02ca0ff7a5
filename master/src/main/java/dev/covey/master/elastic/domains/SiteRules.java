package dev.covey.master.elastic.domains;

import dev.covey.master.cluster.firewall.FirewallSnapshot;
import dev.covey.master.elastic.balancers.BalancerPorts;
import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Refuses listener settings that do not fit the domains of a cluster, or the firewall rules of a site. */
public record SiteRules(Resources resources) {

    /**
     * Checks the settings that a cluster is to have.
     *
     * @param cluster id
     * @param addsDomain whether it is about to get a domain
     */
    public void check(String cluster, ElasticSpec spec, boolean addsDomain) {
        if (!spec.shape().hasWorkerBalancers()) {
            FieldChecks.require(
                    !(spec.shape() instanceof WorkloadShape.Application)
                            || new SiteDirectory(resources).domainsOf(cluster).isEmpty(),
                    "port",
                    "is required while the service has domains. Delete them first.");
            return;
        }
        var domains = new SiteDirectory(resources).domainsOf(cluster);
        domains.forEach(domain -> new DomainRules(resources).check(domain.name(), domain.spec(), spec.listener()));
        requireUnfiltered(cluster, spec.listener().sharedPorts(addsDomain || !domains.isEmpty()));
    }

    /**
     * The kernel sees ports, not names, so the firewall rules of one cluster would apply to all sites.
     *
     * @param owner id of the cluster or instance that is to share these ports
     */
    void requireUnfiltered(String owner, SharedPorts shared) {
        List<Claim.Owner> neighbors = ClaimRegistry.ofKinds(resources, List.of(CoreKinds.CLUSTER, ElasticKinds.DOMAIN))
                .all()
                .filter(claim -> claim.use() == ClaimUse.SITES
                        && !claim.owner().key().id().equals(owner))
                .filter(claim -> claim.item() instanceof ClaimedItem.Port port
                        && shared.numbers().contains(port.number()))
                .map(Claim::owner)
                .toList();
        Set<String> filtered = neighbors.isEmpty()
                ? Set.of()
                : FirewallSnapshot.filteredClusters(resources, List.of(new BalancerPorts()));
        Stream.concat(Stream.of(new Claim.Owner(new Key(CoreKinds.CLUSTER, owner), "this cluster")), neighbors.stream())
                .filter(each -> filtered.contains(each.key().id()))
                .findFirst()
                .ifPresent(each -> {
                    throw CommandPreconditions.conflict(
                            "port_filtered",
                            "The firewall has rules for %s, which cannot apply to ports that sites share."
                                            .formatted(each.title())
                                    + " Remove its section, or give it a port and a TLS port of its own.");
                });
    }
}
