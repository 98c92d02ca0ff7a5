package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.PluralForms;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Plans and applies manifests for {@code covey apply}. The constructor only reads. Every method throws a
 * {@link CliException} if the manifests are wrong or the API refuses. For one thread.
 */
public final class ManifestApplier {

    /**
     * How to read and compare manifests.
     *
     * @param prune whether to delete undeclared resources of the declared kinds
     * @param resend whether to send the updatable fields that the API does not return
     * @param environment the variables that {@code fromEnv} reads
     */
    public record ApplyOptions(boolean prune, boolean resend, Map<String, String> environment) {

        @Override
        public String toString() {
            return "ApplyOptions[redacted]";
        }
    }

    private static final int USERS_AT_ONCE = 1000;

    private final ClusterInventory inventory;
    private final OutputPrinter output;
    private final ExternalValues external;
    private final Map<List<String>, ResourceManifest> manifests = new LinkedHashMap<>();
    private final List<PlannedChange> changes;

    /** Checks all manifests and compares them with the cluster. */
    public ManifestApplier(ManifestReader files, ApiClient client, OutputPrinter output, ApplyOptions options) {
        this.inventory = new ClusterInventory(client);
        this.output = output;
        this.external = new ExternalValues(options.environment(), files.projectFiles());
        ManifestErrors errors = new ManifestErrors();

        files.forEachDocument(document -> new ManifestBinder(document, errors)
                .bind(inventory::schema)
                .ifPresent(manifest -> add(manifests, manifest, errors)));
        errors.requireNone(output);
        manifests.values().forEach(manifest -> external.noteVariables(manifest.fields()));
        this.changes = new ApplyPlanner(inventory, external, errors)
                .plan(List.copyOf(manifests.values()), options.prune(), options.resend());
        errors.requireNone(output);
    }

    private static void add(Map<List<String>, ResourceManifest> all, ResourceManifest manifest, ManifestErrors errors) {
        ResourceManifest first = all.putIfAbsent(List.of(manifest.kind().word(), manifest.name()), manifest);
        if (first != null) {
            errors.add(manifest.place(), "%s is also declared at %s.".formatted(manifest.title(), first.place()));
        }
    }

    /**
     * Prints what {@link #apply} would do. The entries of projects, which print themselves, are for the same document.
     */
    public void printPlan(Supplier<List<ObjectNode>> projects) {
        if (!output.isMachineReadable()) {
            output.lines(ApplyReport.diff(changes));
        }
        List<ObjectNode> all = changes.stream()
                .map(change -> ApplyReport.json(change, Optional.empty()))
                .toList();
        finish(all, projects, true);
    }

    /**
     * Lists the deletions that the trash cannot undo, and the changes that destroy data. If there are any, it passes a
     * question to {@code confirm}, which throws to refuse.
     */
    public void confirm(Consumer<String> confirm) {
        List<PlannedChange> listed = changes.stream()
                .filter(change -> (change.action() instanceof PlannedChange.Delete
                                && change.trashedKind().isEmpty())
                        || !change.destroys().isEmpty())
                .toList();
        if (listed.isEmpty()) {
            return;
        }
        ApplyReport.diff(listed).forEach(output::note);
        long deletions = ApplyReport.count(listed, "delete");
        String delete = "Delete " + PluralForms.count(deletions, "resource");
        boolean destroys = listed.stream().anyMatch(change -> !change.destroys().isEmpty());
        confirm.accept(deletions == 0 ? "Accept the consequences" : delete + (destroys ? " and accept this loss" : ""));
    }

    /**
     * Makes the changes in order, and stops at the first that fails.
     *
     * @param timeout applies to each awaited operation
     * @param wait whether to wait until the declared instances and clusters run as declared
     * @param sshLogin the user's SSH session, which a firewall change must not block
     * @param confirmUnplanned gets the losses of a change that the plan did not mark, and throws to refuse
     * @param projects deploys the projects among the files, after all else, and returns their entries for the report
     */
    public void apply(
            InstantSource clock,
            Duration timeout,
            boolean wait,
            Supplier<Optional<Api.ApplyFirewallRequest.Ssh>> sshLogin,
            Consumer<List<String>> confirmUnplanned,
            Supplier<List<ObjectNode>> projects) {
        ApiClient asking = inventory.client().confirmingWith(confirmUnplanned);
        ApiClient confirmed = inventory.client().confirmingWith(_ -> {});
        var waiter = new ApplyWaiter(inventory.client(), line -> output.note(external.redacted(line)), clock, timeout);
        var workloads = new WorkloadRollouts(inventory, waiter, ApplyReport.count(changes, "delete") > 0);
        List<ApplyExecutor.Outcome> done = new ArrayList<>();
        // A plan's users follow it, so this run itself changes their revisions.
        boolean changesPlans = changes.stream()
                .anyMatch(change ->
                        change.kind().word().equals("plan") && change.action() instanceof PlannedChange.Update);
        try {
            boolean batchesUsers = UserBatch.suits(
                    changes.stream().filter(PlannedChange::writes).map(PlannedChange::kind));
            while (done.size() < changes.size()) {
                PlannedChange planned = changes.get(done.size());
                // Nothing is deleted after a failed deploy, and no wait uses up the time to confirm a firewall change.
                boolean afterWorkloads =
                        planned.action() instanceof PlannedChange.Delete || planned.kind() == DeclaredKind.FIREWALL;
                if (afterWorkloads) {
                    workloads.verify();
                }
                if (batchesUsers && planned.kind() == DeclaredKind.USER) {
                    executeUsers(done, changesPlans);
                    continue;
                }
                ApiClient client = planned.destroys().isEmpty() ? asking : confirmed;
                done.add(execute(
                        afterWorkloads ? planned : afterPulls(planned, done),
                        new ApplyExecutor(inventory, client, output, waiter, sshLogin, changesPlans)));
                if (wait && !afterWorkloads) {
                    workloads.add(done.getLast());
                }
            }
            workloads.verify();
        } catch (CliException e) {
            throw stopped(e, done);
        }
        finish(
                done.stream()
                        .map(each ->
                                ApplyReport.json(each.change(), each.operation().map(Api.Operation::id)))
                        .toList(),
                projects,
                false);
    }

