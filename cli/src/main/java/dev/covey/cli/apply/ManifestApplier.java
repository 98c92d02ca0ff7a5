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
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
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
     * @param sizes converts a size such as 2GiB to bytes
     */
    public record ApplyOptions(
            boolean prune, boolean resend, Map<String, String> environment, ToLongFunction<String> sizes) {

        @Override
        public String toString() {
            return "ApplyOptions[redacted]";
        }
    }

    private final ClusterInventory inventory;
    private final OutputPrinter output;
    private final ExternalValues external;
    private final List<PlannedChange> changes;

    /** Checks all manifests and compares them with the cluster. */
    public ManifestApplier(ManifestReader files, ApiClient client, OutputPrinter output, ApplyOptions options) {
        this.inventory = new ClusterInventory(client);
        this.output = output;
        this.external = new ExternalValues(options.environment());
        ManifestErrors errors = new ManifestErrors();
        Map<List<String>, ResourceManifest> manifests = new LinkedHashMap<>();
        for (ManifestReader.YamlDocument document : files.documents()) {
            new ManifestBinder(document, errors, options.sizes())
                    .bind(inventory::schema)
                    .ifPresent(manifest -> add(manifests, manifest, errors));
        }
        errors.requireNone(output);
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

    /** Prints what {@link #apply} would do. */
    public void printPlan() {
        if (!output.isMachineReadable()) {
            output.lines(ApplyReport.diff(changes));
        }
        List<ObjectNode> all = changes.stream()
                .map(change -> ApplyReport.json(change, Optional.empty()))
                .toList();
        finish(all, true);
    }

    /**
     * Lists the deletions and the changes that destroy data. If there are any, it passes a question to {@code confirm},
     * which throws to refuse.
     */
    public void confirm(Consumer<String> confirm) {
        List<PlannedChange> listed = changes.stream()
                .filter(change -> change.action() instanceof PlannedChange.Delete
                        || !change.destroys().isEmpty())
                .toList();
        if (listed.isEmpty()) {
            return;
        }
        ApplyReport.diff(listed).forEach(output::note);
        long deletions = ApplyReport.count(listed, "delete");
        String delete = "Delete " + PluralForms.count(deletions, "resource");
        boolean destroys = listed.stream().anyMatch(change -> !change.destroys().isEmpty());
        confirm.accept(deletions == 0 ? "Destroy this data" : delete + (destroys ? " and destroy this data" : ""));
    }

    /**
     * Makes the changes in order, and stops at the first that fails.
     *
     * @param timeout applies to each awaited operation
     * @param sshLogin the user's SSH session, which a firewall change must not block
     * @param confirmUnplanned gets the losses of a change that the plan did not mark, and throws to refuse
     */
    public void apply(
            InstantSource clock,
            Duration timeout,
            Supplier<Optional<Api.ApplyFirewallRequest.Ssh>> sshLogin,
            Consumer<List<String>> confirmUnplanned) {
        ApiClient asking = inventory.client().confirmingWith(confirmUnplanned);
        ApiClient confirmed = inventory.client().confirmingWith(_ -> {});
        List<ObjectNode> done = new ArrayList<>();
        for (PlannedChange change : changes) {
            ApiClient client = change.destroys().isEmpty() ? asking : confirmed;
            Optional<String> operation;
            try {
                operation = new ApplyExecutor(inventory, client, output, clock, timeout, sshLogin).execute(change);
            } catch (CliException e) {
                throw stopped(change, e, done.size());
            }
            done.add(ApplyReport.json(change, operation));
            if (!output.isMachineReadable()) {
                output.value(ApplyReport.result(change, operation));
            }
        }
        finish(done, false);
    }

    private CliException stopped(PlannedChange change, CliException cause, int position) {
        long made =
                changes.stream().limit(position).filter(PlannedChange::writes).count();
        long all = changes.stream().filter(PlannedChange::writes).count();
        String advice = cause.exit() == ExitCode.UNAVAILABLE || cause.exit() == ExitCode.UNKNOWN
                ? "Apply again to continue."
                : "Resolve that, then apply again.";
        return new CliException(
                cause.exit(),
                "%s: %s Made %d of %d changes. %s"
                        .formatted(change.title(), external.redacted(cause), made, all, advice));
    }

    private void finish(List<ObjectNode> all, boolean planned) {
        ObjectNode answer = Json.object().put("plan", planned);
        answer.putArray("changes").addAll(all);
        output.done(answer, ApplyReport.summary(changes, planned));
    }
}
