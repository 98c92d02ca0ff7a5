package dev.covey.master.elastic.openstack;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ValueFormat;
import dev.covey.model.elastic.CloudSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.json.Json;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.ids.IdGenerator;
import java.util.List;
import java.util.Optional;

/**
 * REST endpoints for the OpenStack clouds that elastic clusters run in. A cloud is added only if Covey can log in to
 * it.
 */
public final class CloudEndpoints {

    private static final String TAG = "clouds";
    private static final String ALL = SELF + "/clouds";
    private static final String ONE = ALL + "/{cloud}";

    private final CommandExecutor executor;
    private final KindEndpoints kinds;
    private final StoreSealer seals;
    private final StackEffectHandler keeper;
    private final IdGenerator ids;

    /** Creates the endpoints. */
    public CloudEndpoints(
            CommandExecutor executor,
            KindEndpoints kinds,
            StoreSealer seals,
            StackEffectHandler keeper,
            IdGenerator ids) {
        this.executor = executor;
        this.kinds = kinds;
        this.seals = seals;
        this.keeper = keeper;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return kinds.of(
                ResourceKind.of(
                                ElasticKinds.CLOUD,
                                CloudView.class,
                                (resource, spec, _) -> CloudView.of(resource, spec))
                        .write(
                                "create",
                                "Adds a cloud after verifying its credentials.",
                                CreateCloudRequest.class,
                                this::create)
                        .afterCreation("List its resources with: covey cloud show %s")
                        .delete(
                                new Verb("delete", "Removes a cloud that is no longer in use.", "is removed", "", true),
                                CloudEndpoints::delete)
                        .columns(
                                "Manages OpenStack clouds for elastic clusters.",
                                Column.of("At", "authUrl"),
                                Column.of("Region", "region"),
                                Column.of("Project", "project"),
                                Column.text("User", "{user}[ in domain {domain}]")
                                        .detail(),
                                Column.of("Network", "network"),
                                Column.of("Public network", "publicNetwork").detail(),
                                Column.of("DNS zone", "dnsZone").detail()),
                ApiEndpoint.reads(
                        ONE + "/inventory",
                        AccessLevel.OPERATOR,
                        EndpointDoc.reads(
                                TAG,
                                "Lists the cloud's resources that elastic clusters can use.",
                                ProjectInventory.class),
                        this::inventory));
    }

    /** The credentials are needed until the last stack is gone, which is after its cluster. */
    private static CommandPlan delete(Resource<CloudSpec, NoStatus> cloud, ResourceChange change) {
        for (HeldStack stack : HeldStack.all(change.resources().view())) {
            if (stack.cloud().equals(cloud.id())) {
                throw CommandPreconditions.conflict(
                        "in_use",
                        "Stack '%s' is still being removed from the cloud. Try again when it is gone."
                                .formatted(stack.name()));
            }
        }
        change.builder().expectUnchanged(HeldStack.PREFIX);
        return change.delete(cloud);
    }

    private ApiResponse inventory(ApiCall call) {
        var cloud = executor.reading(call).resources().find(ElasticKinds.CLOUD, call.variable("cloud"));
        return ApiResponse.json(Json.tree(keeper.inventory(cloud)));
    }

    private static String authorities(CreateCloudRequest body) {
        String pem = body.caCertificate().orElse("");
        // Rejects invalid PEM before connecting to the cloud.
        return pem.isEmpty() ? "" : PemCodec.text(PemCodec.certificates(pem));
    }

    private Command create(WriteRequest write) {
        var body = write.body(CreateCloudRequest.class);
        String name = body.name();
        FieldChecks.name("name", name);
        String secret = body.secret();
        FieldChecks.text("secret", secret, 1, 4096);
        String id = ids.id();
        CloudSpec cloud = new CloudSpec(
                body.authUrl(),
                body.region().orElse(""),
                new CloudSpec.Account(
                        body.user(), body.domain().orElse(""), body.project().orElse("")),
                seals.seal(new Key(ElasticKinds.CLOUD, id).specRow(), secret),
                authorities(body),
                body.network(),
                body.publicNetwork().orElse(""),
                body.dnsZone().orElse(""));
        CloudResourceValidator validator =
                new CloudResourceValidator(keeper.inventory(CloudCredentials.of(cloud, secret)));
        validator.check("network", cloud.network());
        validator.check("publicNetwork", cloud.publicNetwork());
        return new CreateCloud(id, name, cloud);
    }

    /**
     * The request to create a cloud.
     *
     * @param name Its name: up to 128 printable characters.
     * @param secret The user's password, or the application credential's secret.
     * @param authUrl Keystone URL, such as https://cloud.example.org:5000/v3.
     * @param region The cloud's region, if it has several.
     * @param user A user's name, or the id of an application credential.
     * @param domain Domain of the user and the project; none with an application credential.
     * @param project The project to work in; none with an application credential.
     * @param network Default network for servers.
     * @param publicNetwork External network for public addresses.
     * @param dnsZone DNS zone for cluster names.
     * @param caCertificate CA certificates in PEM format, if the cloud uses a private CA.
     */
    record CreateCloudRequest(
            String name,
            String secret,

            @RequestOption(label = "URL", help = "Defaults to $OS_AUTH_URL.") @Destination
            String authUrl,

            @RequestOption(label = "REGION", help = "Defaults to $OS_REGION_NAME.")
            Optional<String> region,

            @RequestOption(label = "NAME", help = "Defaults to $OS_APPLICATION_CREDENTIAL_ID or $OS_USERNAME.")
            String user,

            @RequestOption(label = "NAME", help = "Defaults to $OS_USER_DOMAIN_NAME or 'default'.")
            Optional<String> domain,

            @RequestOption(label = "PROJECT", help = "Defaults to $OS_PROJECT_NAME.")
            Optional<String> project,

            @RequestOption(label = "NAME-OR-ID", required = true)
            String network,

            @RequestOption(label = "NAME-OR-ID") Optional<String> publicNetwork,
            @RequestOption(label = "ZONE") Optional<String> dnsZone,

            @RequestOption(name = "--ca-cert", format = ValueFormat.FILE, help = "Defaults to $OS_CACERT.")
            Optional<String> caCertificate) {
        @Override
        public String toString() {
            return "CreateCloudRequest[redacted]";
        }
    }
}
