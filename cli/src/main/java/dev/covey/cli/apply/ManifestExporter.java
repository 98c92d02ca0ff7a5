package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.YamlWriter;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes a cluster's resources as manifests for {@code covey export}. It reads no secret. For one thread. */
public final class ManifestExporter {

    private static final String KIND = "kind";
    private static final List<String> SIZE_FIELDS = List.of(
            Api.CreateInstanceRequest.CPU_MILLIS,
            Api.CreateInstanceRequest.MEMORY_BYTES,
            Api.CreateInstanceRequest.DISK_BYTES);

    private final ClusterInventory inventory;

    private ManifestExporter(ApiClient client) {
        this.inventory = new ClusterInventory(client);
    }

    /** Returns the names of the kinds, in the order in which they are applied. */
    public static List<String> kinds() {
        return DeclaredKind.words();
    }

    /**
     * Returns one manifest for each resource of these kinds, or of all kinds if none is named.
     *
     * @throws CliException if a kind is unknown or the API refuses
     */
    public static ArrayNode export(ApiClient client, List<String> words) {
        List<DeclaredKind> named = words.stream().map(ManifestExporter::kind).toList();
        ManifestExporter exporter = new ManifestExporter(client);
        ArrayNode manifests = JsonNodeFactory.instance.arrayNode();
        List<DeclaredKind> kinds = DeclaredKind.all().stream()
                .filter(kind -> named.isEmpty() ? exporter.inventory.reaches(kind) : named.contains(kind))
                .toList();
        // The list of clusters has the services and the jobs too.
        boolean fromClusters = named.isEmpty() || named.contains(DeclaredKind.CLUSTER);
        kinds.stream()
                .filter(kind -> !(fromClusters && kind.isElastic() && kind != DeclaredKind.CLUSTER))
                .forEach(kind -> manifests.addAll(exporter.manifests(kind)));
        return manifests;
    }

