package dev.covey.master.cluster.files;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.files.ConfigCommand;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The rules for configuration files, and the results of their on-change commands. */
record ConfigRulesView(List<ConfigRule> items, List<HookStatus> results) {
    /** A command is pending until the node has run it for the current files. */
    enum State {
        PENDING,
        SUCCEEDED,
        FAILED
    }

    /**
     * The state of one rule's command on one node.
     *
     * @param output The last KiB that the command printed.
     */
    record HookStatus(
            String path,
            String node,
            State state,
            Optional<Integer> exitCode,
            Optional<Instant> finishedAt,
            String output) {}

    static ConfigRulesView of(Resources resources) {
        ConfigTree tree = new ConfigTree(resources.view());
        ConfigPolicy policy = tree.policy();
        // Masters and other nodes see different files, so a hook has up to two fingerprints.
        record Audience(ConfigCommand hook, boolean master) {}
        Map<Audience, String> fingerprints = new HashMap<>();
        Map<ConfigCommand, Boolean> hasFiles = new HashMap<>();
        List<HookStatus> statuses = new ArrayList<>();
        for (var node : resources.list(CoreKinds.NODE)) {
            List<ConfigProtocol.HookResult> results = tree.results(node.id());
            for (ConfigCommand hook : policy.hooks(node)) {
                if (!hasFiles.computeIfAbsent(
                                hook, _ -> tree.entries(hook.path()).anyMatch(hook::covers))
                        && results.stream().noneMatch(result -> result.path().equals(hook.path()))) {
                    continue;
                }
                String current = fingerprints.computeIfAbsent(
                        new Audience(hook, node.spec().master()),
                        _ -> hook.fingerprint(tree.entries(hook.path())
                                .filter(entry -> policy.mayRead(node.spec(), entry.path()))
                                .toList()));
                statuses.add(status(
                        hook,
                        node.name(),
                        results.stream()
                                .filter(result -> result.fingerprint().equals(current))
                                .findFirst()));
            }
        }
        statuses.sort(Comparator.comparing(HookStatus::path).thenComparing(HookStatus::node));
        UnaryOperator<String> name =
                id -> resources.get(CoreKinds.NODE, id).map(Resource::name).orElse(id);
        return new ConfigRulesView(
                policy.rules().stream().map(rule -> rule.mapNodes(name)).toList(), statuses);
    }

    private static HookStatus status(ConfigCommand hook, String node, Optional<ConfigProtocol.HookResult> result) {
        Optional<Integer> exitCode = result.map(ConfigProtocol.HookResult::exitCode);
        return new HookStatus(
                hook.path(),
                node,
                exitCode.map(code -> code == 0 ? State.SUCCEEDED : State.FAILED).orElse(State.PENDING),
                exitCode,
                result.map(ConfigProtocol.HookResult::finishedAt),
                result.map(ConfigProtocol.HookResult::output).orElse(""));
    }
}
