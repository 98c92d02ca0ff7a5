package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.model.guests.storage.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * A kind that a manifest can declare. Each kind has one instance.
 *
 * <p>Every collection {@code /v1/clusters/self/<plural>} of the OpenAPI document that creates resources by name is a
 * kind, and needs no entry here. The constants are the kinds that need special treatment.
 */
final class DeclaredKind implements Comparable<DeclaredKind> {

    private static final String SELF = "/v1/clusters/self";

    /** The order of creation: a kind refers only to earlier ones. Kinds that are not listed take the place of "*". */
    private static final List<String> ORDER = List.of("""
            settings mail webhook virtual-ip dns-name dns-zone balancer node admin split-list route inbound plan user
            flavor keypair secret network cloud image pool volume instance cluster domain repository * firewall
            """.strip().split("\\s+"));

    private static final List<DeclaredKind> ALL = declared(Api.NAMED_COLLECTIONS);

    static final DeclaredKind SETTINGS = of("settings").orElseThrow();
    static final DeclaredKind NODE = of("node").orElseThrow();
    static final DeclaredKind ADMIN = of("admin").orElseThrow();
    static final DeclaredKind USER = of("user").orElseThrow();
    static final DeclaredKind SECRET = of("secret").orElseThrow();
    static final DeclaredKind IMAGE = of("image").orElseThrow();
    static final DeclaredKind INSTANCE = of("instance").orElseThrow();
    static final DeclaredKind CLUSTER = of("cluster").orElseThrow();
    static final DeclaredKind SERVICE = of("service").orElseThrow();
    static final DeclaredKind JOB = of("job").orElseThrow();
    static final DeclaredKind DOMAIN = of("domain").orElseThrow();
    static final DeclaredKind REPOSITORY = of("repository").orElseThrow();
    static final DeclaredKind FIREWALL = of("firewall").orElseThrow();

    /** The label of the nodes and inbounds that an elastic cluster creates. */
    private static final String OWNER_LABEL = "instance";

    private final String word;
    private final String path;
    private final String section;

    private DeclaredKind(String word, String path, String... section) {
        this.word = word;
        this.path = path;
        this.section = section.length == 0 ? "" : pointer(section);
    }

    /** Returns the kinds of an API with these collections, in the order of their creation. */
    static List<DeclaredKind> declared(List<String> collections) {
        String address = SELF + "/address/";
        List<DeclaredKind> kinds = new ArrayList<>(List.of(
                new DeclaredKind("settings", SELF),
                new DeclaredKind("mail", SELF + "/mail", Api.Cluster.MAIL),
                new DeclaredKind("virtual-ip", address + "virtual-ip", Api.Cluster.ADDRESS, Api.Address.VIRTUAL_IP),
                new DeclaredKind("dns-name", address + "dns-name", Api.Cluster.ADDRESS, Api.Address.DNS_NAME),
                new DeclaredKind("dns-zone", address + "dns-zone", Api.Cluster.ADDRESS, Api.Address.DNS_ZONE),
                new DeclaredKind("balancer", address + "balancer", Api.Cluster.ADDRESS),
                new DeclaredKind("admin", "/v1/admins"),
                new DeclaredKind("cluster", "/v1/clusters"),
                new DeclaredKind("firewall", SELF + "/firewall")));
        for (String plural : collections) {
            // Only an import creates a panel.
            if (!plural.equals("panels")) {
                kinds.add(new DeclaredKind(
                        singular(plural.replace("backup-repositories", "repositories")), SELF + "/" + plural));
            }
        }
        return kinds.stream().sorted().toList();
    }

    private static String singular(String plural) {
        return plural.replaceFirst("ies$", "y").replaceFirst("(?<=ss|x|sh|ch)es$|s$", "");
    }

    private static String pointer(String... fields) {
        return "/" + String.join("/", fields);
    }

    /** Returns all kinds, in the order of their creation. */
    static List<DeclaredKind> all() {
        return ALL;
    }

    static List<String> words() {
        return ALL.stream().map(DeclaredKind::word).toList();
    }

    static Optional<DeclaredKind> of(String word) {
        return ALL.stream().filter(kind -> kind.word.equals(word)).findFirst();
    }

