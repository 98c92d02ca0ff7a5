package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.rules.FirewallCompiler;
import dev.covey.master.cluster.firewall.rules.FirewallConfig;
import dev.covey.master.cluster.firewall.rules.FirewallEvaluator;
import dev.covey.master.cluster.firewall.rules.FirewallPlanner;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A configuration that an administrator wants to apply, checked against the cluster. */
final class FirewallProposal {
    private final FirewallSnapshot snapshot;
    private final FirewallConfig config;
    private final StoredFirewall.Version version;
    private final FirewallCompiler compiler;
    private final List<String> blockers = new ArrayList<>();

    /**
     * What a change would do.
     *
     * @param baseVersion the confirmed version that the change was compared with
     * @param blockers reasons why the change is refused unless it is forced
     */
    record FirewallPlanView(
            String baseVersion, List<FirewallAccessView> access, List<String> blockers, List<String> warnings) {}

    /**
     * Who can use some ports, before and after.
     *
     * @param targets the nodes and instances for which this holds
     */
    record FirewallAccessView(
            List<String> targets, String direction, String ports, String before, String after, boolean changed) {}

    FirewallProposal(
            FirewallSnapshot snapshot,
            String id,
            String text,
            String author,
            List<AdministratorSession> sessions,
            Optional<TunnelledCaller> tunnelled) {
        this.snapshot = snapshot;
        config = FirewallConfig.parse(text);
        // An empty or partial file must not turn the firewall off.
        FieldChecks.require(
                config.shared().options().containsKey("enable"), "enable", "must be set to 0 or 1 under [OPTIONS].");
        Map<String, String> boundIds =
                new TreeMap<>(snapshot.stored().confirmed().boundIds());
        boundIds.keySet().retainAll(config.references());
        config.references()
                .forEach(reference -> snapshot.inventory()
                        .find(reference)
                        .ifPresent(resource -> boundIds.put(reference, resource.id())));
        version = new StoredFirewall.Version(id, text, boundIds, author);
        compiler = snapshot.permanent(version);
        if (config.isEnabled()) {
            FirewallEvaluator rules = new FirewallEvaluator(snapshot.inventory(), compiler);
            sessions.forEach(session -> session.lockout(rules).ifPresent(blockers::add));
            tunnelled.flatMap(caller -> caller.lockout(snapshot, version)).ifPresent(blockers::add);
            blockers.addAll(compiler.ineffective());
        }
    }

    FirewallPlanView plan() {
        FirewallCompiler current = snapshot.permanent(snapshot.stored().confirmed());
        Map<List<FirewallPlanner.Row>, List<String>> nodesByRows = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>(compiler.warnings());
        if (config.isEnabled()
                && config.addresses().getOrDefault("+management", List.of()).isEmpty()) {
            warnings.add("[IPSET management] is empty. Check that your rules leave SSH open.");
        }
        for (var node : FirewallInspector.nodesByName(snapshot.resources())) {
            nodesByRows
                    .computeIfAbsent(
                            FirewallPlanner.compare(current.compile(node.id()), compiler.compile(node.id())),
                            _ -> new ArrayList<>())
                    .add(node.name());
            if (!FirewallInspector.isOnline(node)) {
                warnings.add("Node '%s' is offline. It gets the confirmed rules, untested, when it returns."
                        .formatted(node.name()));
            }
        }
        List<FirewallAccessView> access = new ArrayList<>();
        nodesByRows.forEach((rows, nodes) -> rows.forEach(row -> access.add(view(row, nodes))));
        return new FirewallPlanView(snapshot.stored().confirmed().id(), access, blockers, warnings);
    }

    private FirewallAccessView view(FirewallPlanner.Row row, List<String> nodes) {
        List<String> targets = row.instanceAddress().isEmpty()
                ? nodes
                : List.of("instance:"
                        + snapshot.inventory()
                                .instanceAt(InetAddress.ofLiteral(row.instanceAddress()))
                                .orElseThrow()
                                .name());
        return new FirewallAccessView(targets, row.direction(), row.ports(), row.before(), row.after(), row.changed());
    }

    /** Returns the row that starts the trial. Disabling locks nobody out, so it needs none. */
    StoredFirewall apply(Optional<String> baseVersion, Duration timeout, boolean force) {
        StoredFirewall stored = snapshot.stored();
        if (baseVersion.filter(base -> !base.equals(stored.confirmed().id())).isPresent()) {
            throw conflict(
                    "firewall_changed",
                    "The firewall was changed by %s since you read it. Review the current rules first."
                            .formatted(stored.confirmed().author()));
        }
        if (!config.isEnabled()) {
            return StoredFirewall.of(version);
        }
        if (stored.pendingAt(snapshot.now()).isPresent()) {
            throw conflict("change_pending", "Another firewall change is pending. Confirm it or roll it back first.");
        }
        if (!force && !blockers.isEmpty()) {
            throw conflict("firewall_unsafe", blockers.getFirst() + " You can apply the rules anyway (--force).");
        }
        // Refuses rules that are too large for some node.
        snapshot.resources().view().ids(CoreKinds.NODE).forEach(compiler::compile);
        return new StoredFirewall(
                stored.confirmed(),
                Optional.of(new StoredFirewall.Pending(version, snapshot.now().plus(timeout))));
    }

    private static ProblemException conflict(String code, String message) {
        return new ProblemException(new Problem.Conflict(code, message));
    }
}
