package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.ProblemException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Works out the changes that bring a cluster to its manifests, and has the API check them in dry runs. */
final class ApplyPlanner {

    static final String DRY_RUN = "?plan=true";

    /** The references without which the rest of a cluster's settings is just as valid. */
    private static final Set<String> OPTIONAL_PARTS = Set.of(
            Api.CreateClusterRequest.BACKEND_NETWORK,
            Api.CreateClusterRequest.VOLUMES,
            Api.CreateClusterRequest.SECRETS,
            Api.CreateClusterRequest.LOGIN);

    private final ClusterInventory inventory;
    private final ExternalValues external;
    private final ManifestErrors errors;
    private final Set<DeclaredKind> updated = new HashSet<>();
    private boolean anyCreated;

    ApplyPlanner(ClusterInventory inventory, ExternalValues external, ManifestErrors errors) {
        this.inventory = inventory;
        this.external = external;
        this.errors = errors;
    }

    /** Returns the changes in the order of their execution: deletions come last, and dependents first. */
    List<PlannedChange> plan(List<ResourceManifest> manifests, boolean prune, boolean resend) {
        ReferenceCheck references = new ReferenceCheck(inventory, manifests, prune);
        List<PlannedChange> changes = new ArrayList<>();
        boolean batchesUsers = UserBatch.suits(manifests.stream().map(ResourceManifest::kind));
        Map<String, ResourceManifest> untriedUsers = new HashMap<>();
        for (ResourceManifest manifest : manifests.stream()
                .sorted(Comparator.comparing(ResourceManifest::kind))
                .toList()) {
            int before = errors.count();
            Set<String> pending = references.check(manifest, errors);
            if (batchesUsers && manifest.kind() == DeclaredKind.USER) {
                compare(manifest, resend).ifPresent(changes::add);
                if (errors.count() == before && pending.isEmpty()) {
                    untriedUsers.put(manifest.name(), manifest);
                }
                continue;
            }
            compare(manifest, resend)
                    .map(new SealedComparison(inventory)::narrowed)
                    .map(change -> errors.count() == before ? tried(manifest, change, pending) : untried(change))
                    .map(change -> pullingAgain(manifest, change))
                    .map(change -> warningOfPull(manifest, change, changes))
                    .ifPresent(change -> {
                        changes.add(change);
                        anyCreated |= change.action() instanceof PlannedChange.Create;
                    });
        }
        tryUsers(changes, untriedUsers);
        if (references.prunes(DeclaredKind.ADMIN) && manifests.stream().noneMatch(this::isFullAdministrator)) {
            errors.add("--prune", "The files must declare an administrator with the role 'admin', or none at all.");
        }
        for (DeclaredKind kind : DeclaredKind.all().reversed()) {
            if (references.prunes(kind)) {
                inventory.all(kind).values().stream()
                        .filter(view -> references.isPruned(kind, view))
                        .forEach(view -> changes.add(deletion(kind, view)));
            }
        }
        return changes;
    }

    /** Sends the changes to some users as dry runs, and marks those that change nothing. */
    private void tryUsers(List<PlannedChange> changes, Map<String, ResourceManifest> users) {
        Predicate<PlannedChange> wanted =
                change -> change.kind() == DeclaredKind.USER && change.writes() && users.containsKey(change.name());
        Map<String, Api.BulkResult.Item> results;
        try {
            results = new UserBatch(
                            inventory.client(), changes.stream().filter(wanted).toList(), true)
                    .send(true);
        } catch (CliException e) {
            if (e.exit() == ExitCode.FORBIDDEN) {
                return;
            }
            throw e;
        }
        changes.replaceAll(change -> {
            if (!wanted.test(change)) {
                return change;
            }
            Api.BulkResult.Item result = Objects.requireNonNull(results.get(change.name()));
            UserBatch.refusal(result)
                    .filter(refusal -> refusal.exit() != ExitCode.FORBIDDEN)
                    .ifPresent(refusal -> refused(Objects.requireNonNull(users.get(change.name())), refusal));
            return result.outcome().equals("unchanged")
                    ? change.with(new PlannedChange.Unchanged(), List.of())
                    : change;
        });
    }

