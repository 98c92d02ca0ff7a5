package dev.covey.master.cluster.files;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.files.ConfigCommand;
import dev.covey.model.files.ConfigPaths;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The rule for a file, or for a directory and everything below it.
 *
 * @param path Empty for the root directory.
 * @param suffix Limits both commands to file names with this ending.
 * @param check Shell command that must accept $FILE before it is saved; empty for none.
 * @param onChange Shell command that nodes run after a change; empty for none.
 * @param nodes Where onChange runs: masters, workers, LABEL=VALUE or single nodes. Empty for all.
 * @param version Number of the change that set the rule.
 */
@Copyable
record ConfigRule(
        String path,
        Audience readers,
        Audience writers,
        String suffix,
        String check,
        String onChange,
        List<String> nodes,
        long version)
        implements ConfigRuleBuilder.With {
    private static final int MAX_SCRIPT = 1000;

    /** The nodes that have a permission. */
    enum Audience {
        ALL,
        MASTERS
    }

    ConfigRule {
        if (!path.isEmpty()) {
            ConfigPaths.check(path);
        }
        FieldChecks.that(suffix.matches("[\\w.-]{0,64}"), "suffix", "the end of a file name, such as .cfg", suffix);
        FieldChecks.text("check", check, 0, MAX_SCRIPT);
        FieldChecks.text("onChange", onChange, 0, MAX_SCRIPT);
        FieldChecks.maxCount("nodes", nodes.size(), 32);
        nodes.forEach(node -> FieldChecks.text("nodes", node, 1, 128));
        FieldChecks.require(
                readers == Audience.ALL || writers == Audience.MASTERS,
                "writers",
                "must be masters if only masters may read.");
        FieldChecks.require(nodes.isEmpty() || !onChange.isEmpty(), "onChange", "is required if nodes are given.");
    }

    Optional<ConfigCommand> validator() {
        return command(check);
    }

    Optional<ConfigCommand> hook() {
        return command(onChange);
    }

    private Optional<ConfigCommand> command(String script) {
        return script.isEmpty() ? Optional.empty() : Optional.of(new ConfigCommand(path, suffix, script, version));
    }

    boolean selects(Resource<NodeSpec, NodeStatus> node) {
        return nodes.isEmpty()
                || nodes.contains(node.id())
                || (node.spec().master() && nodes.contains("masters"))
                || (node.spec().worker() && nodes.contains("workers"))
                || node.meta().labels().entrySet().stream()
                        .anyMatch(label -> nodes.contains(label.getKey() + "=" + label.getValue()));
    }

    /** Translates the selectors other than roles. Single nodes are stored as ids. */
    ConfigRule mapNodes(UnaryOperator<String> mapping) {
        return withNodes(nodes.stream()
                .map(node -> node.matches("masters|workers") ? node : mapping.apply(node))
                .toList());
    }
}
