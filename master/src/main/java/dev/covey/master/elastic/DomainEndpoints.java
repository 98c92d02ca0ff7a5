package dev.covey.master.elastic;

import dev.covey.master.cluster.certificates.AcmeAccount;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.AcmeSettings;
import dev.covey.model.DnsName;
import dev.covey.model.DomainSpec;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Type;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.x509.HostNames;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.ids.IdGenerator;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** REST endpoints for domains, the names under which elastic clusters serve TLS. */
public record DomainEndpoints(
        StoreReader reader, KindEndpoints kinds, StoreSealer seals, InstantSource time, IdGenerator ids) {

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return kinds.perRequest(
                declare(""),
                call -> declare(reader.local()
                        .require(Type.CLUSTER, call.variable("id"))
                        .id()));
    }

    private ResourceKind<DomainSpec, NoStatus> declare(String cluster) {
        return ResourceKind.of(Type.DOMAIN, DomainView.class)
                .at("/v1/clusters/{name}/{id}/domains", "{domain}")
                .only(domain -> domain.cluster().equals(cluster))
                .write(
                        "create",
                        "Adds a TLS domain to an elastic cluster, with your own certificate"
                                + " or one from an ACME service.",
                        AddDomainRequest.class,
                        write -> add(cluster, write.body(AddDomainRequest.class)))
                .delete("Removes a domain from an elastic cluster.");
    }

    private Command add(String cluster, AddDomainRequest body) {
        String name = body.name().toLowerCase(Locale.ROOT);
        DnsName.check("name", name);
        String id = ids.id();
        Optional<DomainSpec.Certificate> supplied = suppliedCertificate(body, name, id);
        AcmeSettings acme = new AcmeSettings(
                body.directory().orElse(AcmeSettings.LETS_ENCRYPT), body.email().orElse(""), time.instant());
        boolean agreed = body.agree().orElse(false);
        FieldChecks.require(
                agreed != supplied.isPresent(),
                "agree",
                agreed
                        ? "cannot be combined with a certificate of your own."
                        : "is required to accept the ACME service's terms, unless you provide a certificate and its key.");
        DomainSpec domain = new DomainSpec(cluster, Optional.of(acme).filter(_ -> agreed), supplied);
        return new AddDomain(id, name, domain, domain.acme().map(_ -> AcmeAccount.generate(seals)));
    }

    /** Validates a user-supplied certificate before any load balancer receives it. */
    private Optional<DomainSpec.Certificate> suppliedCertificate(AddDomainRequest body, String name, String id) {
        Optional<String> chain = body.certificate();
        Optional<String> key = body.key();
        FieldChecks.require(chain.isPresent() == key.isPresent(), "key", "and the certificate must be given together.");
        return chain.map(pem -> {
            var certificates = CertificateFiles.read(pem, key.orElseThrow()).chain();
            FieldChecks.require(
                    HostNames.cover(certificates.getFirst(), name), "certificate", "is not valid for " + name + ".");
            return new DomainSpec.Certificate(
                    PemCodec.text(certificates), seals.seal(new Key(Kind.DOMAIN, id).specRow(), key.orElseThrow()));
        });
    }

    /**
     * The request to add the domain.
     *
     * @param name A full DNS name, such as www.example.org.
     * @param directory ACME directory URL. Defaults to Let's Encrypt.
     * @param email Contact address for the ACME account.
     * @param agree Accepts the ACME server's terms of service.
     * @param certificate Certificate chain in PEM format.
     * @param key Its unencrypted key, in PEM.
     */
    record AddDomainRequest(
            String name,
            Optional<String> directory,
            Optional<String> email,
            Optional<Boolean> agree,
            Optional<String> certificate,
            Optional<String> key) {

        @Override
        public String toString() {
            return "AddDomainRequest[redacted]";
        }
    }
}