    private static DeclaredKind kind(String word) {
        String all = "Use one of: " + String.join(", ", kinds()) + ".";
        return DeclaredKind.of(word)
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE,
                        "There is no kind '%s'. %s"
                                .formatted(CellFormatter.quoted(word), ManifestErrors.suggestion(word, kinds(), all))));
    }

    /** Returns the lines of a YAML stream of exported manifests. */
    public static List<String> yaml(ArrayNode manifests) {
        List<String> lines = new ArrayList<>();
        for (JsonNode manifest : manifests) {
            lines.add("---");
            lines.addAll(YamlWriter.plainLines(manifest));
            omission(manifest).ifPresent(text -> lines.add("# " + text));
        }
        return lines;
    }

    /** Says what a person must add before the manifest can create its resource. */
    private static Optional<String> omission(JsonNode manifest) {
        return Optional.ofNullable(
                switch (manifest.path(KIND).asString("")) {
                    case "mail" ->
                        Api.SetMailServerRequest.of(manifest).hasUser() ? "To create it, add password." : null;
                    case "dns-name" -> "To create it, add algorithm unless it is hmac-sha256.";
                    case "image" ->
                        Api.PullImageRequest.of(manifest).hasReference()
                                ? null
                                : "To create it, add reference, or url and checksum.";
                    case "domain" ->
                        Api.AddDomainRequest.of(manifest).passthrough()
                                ? null
                                : "To create it without ACME, add certificate and key.";
                    case "repository" ->
                        Api.AddRepositoryRequest.of(manifest).to().startsWith("s3://")
                                ? "To create it, add endpoint, region, accessKey and secretKey."
                                : null;
                    default -> null;
                });
    }

    private List<ObjectNode> manifests(DeclaredKind kind) {
        return inventory.all(kind).entrySet().stream()
                .filter(each -> kind.whyUnmanaged(each.getValue()).isEmpty() && !kind.isAutomatic(each.getValue()))
                .sorted(Map.Entry.comparingByKey())
                .map(each -> manifest(
                        kind.isElastic() ? DeclaredKind.ofElastic(each.getValue()) : kind,
                        each.getKey(),
                        each.getValue()))
                .toList();
    }

    private ObjectNode manifest(DeclaredKind kind, String name, JsonNode view) {
        ObjectNode manifest = Json.object().put(KIND, kind.word());
        if (kind.isNamed()) {
            manifest.put(Api.Resource.NAME, name);
        }
        KindSchema schema = inventory.schema(kind);
        for (String field : schema.fields().keySet()) {
            JsonNode value = inventory.value(kind, view, field).orElseGet(MissingNode::getInstance);
            String prefix = "COVEY_" + kind.word() + (kind.isNamed() ? "_" + name : "") + "_";
            if (FieldRules.isSealed(field) && value.isArray()) {
                value.forEach(key ->
                        manifest.withObjectProperty(field).set(key.asString(), fromEnv(prefix + key.asString())));
            } else if (FieldRules.isSealed(field) || FieldRules.isSecret(field) || kind.isSecretUrl(field)) {
                boolean isSet = value.isString() ? !FieldComparison.isEmpty(value) : value.asBoolean(false);
                if (isSet || schema.isRequired(field) || kind.alwaysHasSecrets()) {
                    manifest.set(field, fromEnv(prefix + field));
                }
            } else if (!FieldComparison.isEmpty(value)) {
                manifest.set(field, value);
            }
        }
        if (kind == DeclaredKind.SECRET && !Api.CreateSecretRequest.of(manifest).generate()) {
            manifest.set(Api.CreateSecretRequest.VALUE, fromEnv("COVEY_SECRET_" + name))
                    .remove(Api.CreateSecretRequest.GENERATE);
        }
        if (kind.word().equals("exit")) {
            secretOfExit(manifest).ifPresent(field -> manifest.set(field, fromEnv("COVEY_EXIT_" + name + "_" + field)));
        }
        if (kind == DeclaredKind.USER) {
            // A field that is left out would follow the plan.
            Api.User.of(view)
                    .lifted()
                    .forEach(field -> manifest.set(
                            field,
                            unlimited(Objects.requireNonNull(schema.fields().get(field)))));
        }
        removeDerived(kind, manifest);
        return manifest;
    }

    private static JsonNode unlimited(OpenApiSchema field) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (field.type()) {
            case "integer" -> nodes.numberNode(0);
            case "array" -> nodes.arrayNode();
            default -> field.isDate() ? nodes.nullNode() : nodes.stringNode("never");
        };
    }

    /** The type of an exit decides which secret it has. */
    private static Optional<String> secretOfExit(ObjectNode manifest) {
        Api.CreateExitRequest exit = Api.CreateExitRequest.of(manifest);
        return (exit.proxy() + exit.inbound() + exit.sourceAddress()).isEmpty()
                ? Optional.of(Api.CreateExitRequest.WIREGUARD)
                : Optional.of(Api.CreateExitRequest.PASSWORD)
                        .filter(_ -> !exit.username().isEmpty());
    }

    /** Removes the fields that the API shows although they follow from others, and that it would not take back. */
    private static void removeDerived(DeclaredKind kind, ObjectNode manifest) {
        if (kind == DeclaredKind.INSTANCE && manifest.has(Api.CreateInstanceRequest.FLAVOR)) {
            manifest.remove(SIZE_FIELDS);
        }
        if (Api.CreateInstanceRequest.of(manifest).vm()) {
            manifest.remove(Api.CreateInstanceRequest.MAX_PROCESSES);
        }
        // The default limit must go on following the interval.
        Api.UpdateVolumeRequest volume = Api.UpdateVolumeRequest.of(manifest);
        if (volume.hasMaxDataLossMinutes() && volume.maxDataLossMinutes() == 2 * volume.replicateEveryMinutes()) {
            manifest.remove(Api.UpdateVolumeRequest.MAX_DATA_LOSS_MINUTES);
        }
        manifest.remove(
                volume.replicateEverySeconds() % 60 == 0
                        ? Api.UpdateVolumeRequest.REPLICATE_EVERY_SECONDS
                        : Api.UpdateVolumeRequest.REPLICATE_EVERY_MINUTES);
        if (manifest.has(Api.CreateClusterRequest.VPN_ROUTE)) {
            manifest.remove(Api.CreateClusterRequest.COMMAND);
        }
    }

    private static ObjectNode fromEnv(String name) {
        return Json.object()
                .put(ExternalValues.FROM_ENV, name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_"));
    }
}
