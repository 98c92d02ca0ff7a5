package dev.covey.master.elastic.domains;

import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.InstanceSitePlanner;
import dev.covey.master.elastic.domains.DomainEndpoints.AddDomainRequest;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.net.SiteAddress;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Adds a domain to an elastic cluster or a single instance.
 *
 * @param id that the domain will have, for whose row its key is sealed
 * @param cluster name or id; empty if the request names an instance
 * @param supplied the user's own certificate
 */
record AddDomain(
        String id,
        SiteAddress address,
        String cluster,
        AddDomainRequest request,
        Optional<StoredCertificate> supplied,
        StoreSealer seals)
        implements Command {

    @Override
    public Kind kind() {
        return ElasticKinds.DOMAIN;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        String name = address.toString();
        String usual = resources
                .ownCluster()
                .flatMap(own -> own.spec().acme())
                .map(AcmeSettings::directory)
                .orElse("");
        if (request.directory()
                .filter(url -> !url.equals(usual) && !url.equals(AcmeSettings.LETS_ENCRYPT))
                .isPresent()) {
            // The masters connect to it for as long as the domain exists.
            context.actor().require(AccessRole.ADMIN);
        }
        resources.named(ElasticKinds.DOMAIN, name).ifPresent(other -> {
            throw CommandPreconditions.conflict(
                    "domain_taken",
                    "'%s' already leads to %s. Change it there with 'domain update', remove it there, or add a path."
                            .formatted(name, title(resources, other.spec())));
        });
        DomainSpec domain =
                cluster.isEmpty() ? ofInstance(resources, context.now()) : ofCluster(resources, context.now());
        TransactionBuilder builder = context.newTransaction()
                .expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER))
                .expectUnchanged(Key.specPrefix(ElasticKinds.DOMAIN))
                .create(ResourceMeta.first(id, name, context.now()), domain);
        if (domain.acme().isPresent() && AcmeAccount.of(resources.view()).isEmpty()) {
            AcmeAccount.generate(seals).putIfAbsent(resources.view(), builder);
        }
        return CommandPlan.of(
                builder, new Key(ElasticKinds.DOMAIN, id), "name %s, %s".formatted(name, title(resources, domain)));
    }

    private static String title(Resources resources, DomainSpec domain) {
        return domain.instance().isEmpty()
                ? "cluster "
                        + resources.require(CoreKinds.CLUSTER, domain.cluster()).name()
                : "instance "
                        + resources
                                .get(GuestKinds.INSTANCE, domain.instance())
                                .map(Resource::name)
                                .orElse("");
    }

    private DomainSpec ofCluster(Resources resources, Instant now) {
        var owner = resources.find(CoreKinds.CLUSTER, cluster);
        if (ElasticSpec.of(owner.spec())
                .filter(spec -> spec.shape() instanceof WorkloadShape.CloudServers)
                .isPresent()) {
            throw CommandPreconditions.conflict(
                    "not_on_workers",
                    "Cluster '%s' is behind Octavia, which cannot order or renew certificates".formatted(owner.name())
                            + " and reads them only from the cloud's Barbican. Use protocol tcp on port 443"
                            + " and end TLS in the servers, or run the cluster on workers.");
        }
        ElasticSpec elastic = ElasticSpec.of(owner.spec())
                .filter(each -> each.shape().hasWorkerBalancers())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "not_on_workers", "Only a service with a port can have domains."));
        FieldChecks.require(request.port().orElse(0) == 0, "port", "is only for an instance. A service has its own.");
        DomainSpec domain = secured(unsecured(owner.id(), "", 0), resources, now);
        new DomainRules(resources).check(address.toString(), domain, elastic.listener());
        new SiteRules(resources).check(owner.id(), elastic, true);
        return domain;
    }

    private DomainSpec ofInstance(Resources resources, Instant now) {
        var owner = resources.find(GuestKinds.INSTANCE, request.instance().orElseThrow());
        if (owner.spec().owner().isPresent()) {
            throw CommandPreconditions.conflict(
                    "owned", "'%s' belongs to a service. Add the domain to the service.".formatted(owner.name()));
        }
        DomainSpec domain = secured(unsecured("", owner.id(), port(owner)), resources, now);
        new DomainRules(resources).check(address.toString(), domain, InstanceSitePlanner.listener(domain));
        new SiteRules(resources).requireUnfiltered(owner.id(), SharedPorts.BOTH);
        return domain;
    }

    private int port(Resource<InstanceSpec, InstanceStatus> instance) {
        List<Integer> published = instance.spec().ports().stream()
                .filter(each -> each.leadsTo(each.inside()))
                .map(PublishedPort::inside)
                .distinct()
                .toList();
        if (published.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "not_published",
                    "Load balancers reach an instance through a published TCP port, and '%s' has none."
                                    .formatted(instance.name())
                            + " Add one, for example with 'covey instance update NAME --port 8080:80'.");
        }
        int port = request.port().orElse(published.size() == 1 ? published.getFirst() : 0);
        FieldChecks.require(
                published.contains(port),
                "port",
                "must be one of the ports inside the instance that it publishes: " + published + ".");
        return port;
    }

    private DomainSpec unsecured(String clusterId, String instanceId, int port) {
        return new DomainSpec(
                clusterId,
                instanceId,
                port,
                request.passthrough().orElse(false),
                request.allowHttp().orElse(false),
                request.redirectTo(),
                Optional.empty(),
                Optional.empty());
    }

    /** Another path of a host starts with the certificate that the host has. */
    private DomainSpec secured(DomainSpec domain, Resources resources, Instant now) {
        if (domain.passthrough() || supplied.isPresent()) {
            return domain.issuedBy(Optional.empty(), supplied);
        }
        Optional<Resource<DomainSpec, NoStatus>> sibling =
                new SiteDirectory(resources).domainsAt(address.host()).stream().findFirst();
        if (sibling.isPresent() && request.directory().isEmpty()) {
            DomainSpec other = sibling.get().spec();
            return domain.issuedBy(other.acme(), other.certificate().map(held -> resealed(held, sibling.get())));
        }
        FieldChecks.require(
                !address.isWildcard(),
                "certificate",
                "is required for a wildcard, because ACME cannot verify one over HTTP.");
        FieldChecks.require(
                request.agree().orElse(true), "agree", "cannot be false unless you provide a certificate and its key.");
        Optional<AcmeSettings> usual =
                resources.ownCluster().flatMap(own -> own.spec().acme());
        AcmeSettings acme = new AcmeSettings(
                request.directory().or(() -> usual.map(AcmeSettings::directory)).orElse(AcmeSettings.LETS_ENCRYPT),
                request.email().or(() -> usual.map(AcmeSettings::email)).orElse(""),
                now);
        return domain.issuedBy(Optional.of(acme), Optional.empty());
    }

    private StoredCertificate resealed(StoredCertificate held, Resource<DomainSpec, NoStatus> holder) {
        String key = seals.open(holder.key().specRow(), held.key());
        return new StoredCertificate(held.chain(), seals.seal(new Key(ElasticKinds.DOMAIN, id).specRow(), key));
    }
}