    /** Makes the next changes, which are to users. If one is refused, the others of its batch are still made. */
    private void executeUsers(List<ApplyExecutor.Outcome> done, boolean changesPlans) {
        boolean deletes = changes.get(done.size()).action() instanceof PlannedChange.Delete;
        List<PlannedChange> batch = changes.subList(done.size(), changes.size()).stream()
                .takeWhile(change -> change.kind() == DeclaredKind.USER
                        && change.action() instanceof PlannedChange.Delete == deletes)
                .limit(USERS_AT_ONCE)
                .toList();
        Map<String, Api.BulkResult.Item> results = new UserBatch(inventory.client(), batch, !changesPlans).send(false);
        List<CliException> refusals = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (PlannedChange change : batch) {
            Optional.ofNullable(results.get(change.name()))
                    .flatMap(UserBatch::refusal)
                    .ifPresentOrElse(
                            refusal -> refusals.add(
                                    new CliException(refusal.exit(), change.title() + ": " + refusal.getMessage())),
                            () -> {
                                done.add(new ApplyExecutor.Outcome(change, Optional.empty()));
                                lines.add(ApplyReport.result(change, Optional.empty()));
                            });
        }
        if (!output.isMachineReadable()) {
            output.lines(lines);
        }
        if (!refusals.isEmpty()) {
            throw refusals.getFirst();
        }
    }

    private ApplyExecutor.Outcome execute(PlannedChange change, ApplyExecutor executor) {
        try {
            ApplyExecutor.Outcome outcome = executor.execute(change);
            if (!output.isMachineReadable()) {
                output.value(ApplyReport.result(
                        outcome.change(),
                        outcome.operation()
                                .filter(_ -> outcome.change().writes())
                                .map(Api.Operation::id)));
            }
            return outcome;
        } catch (CliException e) {
            throw new CliException(e.exit(), change.title() + ": " + e.getMessage());
        }
    }

    /** Compares a workload again if a pull has moved the name of an image to new content. */
    private PlannedChange afterPulls(PlannedChange planned, List<ApplyExecutor.Outcome> done) {
        boolean outdated =
                (planned.kind() == DeclaredKind.INSTANCE || planned.kind().isElastic())
                        && !planned.writes()
                        && done.stream()
                                .map(ApplyExecutor.Outcome::change)
                                .anyMatch(change -> change.kind() == DeclaredKind.IMAGE && change.writes());
        if (!outdated) {
            return planned;
        }
        ManifestErrors errors = new ManifestErrors();
        ResourceManifest manifest =
                Objects.requireNonNull(manifests.get(List.of(planned.kind().word(), planned.name())));
        List<PlannedChange> again = new ApplyPlanner(inventory, external, errors).plan(List.of(manifest), false, false);
        errors.requireNone(output);
        ApplyReport.diff(again).forEach(output::note);
        return again.getFirst();
    }

    private CliException stopped(CliException cause, List<ApplyExecutor.Outcome> done) {
        long made = done.stream().filter(each -> each.change().writes()).count();
        long left = Math.max(0, changes.stream().filter(PlannedChange::writes).count() - made);
        String count = left == 0 ? "" : " Made %d of %d changes.".formatted(made, made + left);
        String advice = cause.exit() == ExitCode.UNAVAILABLE || cause.exit() == ExitCode.UNKNOWN
                ? "Apply again to continue."
                : "Resolve that, then apply again.";
        return new CliException(cause.exit(), "%s%s %s".formatted(external.redacted(cause), count, advice));
    }

    private void finish(List<ObjectNode> all, Supplier<List<ObjectNode>> projects, boolean planned) {
        List<ObjectNode> deployed = projects.get();
        if (planned && !output.isMachineReadable()) {
            output.lines(external.files().consents());
        }
        ObjectNode answer = Json.object().put("plan", planned);
        answer.putArray("changes").addAll(all).addAll(deployed);
        external.files()
                .readOutside()
                .forEach(file -> answer.withArrayProperty("outsideFiles").add(file));
        external.files()
                .namedVariables()
                .forEach(
                        name -> answer.withArrayProperty("environmentVariables").add(name));
        output.done(answer, ApplyReport.summary(answer.withArrayProperty("changes"), planned));
    }
}
