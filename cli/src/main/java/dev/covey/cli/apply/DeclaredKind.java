package dev.covey.cli.apply;

import dev.covey.cli.output.CellFormatter;
import dev.covey.model.guests.storage.VolumeMount;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The kinds that a manifest can declare, in the order of their creation: a kind refers only to earlier ones. */
enum DeclaredKind {
    SETTINGS("/v1/clusters/self"),
    MAIL("/v1/clusters/self/mail", "/mail"),
    WEBHOOK("/v1/clusters/self/webhook", "/webhook"),
    VIRTUAL_IP("/v1/clusters/self/address/virtual-ip", "/address/virtualIp"),
    DNS_NAME("/v1/clusters/self/address/dns-name", "/address/dnsName"),
    DNS_ZONE("/v1/clusters/self/address/dns-zone", "/address/dnsZone"),
    BALANCER("/v1/clusters/self/address/balancer", "/address"),
    NODE("/v1/clusters/self/nodes"),
    ADMIN("/v1/admins"),
    SPLIT_LIST("/v1/clusters/self/split-lists"),
    ROUTE("/v1/clusters/self/routes"),
    INBOUND("/v1/clusters/self/inbounds"),
    PLAN("/v1/clusters/self/plans"),
    USER("/v1/clusters/self/users"),
    FLAVOR("/v1/clusters/self/flavors"),
    KEYPAIR("/v1/clusters/self/keypairs"),
    SECRET("/v1/clusters/self/secrets"),
    NETWORK("/v1/clusters/self/networks"),
    CLOUD("/v1/clusters/self/clouds"),
    IMAGE("/v1/clusters/self/images"),
    POOL("/v1/clusters/self/pools"),
    VOLUME("/v1/clusters/self/volumes"),
    INSTANCE("/v1/clusters/self/instances"),
    CLUSTER("/v1/clusters"),
    DOMAIN("/v1/clusters/self/domains"),
    REPOSITORY("/v1/clusters/self/backup-repositories"),
    FIREWALL("/v1/clusters/self/firewall");

    /** The label of the nodes and inbounds that an elastic cluster creates. */
    private static final String OWNER_LABEL = "instance";

    private final String path;
    private final String section;

    DeclaredKind(String path) {
        this(path, "");
    }

    DeclaredKind(String path, String section) {
        this.path = path;
        this.section = section;
    }

    static List<String> words() {
        return Stream.of(values()).map(DeclaredKind::word).toList();
    }

    static Optional<DeclaredKind> of(String word) {
        return Stream.of(values()).filter(kind -> kind.word().equals(word)).findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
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
        return this == BALANCER ? view.has("balancer") : view.isObject();
    }

    /** Returns whether the field is a URL that may itself be the credential. */
    boolean isSecretUrl(String field) {
        return this == WEBHOOK && field.equals("url");
    }

    /** Returns whether a dry run shows if the field differs, although the API does not return it. */
    boolean isComparedByMaster(String field) {
        return this == SECRET && field.equals("value");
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
        return switch (this) {
            case SETTINGS, NODE -> List.of();
            case IMAGE -> List.of(path + ":pull", path + ":download");
            default -> List.of(path);
        };
    }

    /** Returns whether a resource exists only once the operation that creates it has succeeded. */
    boolean isAwaited() {
        return this == IMAGE || this == POOL;
    }

    /** Returns the fields of the API's requests that a manifest cannot set. */
    Set<String> excludedFields() {
        return switch (this) {
            // A file in git must not undo a drain or a change of address.
            case NODE -> Set.of("role", "links", "availability");
            case FIREWALL -> Set.of("baseVersion", "timeoutSeconds", "force", "ssh");
            case CLUSTER ->
                Set.of(
                        "server",
                        "link",
                        "provider",
                        "rolloutOverride",
                        "profileTitle",
                        "supportUrl",
                        "timeZone",
                        "subscriptionUrls",
                        "subscriptionPort",
                        "consoleNetworks",
                        "trustedProxies",
                        "guestAllowedNetworks",
                        "operatorAddresses",
                        "electionTimeoutMillis",
                        "nodeTimeoutMillis",
                        "singletonLeaseMillis",
                        "restartTimeoutMillis",
                        "shutdownPolicy");
            default -> Set.of();
        };
    }

    /** Returns the JSON pointers at which a response may show a request's field, best first. */
    List<String> pointers(String field) {
        List<String> sections = switch (this) {
            case INSTANCE -> List.of("/", "/guest/", "/guest/machine/");
            case CLUSTER -> List.of("/", "/elastic/");
            case REPOSITORY -> List.of("/", "/schedule/");
            default -> List.of("/");
        };
        return switch (word() + "." + field) {
            case "volume.node" -> List.of("/status/nodeName");
            case "volume.replicateTo" -> List.of("/replication/nodeName");
            case "volume.replicateEveryMinutes" -> List.of("/replication/everyMinutes");
            case "volume.maxDataLossMinutes" -> List.of("/replication/maxDataLossMinutes");
            case "secret.generate" -> List.of("/generated");
            case "balancer.address" -> List.of("/balancer");
            case "repository.node" -> List.of("/nodeName");
            default -> sections.stream().map(section -> section + field).toList();
        };
    }

    /** Returns whether the field only says how a resource starts, so that a later value is no difference. */
    boolean isInitial(String field) {
        return (this == VOLUME && field.equals("node")) || (this == SECRET && field.equals("generate"));
    }

    /** Returns why manifests must leave this resource alone, if they must. */
    Optional<String> whyUnmanaged(JsonNode view) {
        String owned = "belongs to an elastic cluster";
        return switch (this) {
            case NODE, INBOUND -> when(view.path("labels").has(OWNER_LABEL), owned);
            case INSTANCE -> when(!view.path("cluster").asString("").isEmpty(), owned);
            case VOLUME -> when(view.path("path").asString("").equals(VolumeMount.ROOT), "is an instance's root disk");
            case IMAGE -> when(!view.path("whole").asBoolean(true), "is not completely uploaded");
            case CLUSTER -> when(!view.path("elastic").isObject(), "is not an elastic cluster");
            default -> Optional.empty();
        };
    }

    private static Optional<String> when(boolean condition, String reason) {
        return condition ? Optional.of(reason) : Optional.empty();
    }
}
