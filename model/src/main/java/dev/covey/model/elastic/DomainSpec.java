package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.ResourceSpec;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.Claimant;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.net.DnsName;
import dev.covey.model.net.SiteAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A domain under which an elastic cluster or a single instance is served. The resource's name is a {@link SiteAddress}.
 *
 * @param cluster id of the elastic cluster; empty if the domain belongs to an instance
 * @param instance id of the instance; empty if the domain belongs to a cluster
 * @param port inside the instance; 0 for a cluster
 * @param passthrough whether the application terminates TLS, so that there is no certificate
 * @param allowHttp whether plain HTTP is served instead of redirected
 * @param redirectTo the {@code HOST[:PORT]} to which all requests are redirected; absent if they are served
 * @param acme the certificate's issuer; absent for an uploaded certificate
 * @param certificate absent until one is issued or uploaded
 */
@Copyable
public record DomainSpec(
        String cluster,
        String instance,
        int port,
        boolean passthrough,
        boolean allowHttp,
        Optional<String> redirectTo,
        Optional<AcmeSettings> acme,
        Optional<StoredCertificate> certificate)
        implements ResourceSpec, Claimant, DomainSpecBuilder.With {

    /** The type of the operation that obtains the certificate. */
    public static final String OPERATION = "domain-certificate";

    public DomainSpec {
        FieldChecks.require(cluster.isEmpty() != instance.isEmpty(), "cluster", "or instance is required, not both.");
        FieldChecks.id("cluster", cluster + instance);
        FieldChecks.require(
                !passthrough || !allowHttp, "allowHttp", "cannot be used with pass-through, which serves only TLS.");
        redirectTo = redirectTo.filter(target -> !target.isEmpty());
        redirectTo.ifPresent(DomainSpec::checkRedirect);
    }

    /** Refuses anything but a DNS name in lower case with an optional port. */
    public static void checkRedirect(String target) {
        String[] parts = target.split(":", 2);
        boolean validPort =
                parts.length == 1 || (parts[1].matches("[1-9][0-9]{0,4}") && Integer.parseInt(parts[1]) <= 65535);
        FieldChecks.that(
                DnsName.isValid(parts[0]) && validPort,
                "redirectTo",
                "a host name in lower case without a scheme or a path, such as example.org",
                target);
    }

    /** Returns the id of its cluster or instance. */
    public String owner() {
        return cluster.isEmpty() ? instance : cluster;
    }

    /** Returns a copy with the given certificate. */
    public DomainSpec with(StoredCertificate other) {
        return issuedBy(acme, Optional.of(other));
    }

    /** Returns a copy with another source of its certificate. */
    public DomainSpec issuedBy(Optional<AcmeSettings> issuer, Optional<StoredCertificate> other) {
        return with().acme(issuer).certificate(other).build();
    }

    /** Returns a copy that serves or redirects plain HTTP. */
    public DomainSpec allowingHttp(boolean allow) {
        return withAllowHttp(allow);
    }

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {

        SiteAddress address = SiteAddress.parse(self.name());
        Claim name = Claim.Owner.of(self)
                .hostName(address.host(), address.isWildcard() ? ClaimUse.WILDCARD_DOMAIN : ClaimUse.DOMAIN);
        // The first domain opens the TLS port of its cluster, or makes its instance a site.
        Stream<Claim> ports = instance.isEmpty()
                ? others.get(CoreKinds.CLUSTER, cluster).stream()
                        .flatMap(owner -> ElasticSpec.of(owner.spec()).stream()
                                .flatMap(spec -> spec.claims(Claim.Owner.of(owner), true, others)))
                : others.get(GuestKinds.INSTANCE, instance).stream()
                        .flatMap(owner -> LoadBalancerSpec.wantedClaims(
                                SharedPorts.BOTH, Claim.Owner.of(owner).part("the site of"), List.of(), others));
        return Stream.concat(Stream.of(name), ports);
    }
}
