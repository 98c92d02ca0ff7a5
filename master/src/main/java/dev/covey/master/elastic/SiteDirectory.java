package dev.covey.master.elastic;

import dev.covey.master.cluster.certificates.AcmeAccount;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.DnsName;
import dev.covey.model.DnsZone;
import dev.covey.model.DomainSpec;
import dev.covey.model.ElasticSpec;
import dev.covey.model.InboundSpec;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.LoadBalancerSpec.ServedDomain;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.SharedPorts;
import dev.covey.model.SiteAddress;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up the sites: the elastic clusters and single instances that share ports 80 and 443. */
record SiteDirectory(Resources resources) {

    /** Returns the domains of a cluster or instance, ordered by id. */
    List<Resource<DomainSpec, NoStatus>> domainsOf(String owner) {
        return resources.list(Type.DOMAIN).stream()
                .filter(domain -> domain.spec().owner().equals(owner))
                .sorted(Comparator.comparing(Resource::id))
                .toList();
    }

    /** Returns the domains for any path of a host. */
    List<Resource<DomainSpec, NoStatus>> domainsAt(String host) {
        return resources.list(Type.DOMAIN).stream()
                .filter(domain -> SiteAddress.parse(domain.name()).host().equals(host))
                .toList();
    }

    /** Returns the ids of the clusters and instances that have a domain. */
    Set<String> owners() {
        return resources.list(Type.DOMAIN).stream()
                .map(domain -> domain.spec().owner())
                .collect(Collectors.toSet());
    }

    /** Returns the load balancers that share a port. */
    List<Resource<LoadBalancerSpec, NoStatus>> balancers() {
        return resources.list(Type.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().sharesPorts())
                .toList();
    }

    /** Returns the ids of the workers on which an inbound masquerades as one of the sites. */
    Set<String> workersWithInbound() {
        return inbounds().map(InboundSpec::node).collect(Collectors.toSet());
    }

    private Stream<InboundSpec> inbounds() {
        return resources.list(Type.INBOUND).stream()
                .map(Resource::spec)
                .filter(inbound -> inbound.settings().ownSite());
    }

    /** Refuses to remove the last domain that serves an inbound's masquerade. */
    void checkRemoval(List<Resource<DomainSpec, NoStatus>> removed) {
        Set<String> ids = removed.stream().map(Resource::id).collect(Collectors.toSet());
        for (var inbound : resources.list(Type.INBOUND)) {
            String host =
                    inbound.spec().settings().ownSite() ? inbound.spec().site().host() : "";
            List<String> serving = resources.list(Type.DOMAIN).stream()
                    .filter(domain -> inbound.spec().settings().ownSite()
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
    static List<ServedDomain> served(List<Resource<DomainSpec, NoStatus>> domains) {
        return domains.stream()
                .map(domain -> new ServedDomain(domain.id(), domain.meta().generation()))
                .toList();
    }

    /** Without an ACME domain, the instances get the challenges, because they may order their own certificates. */
    String account(List<Resource<DomainSpec, NoStatus>> domains) {
        return AcmeAccount.of(resources.view())
                .filter(_ ->
                        domains.stream().anyMatch(each -> each.spec().acme().isPresent()))
                .map(AcmeAccount::thumbprint)
                .orElse("");
    }

    /** Returns a cluster's part in the shared ports. */
    LoadBalancerSpec.Site site(Resource<ClusterSpec, ClusterStatus> cluster, boolean hasDomains) {
        ElasticSpec.ListenerSpec listener =
                cluster.spec().elastic().orElseThrow().listener();
        SharedPorts ports = SharedPorts.of(listener, hasDomains);
        if (!ports.http() || listener.protocol() != ElasticSpec.ListenerSpec.Protocol.HTTP) {
            return new LoadBalancerSpec.Site(ports, false, false, List.of());
        }
        boolean fallback = !hasDomains && defaultSiteOtherThan(cluster).isEmpty();
        return new LoadBalancerSpec.Site(ports, fallback, false, aliases(cluster));
    }

    /** Warns of a cluster on port 80 that has no domain and is not the default site. */
    Optional<String> warning(Resource<ClusterSpec, ClusterStatus> cluster) {
        return Optional.of(cluster)
                .filter(each -> isOnHttpPort(each) && domainsOf(each.id()).isEmpty())
                .flatMap(this::defaultSiteOtherThan)
                .map(other -> "Requests on port 80 that match no domain go to '%s'.".formatted(other.name())
                        + " Give this cluster a domain with 'covey cluster domain add'.");
    }

    /** The default site is the oldest cluster on port 80 that has no domain. */
    private Optional<Resource<ClusterSpec, ClusterStatus>> defaultSiteOtherThan(
            Resource<ClusterSpec, ClusterStatus> cluster) {
        Set<String> owners = owners();
        return resources.list(Type.CLUSTER).stream()
                .filter(each -> isOnHttpPort(each) && !owners.contains(each.id()))
                .min(Comparator.comparing((Resource<ClusterSpec, ClusterStatus> each) ->
                                each.meta().createdAt())
                        .thenComparing(Resource::id))
                .filter(oldest -> !oldest.id().equals(cluster.id()));
    }

    private static boolean isOnHttpPort(Resource<ClusterSpec, ClusterStatus> cluster) {
        return cluster.spec()
                .elastic()
                .filter(ElasticSpec::usesWorkerBalancers)
                .filter(spec -> SharedPorts.of(spec.listener(), false).http())
                .isPresent();
    }

    /** The names that Covey's DNS gives a cluster keep leading to it, unless somebody adds one as a domain. */
    private List<String> aliases(Resource<ClusterSpec, ClusterStatus> cluster) {
        Stream<String> full =
                cluster.spec().elastic().map(ElasticSpec::dnsName).filter(name -> name.contains(".")).stream();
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
                        && resources.named(Type.DOMAIN, name).isEmpty())
                .distinct()
                .toList();
    }
}
