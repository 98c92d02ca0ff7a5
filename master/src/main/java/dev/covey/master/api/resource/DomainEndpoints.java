package dev.covey.master.api.resource;

import dev.covey.master.acme.DomainJob;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Fields;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.Shapes;
import dev.covey.master.command.Seals;
import dev.covey.master.command.domain.AddDomain;
import dev.covey.master.command.domain.RemoveDomain;
import dev.covey.model.AcmeSettings;
import dev.covey.model.Check;
import dev.covey.model.DnsName;
import dev.covey.model.DomainSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.x509.HostNames;
import dev.covey.pki.x509.Pem;
import dev.covey.runtime.ids.Ids;
import dev.covey.runtime.resource.Resources;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Domains: names under which elastic clusters are reached by TLS. */
public final class DomainEndpoints {

    private static final String TAG = "clusters";
    private static final String ALL = "/v1/clusters/{name}/{id}/domains";
    private static final String ONE = ALL + "/{domain}";

    private final Desk desk;
    private final Seals seals;
    private final InstantSource time;
    private final Ids ids;

    /**
     * Domains.
     *
     * @param time cluster time
     */
    public DomainEndpoints(Desk desk, Seals seals, InstantSource time, Ids ids) {
        this.desk = desk;
        this.seals = seals;
        this.time = time;
        this.ids = ids;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        ALL,
                        Access.VIEWER,
                        Doc.reads(TAG, "Lists the domains of an elastic cluster.", "DomainList"),
                        this::list),
                Endpoint.writes(
                        Method.POST,
                        ALL,
                        Access.ADMIN,
                        Doc.makes(
                                TAG,
                                "Adds a TLS domain to an elastic cluster, with your own certificate"
                                        + " or one from an ACME service.",
                                "NewDomain",
                                "Domain"),
                        this::add),
                Endpoint.writes(
                        Method.DELETE,
                        ONE,
                        Access.ADMIN,
                        Doc.does(TAG, "Removes a domain from an elastic cluster."),
                        call ->
                                desk.finish(
                                        call,
                                        new RemoveDomain(
                                                call.variable("id"),
                                                call.variable("domain"),
                                                call.ifMatch()))));
    }

    private Response list(Call call) {
        Reading reading = desk.reading(call);
        Resources now = reading.resources();
        String cluster = now.need(Type.CLUSTER, call.variable("id")).id();
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        Shapes shapes = new Shapes(now, desk.live());
        now.list(Type.DOMAIN).stream()
                .filter(domain -> domain.spec().cluster().equals(cluster))
                .sorted(Comparator.comparing(Resource::name))
                .forEach(domain -> items.add(shapes.of(domain)));
        return reading.mark(Response.json(answer.put("revision", now.view().revision())));
    }

    private Response add(Call call) {
        Fields fields = new Fields(call.request().json());
        String name = fields.text("name").toLowerCase(Locale.ROOT);
        DnsName.check("name", name);
        String id = ids.id();
        Optional<DomainSpec.Certificate> brought = brought(fields, name, id);
        AcmeSettings acme =
                new AcmeSettings(
                        fields.optionalText("directory").orElse(AcmeSettings.LETS_ENCRYPT),
                        fields.optionalText("email").orElse(""),
                        time.instant());
        boolean agreed = fields.flag("agree").orElse(false);
        fields.end();
        Check.that(
                agreed != brought.isPresent(),
                "agree",
                "true to accept the ACME service's terms, or else a certificate and its key",
                agreed ? "both" : "neither");
        DomainSpec domain =
                new DomainSpec(call.variable("id"), Optional.of(acme).filter(_ -> agreed), brought);
        return desk.make(
                call,
                new AddDomain(
                        id,
                        name,
                        domain,
                        Optional.of(domain)
                                .filter(_ -> agreed)
                                .map(_ -> DomainJob.account(seals))));
    }

    /** What would not work is refused before any load balancer has it. */
    private Optional<DomainSpec.Certificate> brought(Fields fields, String name, String id) {
        Optional<String> chain = fields.optionalText("certificate");
        Optional<String> key = fields.optionalText("key");
        Check.that(
                chain.isPresent() == key.isPresent(),
                "key",
                "a certificate with its key, or neither",
                "one of them");
        return chain.map(
                pem -> {
                    var certificates = CertificateFiles.read(pem, key.orElseThrow()).chain();
                    Check.that(
                            HostNames.cover(certificates.getFirst(), name),
                            "certificate",
                            "one for " + name,
                            "one for other names");
                    return new DomainSpec.Certificate(
                            Pem.text(certificates),
                            seals.seal(new Key(Kind.DOMAIN, id).specRow(), key.orElseThrow()));
                });
    }
}