    /** Returns the kind with resources that a field such as {@code splitList} or {@code routes} is named after. */
    static Optional<DeclaredKind> namedBy(String field) {
        return of(singular(field.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT)))
                .filter(DeclaredKind::isNamed);
    }

    String word() {
        return word;
    }

    @Override
    public int compareTo(DeclaredKind other) {
        if (isElastic() && other.isElastic()) {
            return 0; // they keep the order of their files, because they may depend on each other
        }
        return rank() == other.rank() ? word.compareTo(other.word) : Integer.compare(rank(), other.rank());
    }

    private int rank() {
        return ORDER.indexOf(isElastic() ? "cluster" : ORDER.contains(word) ? word : "*");
    }

    /**
     * Returns whether its resources are elastic clusters. Services, jobs and clusters share their names and their view.
     */
    boolean isElastic() {
        return word.equals("cluster") || word.equals("service") || word.equals("job");
    }

    /** Returns the narrowest kind whose manifest can declare all settings of an elastic cluster. */
    static DeclaredKind ofElastic(JsonNode view) {
        Api.Elastic elastic = Api.Cluster.of(view).elastic();
        boolean beyondJob = elastic.createBastion()
                || !elastic.releaseCommand().isEmpty()
                || (!elastic.together().isEmpty() && elastic.volumes().isEmpty());
        return of(elastic.application())
                .filter(kind -> kind != JOB || !beyondJob)
                .orElse(CLUSTER);
    }

    /** Returns whether it has resources with names, instead of being one setting of the cluster. */
    boolean isNamed() {
        return this != SETTINGS && !isReplaced();
    }

    /** Returns whether one PUT request sets all of its fields. */
    boolean isReplaced() {
        return this == FIREWALL || !section.isEmpty();
    }

    /** Returns the JSON pointer at which the answer from {@link #readPath} has it; empty for the whole answer. */
    String section() {
        return section;
    }

    String readPath() {
        return section.isEmpty() ? path : SETTINGS.path;
    }

    /** Returns whether the section of a kind without names shows that it is set up. */
    boolean isSet(JsonNode view) {
        return word.equals("balancer") ? Api.Address.of(view).hasBalancer() : view.isObject();
    }

    /** Returns whether each resource has all of its secret fields, although the API does not say that they are set. */
    boolean alwaysHasSecrets() {
        return word.equals("webhook");
    }

    /** Returns whether the field is a URL that may itself be the credential. */
    boolean isSecretUrl(String field) {
        return word.equals("webhook") && field.equals(Api.CreateWebhookRequest.URL);
    }

    /** Returns whether a dry run shows if the field differs, although the API does not return it. */
    boolean isComparedByMaster(String field) {
        return FieldRules.isSealed(field) || (this == SECRET && field.equals(Api.UpdateSecretRequest.VALUE));
    }

    /** Returns how messages name a resource of this kind. */
    String title(String name) {
        return isNamed() ? "%s '%s'".formatted(word(), CellFormatter.quoted(name)) : word();
    }

    /** Returns the path of the collection, as the OpenAPI document writes it. */
    String path() {
        return path;
    }

    /** Returns whether {@code --cluster} can reach this kind. */
    boolean isForwarded() {
        return path.startsWith(SETTINGS.path);
    }

    /** Returns the paths that create a resource. Resources of a kind without any are never deleted either. */
    List<String> createPaths() {
        return switch (word) {
            case "settings", "node" -> List.of();
            case "image" -> List.of(path + ":pull", path + ":download");
            default -> List.of(path);
        };
    }

    /** Returns whether a resource exists only once the operation that creates it has succeeded. */
    boolean isAwaited() {
        return word.equals("image") || word.equals("pool");
    }

    /** Returns the fields of the API's requests that a manifest cannot set. */
    Set<String> excludedFields() {
        return switch (word) {
            // A file in git must not undo a drain or a change of address.
            case "node" ->
                Set.of(Api.UpdateNodeRequest.ROLE, Api.UpdateNodeRequest.LINKS, Api.UpdateNodeRequest.AVAILABILITY);
            case "firewall" ->
                Set.of(
                        Api.ApplyFirewallRequest.BASE_VERSION,
                        Api.ApplyFirewallRequest.TIMEOUT_SECONDS,
                        Api.ApplyFirewallRequest.FORCE,
                        Api.ApplyFirewallRequest.SSH);
            case "service" -> Set.of(Api.UpdateServiceRequest.ROLLOUT_OVERRIDE);
            case "cluster" ->
                Set.of(
                        Api.CreateClusterRequest.SERVER,
                        Api.CreateClusterRequest.LINK,
                        Api.CreateClusterRequest.PROVIDER,
                        Api.UpdateClusterRequest.ROLLOUT_OVERRIDE,
                        Api.UpdateClusterRequest.PROFILE_TITLE,
                        Api.UpdateClusterRequest.SUPPORT_URL,
                        Api.UpdateClusterRequest.DEFAULT_LANGUAGE,
                        Api.UpdateClusterRequest.LOGO,
                        Api.UpdateClusterRequest.ANNOUNCEMENT,
                        Api.UpdateClusterRequest.SUBSCRIPTION_HEADERS,
                        Api.UpdateClusterRequest.TIME_ZONE,
                        Api.UpdateClusterRequest.SUBSCRIPTION_URLS,
                        Api.UpdateClusterRequest.SUBSCRIPTION_PORT,
                        Api.UpdateClusterRequest.CONSOLE_NETWORKS,
                        Api.UpdateClusterRequest.GUEST_ALLOWED_NETWORKS,
                        Api.UpdateClusterRequest.OPERATOR_ADDRESSES,
                        Api.UpdateClusterRequest.ELECTION_TIMEOUT_MILLIS,
                        Api.UpdateClusterRequest.NODE_TIMEOUT_MILLIS,
                        Api.UpdateClusterRequest.SINGLETON_LEASE_MILLIS,
                        Api.UpdateClusterRequest.RESTART_TIMEOUT_MILLIS,
                        Api.UpdateClusterRequest.SHUTDOWN_POLICY);
            default -> Set.of();
        };
    }

    /** Returns the JSON pointers at which a response may show a request's field, best first. */
    List<String> pointers(String field) {
        return switch (word + "." + field) {
            case "volume." + Api.CreateVolumeRequest.NODE ->
                List.of(pointer(Api.Volume.STATUS, Api.VolumeState.NODE_NAME));
            case "volume." + Api.UpdateVolumeRequest.REPLICATE_TO -> replication(Api.Replication.NODE_NAME);
            case "volume." + Api.UpdateVolumeRequest.REPLICATE_EVERY_MINUTES ->
                replication(Api.Replication.EVERY_MINUTES);
            case "volume." + Api.UpdateVolumeRequest.REPLICATE_EVERY_SECONDS ->
                replication(Api.Replication.EVERY_SECONDS);
            case "volume." + Api.UpdateVolumeRequest.MAX_DATA_LOSS_MINUTES ->
                replication(Api.Replication.MAX_DATA_LOSS_MINUTES);
            case "secret." + Api.CreateSecretRequest.GENERATE -> List.of(pointer(Api.Secret.GENERATED));
            case "balancer." + Api.SetBalancerAddressRequest.ADDRESS -> List.of(pointer(Api.Address.BALANCER));
            case "repository." + Api.AddRepositoryRequest.NODE -> List.of(pointer(Api.Repository.NODE_NAME));
            default ->
                sections().stream().map(section -> section + pointer(field)).toList();
        };
    }

    private static List<String> replication(String field) {
        return List.of(pointer(Api.Volume.REPLICATION, field));
    }

    private List<String> sections() {
        return switch (word) {
            case "instance" -> List.of("", pointer(Api.Instance.GUEST), pointer(Api.Instance.GUEST, Api.Guest.MACHINE));
            // The cluster of nodes has a field trustedProxies too.
            case "cluster", "service", "job" -> List.of(pointer(Api.Cluster.ELASTIC), "");
            case "repository" -> List.of("", pointer(Api.Repository.SCHEDULE));
            default -> List.of("");
        };
    }

    /** Returns whether the field only says how a resource starts, so that a later value is no difference. */
    boolean isInitial(String field) {
        return (word.equals("volume") && field.equals(Api.CreateVolumeRequest.NODE))
                || (this == SECRET && field.equals(Api.CreateSecretRequest.GENERATE));
    }

    /** Returns why manifests must leave this resource alone, if they must. */
    Optional<String> whyUnmanaged(JsonNode view) {
        String owned = "belongs to an elastic cluster";
        return switch (word) {
            case "node", "inbound" -> when(Api.Resource.of(view).labels().has(OWNER_LABEL), owned);
            case "instance" -> when(!Api.Instance.of(view).cluster().isEmpty(), owned);
            case "volume" -> when(Api.Volume.of(view).path().equals(VolumeMount.ROOT), "is an instance's root disk");
            case "image" ->
                when(!Api.Image.of(view).completeJson().asBoolean(true), "is not completely uploaded")
                        .or(() -> when(Api.Image.of(view).managed(), "is a version that Covey pulls and prunes"));
            case "cluster" -> when(!Api.Cluster.of(view).hasElastic(), "is not an elastic cluster");
            default -> Optional.empty();
        };
    }

    /**
     * Returns whether Covey has made this resource for another one. It is not exported or pruned, but can be declared.
     */
    boolean isAutomatic(JsonNode view) {
        return (word.equals("volume") && Api.Volume.of(view).automatic())
                || (word.equals("repository")
                        && Api.Repository.of(view).nodeName().equals(RepositorySpec.ACTIVE_MASTER));
    }

    private static Optional<String> when(boolean condition, String reason) {
        return condition ? Optional.of(reason) : Optional.empty();
    }
}
