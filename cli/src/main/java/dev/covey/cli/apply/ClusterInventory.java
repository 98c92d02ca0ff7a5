package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.DisplayNames;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The resources that a cluster has. Lists each kind once, when it is first needed. */
final class ClusterInventory {

    private record Listing(Map<String, JsonNode> byName, Map<String, String> namesById) {}

    /** Up to this many users are read one by one, which is cheaper than listing all. */
    private static final int MAX_SINGLE_READS = 100;

    private final Map<String, Optional<JsonNode>> singleUsers = new HashMap<>();
    private final ApiClient client;
    private final JsonNode document;
    private final Map<DeclaredKind, KindSchema> schemas = new HashMap<>();
    private final Map<DeclaredKind, Listing> listings = new HashMap<>();

    ClusterInventory(ApiClient client) {
        this.client = client;
        this.document = client.openApi();
    }

    ApiClient client() {
        return client;
    }

    KindSchema schema(DeclaredKind kind) {
        return schemas.computeIfAbsent(kind, _ -> new KindSchema(document, kind));
    }

    boolean reaches(DeclaredKind kind) {
        return kind.isForwarded() || !client.isForLinkedCluster();
    }

    /** Returns the resources of a kind by name. A kind without names has at most one, with the empty name. */
    Map<String, JsonNode> all(DeclaredKind kind) {
        return listing(kind).byName();
    }

    Optional<JsonNode> find(DeclaredKind kind, String name) {
        if (kind == DeclaredKind.USER && !listings.containsKey(kind) && singleUsers.size() < MAX_SINGLE_READS) {
            return singleUsers.computeIfAbsent(name, this::readUser);
        }
        return Optional.ofNullable(all(kind).get(name));
    }

    private Optional<JsonNode> readUser(String name) {
        try {
            return Optional.of(client.get(DeclaredKind.USER.path() + "/" + ApiClient.encodeSegment(name))
                            .json())
                    .filter(view -> Api.Resource.of(view).name().equals(name));
        } catch (CliException e) {
            // Also a name that no path can hold is among the listed users or not.
            return e.exit() == ExitCode.NOT_FOUND
                    ? Optional.empty()
                    : Optional.ofNullable(all(DeclaredKind.USER).get(name));
        }
    }

    /** Returns whether the API pulls a cluster's image of this name, instead of using one that a user has created. */
    boolean isInRegistry(String image) {
        return ImageReference.isMeantBy(image)
                && find(DeclaredKind.IMAGE, image)
                        .map(view -> Api.Image.of(view).managed())
                        .orElse(true);
    }

    /**
     * Returns a resource as it is now, and leaves the list that the plan is based on as it is. Throws if it is gone.
     */
    JsonNode reread(DeclaredKind kind, String name) {
        for (JsonNode view : list(kind)) {
            if (Api.Resource.of(view).name().equals(name)) {
                return view;
            }
        }
        throw new CliException(ExitCode.NOT_FOUND, "It has been deleted or renamed meanwhile.");
    }

    /** Makes the next use of a kind list it again. */
    void invalidate(DeclaredKind kind) {
        listings.keySet().removeIf(each -> each == kind || (each.isElastic() && kind.isElastic()));
    }

    private Listing listing(DeclaredKind kind) {
        Listing known = listings.get(kind);
        if (known != null) {
            return known;
        }
        Listing listing = new Listing(new LinkedHashMap<>(), new HashMap<>());
        for (JsonNode view : list(kind)) {
            String name = kind.isNamed() ? Api.Resource.of(view).name() : "";
            listing.byName().put(name, view);
            listing.namesById().put(Api.Resource.of(view).idJson().asString(name), name);
        }
        listings.put(kind, listing);
        return listing;
    }

