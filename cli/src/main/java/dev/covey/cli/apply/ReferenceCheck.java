package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.model.DisplayNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks that every name in the manifests leads to a resource that exists once they are applied. */
final class ReferenceCheck {

    private record NamedReference(String field, DeclaredKind kind, String name) {}

    private final ClusterInventory inventory;
    private final Map<DeclaredKind, Set<String>> declared = new HashMap<>();
    private final boolean prune;

    ReferenceCheck(ClusterInventory inventory, List<ResourceManifest> manifests, boolean prune) {
        this.inventory = inventory;
        this.prune = prune;
        manifests.forEach(each ->
                declared.computeIfAbsent(each.kind(), _ -> new HashSet<>()).add(each.name()));
    }

    /** Returns whether {@code --prune} deletes this resource. */
    boolean isPruned(DeclaredKind kind, JsonNode view) {
        return prunes(kind)
                && !declared(kind).contains(Api.Resource.of(view).name())
                && kind.whyUnmanaged(view).isEmpty()
                && !kind.isAutomatic(view);
    }

    boolean prunes(DeclaredKind kind) {
        return prune
                && declared.containsKey(kind)
                // Pruning the clusters includes the services and the jobs.
                && !(kind.isElastic() && kind != DeclaredKind.CLUSTER && declared.containsKey(DeclaredKind.CLUSTER))
                && kind.isNamed()
                && !kind.createPaths().isEmpty();
    }

    private Set<String> declared(DeclaredKind kind) {
        if (!kind.isElastic()) {
            return declared.getOrDefault(kind, Set.of());
        }
        Set<String> names = new HashSet<>();
        declared.entrySet().stream()
                .filter(each -> each.getKey().isElastic())
                .forEach(each -> names.addAll(each.getValue()));
        return names;
    }

    /** Refuses a service or a job whose name the files also give to another of the elastic kinds. */
    private void checkName(ResourceManifest manifest, ManifestErrors errors) {
        DeclaredKind.all().stream()
                .filter(other -> other.isElastic()
                        && manifest.kind().isElastic()
                        && other.word().compareTo(manifest.kind().word()) < 0)
                .filter(other -> declared.getOrDefault(other, Set.of()).contains(manifest.name()))
                .forEach(other -> errors.add(
                        manifest.place(), "%s is also declared as a %s.".formatted(manifest.title(), other.word())));
    }

    /** Reports wrong references, and returns the manifest's fields that name a resource which does not exist yet. */
    Set<String> check(ResourceManifest manifest, ManifestErrors errors) {
        checkName(manifest, errors);
        Set<String> pending = new HashSet<>();
        for (NamedReference reference : references(manifest)) {
            DeclaredKind kind = reference.kind();
            String title = kind.title(reference.name());
            Optional<JsonNode> found = inventory.find(kind, reference.name());
            if (found.isEmpty()) {
                pending.add(reference.field());
            }
            if (found.isEmpty() && !declared(kind).contains(reference.name()) && !isKept(manifest, reference)) {
                Set<String> names = new HashSet<>(declared(kind));
                names.addAll(inventory.all(kind).keySet());
                String hint = ManifestErrors.suggestion(reference.name(), names, "It is not in the files either.");
                errors.add(manifest.place(reference.field()), "There is no %s. %s".formatted(title, hint));
            } else if (found.filter(view ->
                            isPruned(kind, view) || (kind.isElastic() && isPruned(DeclaredKind.ofElastic(view), view)))
                    .isPresent()) {
                errors.add(
                        manifest.place(reference.field()),
                        "This needs %s, which --prune would delete. Declare it.".formatted(title));
            }
        }
        return pending;
    }

    /** A resource may go on naming a deleted one, as a backup schedule does. */
    private boolean isKept(ResourceManifest manifest, NamedReference reference) {
        return inventory
                .find(manifest.kind(), manifest.name())
                .flatMap(view -> inventory.value(manifest.kind(), view, reference.field()))
                .stream()
                .flatMap(ReferenceCheck::names)
                .anyMatch(reference.name()::equals);
    }

    private List<NamedReference> references(ResourceManifest manifest) {
        boolean inCloud = !FieldComparison.isEmpty(manifest.fields().path(Api.CreateClusterRequest.CLOUD))
                || inventory
                        .find(manifest.kind(), manifest.name())
                        .filter(view -> !Api.Cluster.of(view).elastic().cloud().isEmpty())
                        .isPresent();
        List<NamedReference> found = new ArrayList<>();
        manifest.fields()
                .forEachEntry((field, value) -> FieldRules.target(field)
                        .filter(_ -> !(inCloud && FieldRules.isOfCloud(field)))
                        .ifPresent(kind -> names(inventory.named(field, value))
                                .filter(name -> !isPulled(manifest, field, name) && !name.equals(DisplayNames.DELETED))
                                .forEach(name -> found.add(new NamedReference(field, kind, name)))));
        return found;
    }

    /** A cluster may name an image in a registry. */
    private boolean isPulled(ResourceManifest manifest, String field, String name) {
        return manifest.kind().isElastic()
                && field.equals(Api.CreateClusterRequest.IMAGE)
                && !declared(DeclaredKind.IMAGE).contains(name)
                && inventory.isInRegistry(name);
    }

    private static Stream<String> names(JsonNode value) {
        return (value.isContainer() ? value.valueStream() : Stream.of(value))
                .map(each -> each.isObject() ? each.path(Api.CreateInstanceRequest.Volume.VOLUME) : each)
                .filter(each -> each.isString() && !each.asString().isEmpty())
                .map(JsonNode::asString);
    }
}