    private PlannedChange pullingAgain(ResourceManifest manifest, PlannedChange change) {
        return inventory
                .find(manifest.kind(), manifest.name())
                .filter(_ -> change.action() instanceof PlannedChange.Unchanged)
                .map(view -> new ResourceDiffer(inventory, external, errors, manifest).pullingAgain(change, view))
                .orElse(change);
    }

    /** Whether a container gets a new disk is known only after the pull. */
    private static PlannedChange warningOfPull(
            ResourceManifest manifest, PlannedChange change, List<PlannedChange> earlier) {
        String image = manifest.fields().path(Api.UpdateInstanceRequest.IMAGE).stringValue("");
        boolean follows = change.kind() == DeclaredKind.INSTANCE
                && !(change.action() instanceof PlannedChange.Create)
                && earlier.stream()
                        .anyMatch(other -> other.action() instanceof PlannedChange.Pull
                                && other.name().equals(image));
        return follows
                ? change.noting("new content of its image replaces its own disk, which goes to the trash")
                : change;
    }

    private boolean isFullAdministrator(ResourceManifest manifest) {
        JsonNode source = manifest.fields().has(Api.CreateAdminRequest.ROLE)
                ? manifest.fields()
                : inventory.find(manifest.kind(), manifest.name()).orElse(manifest.fields());
        return manifest.kind() == DeclaredKind.ADMIN
                && Api.Admin.of(source).roleJson().asString("admin").equals("admin");
    }

    private Optional<PlannedChange> compare(ResourceManifest manifest, boolean resend) {
        Optional<JsonNode> view = inventory.find(manifest.kind(), manifest.name());
        Optional<String> unmanaged = view.flatMap(manifest.kind()::whyUnmanaged);
        if (unmanaged.isPresent()) {
            errors.add(
                    manifest.place(),
                    "%s %s, so files cannot declare it.".formatted(manifest.title(), unmanaged.get()),
                    ExitCode.CONFLICT);
            return Optional.empty();
        }
        var differ = new ResourceDiffer(inventory, external, errors, manifest);
        try {
            return view.isPresent() ? Optional.of(differ.update(view.get(), resend)) : differ.create();
        } catch (CliException e) {
            refused(manifest, e);
            return Optional.empty();
        } catch (ProblemException e) {
            refused(manifest, new CliException(ExitCode.USAGE, e.problem().message()));
            return Optional.empty();
        }
    }

    /**
     * Tries as much of a change as the API can judge. A new cluster is tried without the resources that the same files
     * create for it, so that the first deploy of an application does not stop halfway at a port or a schedule.
     *
     * @param pending the fields that name a resource which does not exist yet
     */
    private PlannedChange tried(ResourceManifest manifest, PlannedChange change, Set<String> pending) {
        if (pending.isEmpty()) {
            return tried(manifest, change);
        }
        if (change.kind().isElastic()
                && change.action() instanceof PlannedChange.Create create
                && OPTIONAL_PARTS.containsAll(pending)
                && !create.values()
                        .path(Api.CreateClusterRequest.CREATE_BASTION)
                        .asBoolean(false)) {
            ObjectNode rest = create.values().deepCopy().remove(pending);
            if (pending.contains(Api.CreateClusterRequest.VOLUMES) && change.kind() != DeclaredKind.JOB) {
                rest.put(Api.CreateClusterRequest.STATEFUL, true);
            }
            var _ = tried(manifest, change.with(new PlannedChange.Create(create.request(), rest), change.fields()));
        }
        return untried(change);
    }

    /** Sends the change as a dry run, which also shows whether a difference is only one of notation. */
    private PlannedChange tried(ResourceManifest manifest, PlannedChange change) {
        ApiClient client = inventory.client();
        try {
            if (change.action() instanceof PlannedChange.Create create) {
                String path = create.request().path() + DRY_RUN;
                ObjectNode body = create.body(change.name());
                var _ = change.kind().isReplaced() ? client.put(path, body) : client.post(path, body);
            } else if (change.action() instanceof PlannedChange.Update update) {
                String path = inventory.path(change.kind(), update.view()) + DRY_RUN;
                ApiReply reply = change.kind().isReplaced()
                        ? client.put(path, update.patch())
                        : client.patch(path, update.patch());
                if (wouldShow(change, update) && changesNothing(Api.Plan.of(reply))) {
                    return new PlannedChange(
                            change.kind(), change.name(), new PlannedChange.Unchanged(), List.of(), change.notes());
                }
                updated.add(change.kind());
                return change.destroying(losses(Api.Plan.of(reply)));
            }
        } catch (CliException e) {
            if (e.exit() != ExitCode.FORBIDDEN && !mayPassLater(change.kind(), e)) {
                refused(manifest, e);
            }
        }
        return untried(change);
    }

