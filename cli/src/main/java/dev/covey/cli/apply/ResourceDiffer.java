package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares one manifest with the resource of the same name, and builds the request that makes the resource match the
 * manifest.
 */
record ResourceDiffer(
        ClusterInventory inventory, ExternalValues external, ManifestErrors errors, ResourceManifest manifest) {

    private KindSchema schema() {
        return inventory.schema(manifest.kind());
    }

    Optional<PlannedChange> create() {
        ObjectNode declared = manifest.fields();
        List<KindSchema.WriteRequest> requests = schema().creates();
        if (requests.isEmpty()) {
            String hint = ManifestErrors.suggestion(
                    manifest.name(), inventory.all(manifest.kind()).keySet(), "Join it to the cluster first.");
            errors.add(manifest.place(), "There is no %s. %s".formatted(manifest.title(), hint));
            return Optional.empty();
        }
        Optional<KindSchema.WriteRequest> request =
                requests.stream().filter(each -> missing(each).isEmpty()).findFirst();
        if (request.isEmpty()) {
            String needed = requests.stream()
                    .map(each -> "'" + String.join("' and '", missing(each)) + "'")
                    .collect(Collectors.joining(", or "));
            errors.add(manifest.place(), "Give %s to create %s.".formatted(needed, manifest.title()));
            return Optional.empty();
        }
        ObjectNode values = Json.object();
        List<PlannedChange.FieldDiff> diffs = new ArrayList<>();
        declared.deepCopy().removeNulls().forEachEntry((field, value) -> {
            if (!request.get().takes(field) && !schema().isUpdatable(field)) {
                String other = request.get().body().required().getLast();
                errors.add(manifest.place(field), "'%s' cannot be given together with '%s'.".formatted(field, other));
            }
            values.set(field, resolved(field));
            diffs.add(new PlannedChange.FieldDiff(field, MissingNode.getInstance(), shown(field, value)));
        });
        if (manifest.kind() == DeclaredKind.USER
                && declared.path(Api.User.EXPIRES_AT).isNull()) {
            values.putNull(Api.User.EXPIRES_AT); // Otherwise the plan's duration would start.
        }
        return Optional.of(change(new PlannedChange.Create(request.get(), values), diffs, List.of()));
    }

    private List<String> missing(KindSchema.WriteRequest request) {
        List<String> missing = new ArrayList<>(request.missing(manifest.kind(), manifest.fields()));
        if (manifest.kind() == DeclaredKind.DOMAIN
                && FieldComparison.isEmpty(manifest.fields().path(Api.AddDomainRequest.CLUSTER))
                && FieldComparison.isEmpty(manifest.fields().path(Api.AddDomainRequest.INSTANCE))) {
            missing.add(Api.AddDomainRequest.CLUSTER);
        }
        return missing;
    }

    /**
     * Compares with an existing resource. The patch has all declared fields that can be compared and updated, because
     * some depend on each other: a flavor alone would reset the memory that the manifest overrides.
     *
     * @param resend whether to send the fields that the API does not return
     */
    PlannedChange update(JsonNode view, boolean resend) {
        return manifest.kind() == DeclaredKind.IMAGE && manifest.fields().hasNonNull(Api.PullImageRequest.REFERENCE)
                ? pull(view)
                : patch(view, resend);
    }

    /** An image has no update request. Pulling under its name again moves the name to the new content. */
    private PlannedChange pull(JsonNode view) {
        ObjectNode body = Json.object().put(Api.PullImageRequest.NAME, manifest.name());
        inventory
                .value(manifest.kind(), view, Api.PullImageRequest.LOGIN)
                .ifPresent(login -> body.set(Api.PullImageRequest.LOGIN, login));
        String field = Api.PullImageRequest.REFERENCE;
        var wanted = new ImageReference(resolved(field).asString(""));
        String present = Api.Image.of(view).reference();
        if (present.isEmpty()) {
            refuse(field, view.path(field));
        } else if (!new ImageReference(present).registry().equals(wanted.registry())) {
            body.remove(Api.PullImageRequest.LOGIN); // it is never sent to another registry
        }
        manifest.fields().propertyNames().forEach(each -> body.set(each, resolved(each)));
        var moved = new PlannedChange.FieldDiff(
                field, view.path(field), shown(field, manifest.fields().path(field)));
        return change(
                new PlannedChange.Pull(view, body),
                present.equals(wanted.text()) ? List.of() : List.of(moved),
                List.of());
    }

    /** Turns an unchanged cluster whose image is in a registry into a request that pulls that image again. */
    PlannedChange pullingAgain(PlannedChange unchanged, JsonNode view) {
        String field = Api.UpdateClusterRequest.IMAGE;
        boolean pulls = manifest.kind().isElastic()
                && Api.Cluster.of(view).elastic().cloud().isEmpty()
                && inventory.isInRegistry(resolved(field).asString(""));
        if (!pulls) {
            return unchanged;
        }
        ObjectNode body = Json.object();
        Stream.of(field, Api.UpdateClusterRequest.LOGIN, Api.UpdateClusterRequest.ROLLOUT)
                .filter(manifest.fields()::has)
                .forEach(each -> body.set(each, resolved(each)));
        return unchanged.with(new PlannedChange.Pull(view, body), List.of());
    }

    private PlannedChange patch(JsonNode view, boolean resend) {
        ObjectNode patch = Json.object();
        List<PlannedChange.FieldDiff> diffs = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (String field : manifest.fields().propertyNames()) {
            Optional<JsonNode> actual = inventory
                    .value(manifest.kind(), view, field)
                    .map(value -> field.equals(Api.CreateInstanceRequest.VOLUMES) ? comparedMounts(value) : value);
            boolean readable = actual.isPresent() && !FieldRules.isSealed(field);
            boolean updatable = schema().isUpdatable(field);
            boolean differs = actual.filter(value -> differs(field, value)).isPresent();
            if (differs && !updatable) {
                refuse(field, actual.orElseThrow());
            } else if (updatable && (readable || differs || resend || isComparedByMaster(field))) {
                JsonNode from = actual.orElseGet(MissingNode::getInstance);
                patch.set(field, withRemovals(field, from));
                unsetKeys(field, from).forEach(key -> skipped.add(field + "." + key));
                if (differs || !readable) {
                    JsonNode to = manifest.fields().path(field);
                    diffs.add(new PlannedChange.FieldDiff(
                            field, ExternalValues.occurIn(to) && readable ? hidden() : from, shown(field, to)));
                }
            } else if (!readable) {
                skipped.add(field);
            }
        }
        if (manifest.kind().isReplaced() && !diffs.isEmpty()) {
            completeReplacement(view, patch);
            skipped.clear();
        }
        List<String> notes = skipped.isEmpty() ? List.of() : List.of("not compared: " + String.join(", ", skipped));
        return change(
                diffs.isEmpty() ? new PlannedChange.Unchanged() : new PlannedChange.Update(view, patch), diffs, notes);
    }

    /** A PUT resets what it lacks, so it needs the fields that were not compared and those that keep their value. */
    private void completeReplacement(JsonNode view, ObjectNode body) {
        for (String field : schema().fields().keySet()) {
            if (manifest.fields().has(field)) {
                body.set(field, resolved(field));
            } else {
                inventory
                        .value(manifest.kind(), view, field)
                        .filter(value -> !FieldComparison.isEmpty(value))
                        .ifPresent(value -> body.set(field, value));
            }
        }
        List<String> missing = schema().creates().getFirst().missing(manifest.kind(), body);
        if (!missing.isEmpty()) {
            errors.add(
                    manifest.place(),
                    "Give '%s' to update %s.".formatted(String.join("' and '", missing), manifest.title()));
        }
    }

    /** An export names variables that need not be set as long as their secrets exist. */
    private boolean isComparedByMaster(String field) {
        return manifest.kind().isComparedByMaster(field)
                && !external.isUnset(manifest.fields().path(field));
    }

    private boolean differs(String field, JsonNode actual) {
        if (FieldRules.isSealed(field)) {
            return !FieldComparison.outline(manifest.fields().path(field))
                    .equals(actual.isString() ? FieldComparison.outline(actual) : actual);
        }
        return !manifest.kind().isInitial(field)
                && !FieldComparison.matches(field, fieldSchema(field), inventory.named(field, resolved(field)), actual);
    }

    private OpenApiSchema fieldSchema(String field) {
        return Objects.requireNonNull(schema().fields().get(field));
    }

    /** A declared map is the whole map, but a patch removes only the keys that it sets to null. */
    private JsonNode withRemovals(String field, JsonNode actual) {
        JsonNode declared = manifest.fields().path(field);
        JsonNode value = resolved(
                field,
                declared instanceof ObjectNode map ? map.deepCopy().without(unsetKeys(field, actual)) : declared);
        if (value instanceof ObjectNode map && fieldSchema(field).isMap()) {
            Stream<String> keys =
                    actual.isArray() ? actual.valueStream().map(JsonNode::asString) : actual.propertyNames().stream();
            keys.filter(key -> !declared.has(key)).forEach(map::putNull);
        }
        return value;
    }

    /** Returns the existing keys of a sealed map that keep their values, because they come from unset variables. */
    private List<String> unsetKeys(String field, JsonNode actual) {
        return FieldRules.isSealed(field)
                ? actual.valueStream()
                        .map(JsonNode::asString)
                        .filter(key ->
                                external.isUnset(manifest.fields().path(field).path(key)))
                        .toList()
                : List.of();
    }

    /** A restored machine has a root disk without an image, which the manifest of its original does not list. */
    private JsonNode comparedMounts(JsonNode actual) {
        Predicate<JsonNode> isRoot =
                mount -> mount.path(Api.Mount.PATH).asString("").equals(VolumeMount.ROOT);
        return manifest.fields()
                        .path(Api.CreateInstanceRequest.VOLUMES)
                        .valueStream()
                        .anyMatch(isRoot)
                ? actual
                : Json.object()
                        .arrayNode()
                        .addAll(actual.valueStream().filter(isRoot.negate()).toList());
    }

    private JsonNode resolved(String field) {
        return resolved(field, manifest.fields().path(field));
    }

    private JsonNode resolved(String field, JsonNode declared) {
        try {
            return external.resolve(declared);
        } catch (CliException e) {
            throw new CliException(e.exit(), "'%s': %s".formatted(field, e.getMessage()));
        }
    }

    private void refuse(String field, JsonNode actual) {
        boolean hidden = ExternalValues.occurIn(manifest.fields().path(field));
        String now = hidden ? "its value" : CellFormatter.quoted(actual.isMissingNode() ? "null" : actual.toString());
        String advice = field.equals(Api.CreateInstanceRequest.VOLUMES)
                ? "Run 'covey volume attach' or 'covey volume detach' first."
                : "Use a new name, or delete the %s first."
                        .formatted(manifest.kind().word());
        errors.add(
                manifest.place(field),
                "'%s' of %s must keep %s, because it cannot be updated. %s"
                        .formatted(field, manifest.title(), now, advice),
                ExitCode.CONFLICT);
    }

    private JsonNode shown(String field, JsonNode value) {
        if (FieldRules.isSealed(field) && !FieldComparison.isEmpty(value)) {
            return value.isObject() ? FieldComparison.outline(value) : hidden();
        }
        boolean signedUrl =
                field.equals(Api.DownloadImageRequest.URL) && value.toString().matches(".*[?@].*");
        return ExternalValues.occurIn(value) || signedUrl || manifest.kind().isSecretUrl(field) ? hidden() : value;
    }

    private static JsonNode hidden() {
        return JsonNodeFactory.instance.stringNode(ExternalValues.HIDDEN);
    }

    private PlannedChange change(PlannedChange.Action action, List<PlannedChange.FieldDiff> diffs, List<String> notes) {
        return new PlannedChange(manifest.kind(), manifest.name(), action, diffs, notes);
    }
}
