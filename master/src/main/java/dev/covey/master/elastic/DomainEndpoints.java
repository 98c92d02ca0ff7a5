package dev.covey.master.elastic;

import dev.covey.master.cluster.certificates.AcmeAccount;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.model.AcmeSettings;
import dev.covey.model.DnsName;
import dev.covey.model.DomainSpec;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.x509.HostNames;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** REST endpoints for domains, the names under which elastic clusters serve TLS. */
public final class DomainEndpoints {

    private static final String TAG = "clusters";
    private static final String ALL = "/v1/clusters/{name}/{id}/domains";
    private static final String ONE = ALL + "/{domain}";

    private final CommandExecutor executor;
    private final StoreSealer seals;
    private final InstantSource time;
    private final IdGenerator ids;

    /**
     * Creates the endpoints.
     *
     * @param time cluster time
     */
    public DomainEndpoints(CommandExecutor executor, StoreSealer seals, InstantSource time, IdGenerator ids) {
        this.executor = executor;
        this.seals = seals;
        this.time = time;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(TAG, "Lists the domains of an elastic cluster.", DomainView.class),
                        this::list),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                TAG,
                                "Adds a TLS domain to an elastic cluster, with your own certificate"
                                        + " or one from an ACME service.",
                                AddDomainRequest.class,
                                DomainView.class),
                        this::add),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Removes a domain from an elastic cluster.")
                                .conditional(),
                        call -> executor.finish(
                                call, new RemoveDomain(call.variable("id"), call.variable("domain"), call.ifMatch()))));
    }

    private ApiResponse list(ApiCall call) {
        ReadResult result = executor.reading(call);
        Resources resources = result.resources();
        String cluster = resources.require(Type.CLUSTER, call.variable("id")).id();

        ViewContext views = new ViewContext(resources, executor.live());
        var items = resources.list(Type.DOMAIN).stream()
                .filter(domain -> domain.spec().cluster().equals(cluster))
                .sorted(Comparator.comparing(Resource::name))
                .map(views::of)
                .toList();
        return result.mark(
                ApiResponse.json(new ResourceList<>(items, resources.view().revision())));
    }

    private ApiResponse add(ApiCall call) {
        var body = call.body(AddDomainRequest.class);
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
        DomainSpec domain =
                new DomainSpec(call.variable("id"), Optional.of(acme).filter(_ -> agreed), supplied);
        return executor.create(
                call,
                new AddDomain(
                        id,
                        name,
                        domain,
                        Optional.of(domain).filter(_ -> agreed).map(_ -> AcmeAccount.generate(seals))));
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