    /**
     * Finds what an update destroys, although it can be tried only after earlier changes: each field is tried alone.
     */
    private PlannedChange untried(PlannedChange change) {
        if (!(change.action() instanceof PlannedChange.Update update)
                || change.kind().isReplaced()) {
            return change;
        }
        return change.destroying(update.patch().propertyNames().stream()
                .flatMap(field -> lossesOfField(change, update, field).stream())
                .distinct()
                .toList());
    }

    private List<String> lossesOfField(PlannedChange change, PlannedChange.Update update, String field) {
        try {
            String path = inventory.path(change.kind(), update.view()) + DRY_RUN;
            return losses(Api.Plan.of(
                    inventory.client().patch(path, update.patch().deepCopy().retain(field))));
        } catch (CliException e) {
            return List.of();
        }
    }

    private static List<String> losses(Api.Plan plan) {
        return CellFormatter.texts(plan.destroys());
    }

    /** A dry run reports only what has a revision or is part of the cluster, and only fields that the API returns. */
    private boolean wouldShow(PlannedChange change, PlannedChange.Update update) {
        KindSchema schema = inventory.schema(change.kind());
        return (Api.Resource.of(update.view()).hasRevision()
                        || !change.kind().section().isEmpty())
                && update.patch().propertyNames().stream()
                        .allMatch(field -> !FieldRules.isSealed(field)
                                && (change.kind().isComparedByMaster(field)
                                        || schema.pointer(field).isPresent()));
    }

    private static boolean changesNothing(Api.Plan plan) {
        return plan.hasUpdates()
                && plan.creates().isEmpty()
                && plan.removes().isEmpty()
                && plan.updates().stream().allMatch(update -> update.fields().isEmpty());
    }

    /** A dry run does not see earlier changes, which may free a port, put a node into a zone or add a rule's target. */
    private boolean mayPassLater(DeclaredKind kind, CliException refusal) {
        boolean placed = kind == DeclaredKind.INSTANCE || kind.isElastic();
        return (placed && updated.contains(DeclaredKind.NODE))
                || (kind == DeclaredKind.FIREWALL && anyCreated && refusal.exit() != ExitCode.USAGE)
                || (refusal.exit() == ExitCode.CONFLICT
                        && (updated.contains(kind)
                                || (kind.isElastic() && updated.stream().anyMatch(DeclaredKind::isElastic))));
    }

    private void refused(ResourceManifest manifest, CliException refusal) {
        if (refusal.exit() == ExitCode.UNAVAILABLE || refusal.exit() == ExitCode.UNKNOWN) {
            throw new CliException(ExitCode.UNAVAILABLE, manifest.title() + ": " + external.redacted(refusal));
        }
        errors.add(manifest.place(), manifest.title() + ": " + external.redacted(refusal), refusal.exit());
    }

    private PlannedChange deletion(DeclaredKind kind, JsonNode view) {
        String name = Api.Resource.of(view).name();
        if (kind == DeclaredKind.USER) {
            // A user goes to the trash and takes nothing along, so a dry run would only cost time.
            return new PlannedChange(kind, name, new PlannedChange.Delete(view), List.of(), List.of());
        }
        List<String> effects;
        List<String> losses;
        try {
            Api.Plan plan = Api.Plan.of(inventory.client().delete(inventory.path(kind, view) + DRY_RUN));
            effects = CellFormatter.texts(plan.effects());
            losses = losses(plan);
        } catch (CliException e) {
            // Not an error: an earlier change may remove the last use of the resource.
            effects = e.exit() == ExitCode.CONFLICT ? List.of("at present: " + e.getMessage()) : List.of();
            losses = List.of();
        }
        return new PlannedChange(kind, name, new PlannedChange.Delete(view), List.of(), effects, losses);
    }
}