    private Iterable<JsonNode> list(DeclaredKind kind) {
        if (!reaches(kind)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "The kind '%s' does not work with --cluster. Use --server to connect to that cluster directly."
                            .formatted(kind.word()));
        }
        if (!kind.isNamed()) {
            JsonNode view = client.get(kind.readPath()).json().at(kind.section());
            return kind.isSet(view) ? List.of(view) : List.of();
        }
        List<JsonNode> all = new ArrayList<>();
        Set<String> kept = new HashSet<>(schema(kind).fields().keySet());
        kept.addAll(List.of(
                Api.Resource.ID, Api.Resource.NAME, Api.Resource.REVISION, Api.User.OWNER_NAME, Api.User.LIFTED));
        // Hundreds of thousands of whole users would not fit into memory.
        if (!client.forEach(
                kind.path(), view -> all.add(kind == DeclaredKind.USER ? ((ObjectNode) view).retain(kept) : view))) {
            // An export without the resource would later prune it.
            throw new CliException(
                    ExitCode.CONFLICT,
                    "A resource of the kind '%s' is unreadable. See 'covey repair list'.".formatted(kind.word()));
        }
        return all;
    }

    /** Returns the path of one resource. It has the id, so it never leads to a successor of the same name. */
    String path(DeclaredKind kind, JsonNode view) {
        String id = ApiClient.encodeSegment(
                Api.Resource.of(view).idJson().asString(Api.Resource.of(view).name()));
        if (kind == DeclaredKind.CLUSTER) {
            return clusterPath(id);
        }
        return kind.isNamed() ? kind.path() + "/" + id : kind.path();
    }

    private static String clusterPath(String id) {
        // Only the id decides; the name stays out of the path because it may be "self".
        return ApiClient.CLUSTERS + "/elastic/" + id;
    }

    /** Returns a field of a resource as a manifest writes it, or nothing if the API does not return the field. */
    Optional<JsonNode> value(DeclaredKind kind, JsonNode view, String field) {
        if (field.equals(Api.User.OWNER) && Api.User.of(view).hasOwnerName()) {
            return Optional.of(Api.User.of(view).ownerNameJson()); // Only the role admin may list administrators.
        }
        if (kind.word().equals("volume")
                && field.equals(Api.CreateVolumeRequest.BYTES)
                && Api.Volume.of(view).grows()) {
            return Optional.of(JsonNodeFactory.instance.nullNode()); // The size that it has reached is no setting.
        }
        return schema(kind)
                .pointer(field)
                .map(view::at)
                .map(value -> field.equals(Api.CreateInstanceRequest.VOLUMES)
                        ? mounts(
                                value,
                                kind == DeclaredKind.INSTANCE
                                        && Api.Instance.of(view).image().isEmpty())
                        : named(field, value));
    }

    /** A manifest lists a root disk only if no image has made it, and never an automatic mount. */
    private static JsonNode mounts(JsonNode shown, boolean withRoot) {
        ArrayNode mounts = JsonNodeFactory.instance.arrayNode();
        for (JsonNode each : shown) {
            Api.Mount mount = Api.Mount.of(each);
            if (!mount.automatic() && (withRoot || !mount.path().equals(VolumeMount.ROOT))) {
                mounts.add(new Api.CreateInstanceRequest.Volume()
                        .volume(mount.name())
                        .path(mount.path().isEmpty() ? null : mount.path())
                        .readOnly(mount.readOnly() ? true : null)
                        .bus(mount.hasBus() ? mount.bus() : null)
                        .serial(mount.hasSerial() ? mount.serial() : null)
                        .json());
            }
        }
        return mounts;
    }

    /** Replaces the ids in a field's value with names. */
    JsonNode named(String field, JsonNode value) {
        Optional<DeclaredKind> target = FieldRules.target(field);
        if (target.isEmpty() || FieldComparison.isEmpty(value)) {
            return value;
        }
        if (value.isArray()) {
            ArrayNode names = JsonNodeFactory.instance.arrayNode();
            value.forEach(each -> names.add(named(field, each)));
            return names;
        }
        if (value.isObject()) {
            ObjectNode names = Json.object();
            value.forEachEntry((key, each) ->
                    names.set(key, named(field.equals(Api.CreateInstanceRequest.SECRETS) ? field : key, each)));
            return names;
        }
        if (!value.isString()) {
            return value;
        }
        String text = DisplayNames.normalized(value.asString());
        // The id of a deleted route would mean nothing to another cluster.
        boolean isRouteId = field.equals(Api.User.ROUTES) && text.matches("[0-9a-f]{8}(-[0-9a-f]{4}){4}[0-9a-f]{8}");
        return JsonNodeFactory.instance.stringNode(
                listing(target.get()).namesById().getOrDefault(text, isRouteId ? DisplayNames.DELETED : text));
    }
}
