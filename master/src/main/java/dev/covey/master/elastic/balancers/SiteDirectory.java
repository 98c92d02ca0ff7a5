package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.LoadBalancerSpec.ServedDomain;
import dev.covey.model.net.DnsName;
import dev.covey.model.net.DnsZone;
import dev.covey.model.net.SiteAddress;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up the sites: the elastic clusters and single instances that share ports 80 and 443. */
public record SiteDirectory(Resources resources) {

    /** Returns the domains of a cluster or instance, ordered by id. */
    public List<Resource<DomainSpec, NoStatus>> domainsOf(String owner) {
        return resources.list(ElasticKinds.DOMAIN).stream()
                .filter(domain -> domain.spec().owner().equals(owner))
                .sorted(Comparator.comparing(Resource::id))
                .toList();
    }

    /** Returns the domains for any path of a host. */
    public List<Resource<DomainSpec, NoStatus>> domainsAt(String host) {
        return resources.list(ElasticKinds.DOMAIN).stream()
                .filter(domain -> SiteAddress.parse(domain.name()).host().equals(host))
                .toList();
    }

    /** Returns the ids of the clusters and instances that have a domain. */
    public Set<String> owners() {
        return resources.list(ElasticKinds.DOMAIN).stream()
                .map(domain -> domain.spec().owner())
                .collect(Collectors.toSet());
    }

    /** Returns the load balancers that share a port. */
    public List<Resource<LoadBalancerSpec, NoStatus>> balancers() {
        return resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().sharesPorts())
                .toList();
    }

    /** Returns the ids of the workers on which an inbound masquerades as one of the sites. */
    Set<String> workersWithInbound() {
        return inbounds().map(InboundSpec::node).collect(Collectors.toSet());
    }

    private Stream<InboundSpec> inbounds() {
        return resources.list(VpnKinds.INBOUND).stream()
                .map(Resource::spec)
                .filter(inbound -> inbound.settings().site().ownSite());
    }

    /** Refuses to remove the last domain that serves an inbound's masquerade. */
    public void checkRemoval(List<Resource<DomainSpec, NoStatus>> removed) {
        Set<String> ids = removed.stream().map(Resource::id).collect(Collectors.toSet());
        for (var inbound : resources.list(VpnKinds.INBOUND)) {
            String host = inbound.spec().settings().site().ownSite()
                    ? inbound.spec().site().host()
                    : "";
            List<String> serving = resources.list(ElasticKinds.DOMAIN).stream()
                    .filter(domain -> inbound.spec().settings().site().ownSite()
                            && SiteAddress.parse(domain.name()).covers(host))
                    .map(Resource::id)
                    .toList();
            if (!serving.isEmpty() && ids.containsAll(serving)) {
                throw CommandPreconditions.conflict(
                        "in_use",
                        "'%s' is the masquerade site of inbound '%s'. Change or delete the inbound first."
                                .formatted(host, inbound.name()));
            }
        }
    }

    /** Returns the domains as a load balancer names them. */
    public static List<ServedDomain> served(List<Resource<DomainSpec, NoStatus>> domains) {
        return domains.stream()
                .map(domain -> new ServedDomain(domain.id(), domain.meta().generation()))
                .toList();
    }

    /** Without an ACME domain, the instances get the challenges, because they may order their own certificates. */
    public String account(List<Resource<DomainSpec, NoStatus>> domains) {
        return AcmeAccount.of(resources.view())
                .filter(_ ->
                        domains.stream().anyMatch(each -> each.spec().acme().isPresent()))
                .map(AcmeAccount::thumbprint)
                .orElse("");
    }

    /** Returns a cluster's part in the shared ports. */
    public LoadBalancerSpec.Site site(Resource<ClusterSpec, ClusterStatus> cluster, boolean hasDomains) {
        ElasticSpec.ListenerSpec listener =
                ElasticSpec.of(cluster.spec()).orElseThrow().listener();
        SharedPorts ports = listener.sharedPorts(hasDomains);
        if (!ports.http() || listener.protocol() != ElasticSpec.ListenerSpec.Protocol.HTTP) {
            return new LoadBalancerSpec.Site(ports, false, false, List.of());
        }
        boolean fallback = !hasDomains && defaultSiteOtherThan(cluster).isEmpty();
        return new LoadBalancerSpec.Site(ports, fallback, false, aliases(cluster));
    }

    /** Warns of a cluster on port 80 that has no domain and is not the default site. */
    public Optional<String> warning(Resource<ClusterSpec, ClusterStatus> cluster) {
        return Optional.of(cluster)
                .filter(each -> isOnHttpPort(each) && domainsOf(each.id()).isEmpty())
                .flatMap(this::defaultSiteOtherThan)
                .map(other -> "Requests on port 80 that match no domain go to '%s'.".formatted(other.name())
                        + " Give this service a domain with 'covey service domain add'.");
    }

    /** The default site is the oldest cluster on port 80 that has no domain. */
    private Optional<Resource<ClusterSpec, ClusterStatus>> defaultSiteOtherThan(
            Resource<ClusterSpec, ClusterStatus> cluster) {
        Set<String> owners = owners();
        return resources.list(CoreKinds.CLUSTER).stream()
                .filter(each -> isOnHttpPort(each) && !owners.contains(each.id()))
                .min(Comparator.comparing((Resource<ClusterSpec, ClusterStatus> each) ->
                                each.meta().createdAt())
                        .thenComparing(Resource::id))
                .filter(oldest -> !oldest.id().equals(cluster.id()));
    }

    private static boolean isOnHttpPort(Resource<ClusterSpec, ClusterStatus> cluster) {
        return ElasticSpec.of(cluster.spec())
                .filter(each -> each.shape().hasWorkerBalancers())
                .filter(spec -> spec.listener().sharedPorts(false).http())
                .isPresent();
    }

    /** The names that Covey's DNS gives a cluster keep leading to it, unless somebody adds one as a domain. */
    private List<String> aliases(Resource<ClusterSpec, ClusterStatus> cluster) {
        Stream<String> full =
                ElasticSpec.of(cluster.spec()).map(ElasticSpec::dnsName).filter(name -> name.contains(".")).stream();
        Stream<String> inZones = resources
                .ownCluster()
                .flatMap(own -> own.spec().address())
                .stream()
                .flatMap(address -> Stream.of(
                        address.dnsName().map(DnsName::name), address.dnsZone().map(DnsZone::name)))
                .flatMap(Optional::stream)
                .map(zone -> ElasticNames.label(cluster, zone) + "." + zone);
        return Stream.concat(full, inZones)
                .filter(name -> DnsName.isValid(name)
                        && resources.named(ElasticKinds.DOMAIN, name).isEmpty())
                .distinct()
                .toList();
    }
}
