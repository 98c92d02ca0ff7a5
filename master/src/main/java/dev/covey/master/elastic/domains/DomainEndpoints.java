package dev.covey.master.elastic.domains;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.net.SiteAddress;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.x509.HostNames;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.ids.IdGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** REST endpoints for domains: all of them in one collection, and those of each elastic cluster below it. */
public record DomainEndpoints(StoreReader reader, KindEndpoints kinds, StoreSealer seals, IdGenerator ids) {

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        List<ApiEndpoint> all = new ArrayList<>(kinds.of(declare(Optional.empty())));
        all.addAll(kinds.perRequest(
                below(""),
                call -> below(reader.local()
                        .require(CoreKinds.CLUSTER, call.variable("id"))
                        .id())));
        return all;
    }

    private ResourceKind<DomainSpec, NoStatus> below(String cluster) {
        return declare(Optional.of(cluster))
                .at("/v1/clusters/{name}/{id}/domains", "{domain}")
                .only(domain -> domain.cluster().equals(cluster));
    }

    private ResourceKind<DomainSpec, NoStatus> declare(Optional<String> cluster) {
        return ResourceKind.of(ElasticKinds.DOMAIN, DomainView.class, DomainView::of)
                .writtenBy(AccessLevel.OPERATOR)
                .write(
                        "create",
                        "Adds a domain, with your own certificate or one from an ACME service.",
                        AddDomainRequest.class,
                        write -> add(cluster, write.body(AddDomainRequest.class), ids.id(), seals))
                .update(
                        "Replaces a domain's certificate, or changes its redirect.",
                        UpdateDomainRequest.class,
                        body -> (domain, change) -> update(domain, body, change, seals))
                .delete("Removes a domain.", (domain, change) -> {
                    new SiteDirectory(change.resources()).checkRemoval(List.of(domain));
                    return change.delete(domain);
                });
    }

    /** Returns the command that adds a domain with this id to a service. */
    public static Command adding(String service, AddDomainRequest request, String id, StoreSealer seals) {
        return add(Optional.of(service), request, id, seals);
    }

    /** Returns the command that gives a domain the redirect and the certificate of a request, or their defaults. */
    public static Command replacing(String id, AddDomainRequest request, StoreSealer seals) {
        return new KindCommand(ElasticKinds.DOMAIN, "update", context -> {
            var domain = context.resources().require(ElasticKinds.DOMAIN, id);
            FieldChecks.require(
                    request.passthrough().orElse(false) == domain.spec().passthrough(),
                    "passthrough",
                    "cannot be changed. Delete the domain first.");
            // Sealing a key again would look like a change.
            boolean renews = request.certificate()
                    .map(pem -> PemCodec.text(
                            CertificateFiles.read(pem, request.key().orElse("")).chain()))
                    .filter(chain -> !domain.spec()
                            .certificate()
                            .map(StoredCertificate::chain)
                            .equals(Optional.of(chain)))
                    .isPresent();
            var body = new UpdateDomainRequest(
                    Optional.of(request.allowHttp().orElse(false)),
                    Optional.of(request.redirectTo().orElse("")),
                    request.certificate().filter(_ -> renews),
                    request.key().filter(_ -> renews));
            return update(domain, body, new ResourceChange(domain.key(), context, context.newTransaction()), seals);
        });
    }

    private static Command add(Optional<String> inPath, AddDomainRequest body, String id, StoreSealer seals) {
        SiteAddress address = SiteAddress.parse(body.name());
        List<String> owners = Stream.of(inPath, body.cluster(), body.instance())
                .flatMap(Optional::stream)
                .filter(owner -> !owner.isEmpty())
                .toList();
        FieldChecks.require(owners.size() == 1, "cluster", "or instance must be given, and only once.");
        Optional<StoredCertificate> supplied = supplied(body.certificate(), body.key(), address, id, seals);
        boolean passthrough = body.passthrough().orElse(false);
        boolean ordered = body.agree().orElse(false) || body.directory().isPresent();
        FieldChecks.require(!ordered || supplied.isEmpty(), "certificate", "cannot be combined with ACME settings.");
        FieldChecks.require(
                !passthrough || (!ordered && supplied.isEmpty()),
                "passthrough",
                "leaves the certificate to the application, so it cannot be combined with one.");
        String cluster = body.instance().orElse("").isEmpty() ? owners.getFirst() : "";
        return new AddDomain(id, address, cluster, body, supplied, seals);
    }

    /** A host presents one certificate, so a new certificate goes to the domains of all its paths. */
    private static CommandPlan update(
            Resource<DomainSpec, NoStatus> domain, UpdateDomainRequest body, ResourceChange change, StoreSealer seals) {
        SiteAddress address = SiteAddress.parse(domain.name());
        FieldChecks.require(
                body.certificate().isEmpty() || !domain.spec().passthrough(),
                "certificate",
                "cannot be set with pass-through, which leaves it to the application.");
        for (var each : new SiteDirectory(change.resources()).domainsAt(address.host())) {
            DomainSpec next = supplied(body.certificate(), body.key(), address, each.id(), seals)
                    .map(own -> each.spec().issuedBy(Optional.empty(), Optional.of(own)))
                    .orElse(each.spec());
            if (each.id().equals(domain.id())) {
                next = next.allowingHttp(body.allowHttp().orElse(next.allowHttp()))
                        .withRedirectTo(body.redirectTo().or(next::redirectTo));
                new DomainRules(change.resources()).checkRedirect(address, next);
            }
            if (!next.equals(each.spec())) {
                change.builder().update(each, each.meta().next(), next);
            }
        }
        return change.plan("name " + domain.name());
    }

    /** Validates a user-supplied certificate before any load balancer receives it. */
    private static Optional<StoredCertificate> supplied(
            Optional<String> chain, Optional<String> key, SiteAddress address, String id, StoreSealer seals) {
        FieldChecks.require(chain.isPresent() == key.isPresent(), "key", "and the certificate must be given together.");
        return chain.map(pem -> {
            var certificates = CertificateFiles.read(pem, key.orElseThrow()).chain();
            FieldChecks.require(
                    HostNames.cover(certificates.getFirst(), address.host()),
                    "certificate",
                    "is not valid for " + address.host() + ".");
            return new StoredCertificate(
                    PemCodec.text(certificates),
                    seals.seal(new Key(ElasticKinds.DOMAIN, id).specRow(), key.orElseThrow()));
        });
    }

    /**
     * The request to add the domain.
     *
     * @param name A DNS name with an optional path, such as www.example.org, *.example.org or example.org/api.
     * @param cluster The elastic cluster that serves it, unless the URL names one.
     * @param instance The single instance that serves it.
     * @param port The port inside that instance. Defaults to the only one that it publishes.
     * @param passthrough Forwards TLS by server name, for an application that has its own certificate.
     * @param allowHttp Serves plain HTTP instead of redirecting it.
     * @param redirectTo A host name to which all requests are redirected, with their path and query; empty for none.
     * @param directory ACME directory URL. Defaults to that of the masters' certificate, or to Let's Encrypt.
     * @param email Contact address for the ACME account.
     * @param agree Accepts the ACME server's terms of service. A request without a certificate implies it.
     * @param certificate Certificate chain in PEM format.
     * @param key Its unencrypted key, in PEM.
     */
    public record AddDomainRequest(
            String name,
            Optional<String> cluster,
            Optional<String> instance,
            Optional<Integer> port,
            Optional<Boolean> passthrough,
            Optional<Boolean> allowHttp,
            Optional<String> redirectTo,
            @Destination Optional<String> directory,
            Optional<String> email,
            Optional<Boolean> agree,
            Optional<String> certificate,
            Optional<String> key) {

        @Override
        public String toString() {
            return "AddDomainRequest[redacted]";
        }
    }

    /**
     * The request to change the domain.
     *
     * @param allowHttp Serves plain HTTP instead of redirecting it.
     * @param redirectTo A host name to which all requests are redirected, with their path and query; empty for none.
     * @param certificate Certificate chain in PEM format, for all paths of the host. It ends renewal by ACME.
     * @param key Its unencrypted key, in PEM.
     */
    record UpdateDomainRequest(
            Optional<Boolean> allowHttp,
            Optional<String> redirectTo,
            Optional<String> certificate,
            Optional<String> key) {

        @Override
        public String toString() {
            return "UpdateDomainRequest[redacted]";
        }
    }
}
