package dev.covey.master.cluster.files;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.files.ConfigCommand;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigPaths;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides what a node may read, write and run. Every rule that covers a path applies to it. */
@StoredAt(ConfigTree.RULES)
record ConfigPolicy(List<ConfigRule> rules) {
    static final int MAX_RULES = 64;
    static final String PRIVATE = "private";

    /** Returns the subtrees that only masters see. */
    List<String> hiddenPaths() {
        return restricted(ConfigRule::readers);
    }

    private List<String> restricted(Function<ConfigRule, ConfigRule.Audience> permission) {
        return Stream.concat(
                        Stream.of(PRIVATE),
                        rules.stream()
                                .filter(rule -> permission.apply(rule) == ConfigRule.Audience.MASTERS)
                                .map(ConfigRule::path))
                .toList();
    }

    boolean isHidden(String path) {
        return hiddenPaths().stream().anyMatch(hidden -> ConfigPaths.contains(hidden, path));
    }

    boolean mayRead(NodeSpec node, String path) {
        return node.master() || !isHidden(path);
    }

    /**
     * Lets other nodes than masters write only where a rule says so. Also protects the ancestors of a restricted path:
     * renaming one would replace the path.
     */
    void requireWrite(NodeSpec node, String path) {
        boolean opened = rules.stream()
                .anyMatch(rule -> rule.writers() == ConfigRule.Audience.ALL && ConfigPaths.contains(rule.path(), path));
        boolean closed = restricted(ConfigRule::writers).stream()
                .anyMatch(top -> ConfigPaths.contains(top, path) || ConfigPaths.contains(path, top));
        if (!node.master() && (closed || !opened)) {
            throw new ProblemException(new Problem.Forbidden(
                    "masters_only", "Only a master may change '%s'. See 'covey config rule list'.".formatted(path)));
        }
    }

    List<ConfigCommand> hooks(Resource<NodeSpec, NodeStatus> node) {
        return rules.stream()
                .filter(rule -> rule.selects(node) && mayRead(node.spec(), rule.path()))
                .flatMap(rule -> rule.hook().stream())
                .toList();
    }

    /** Returns whether a check or an on-change command would run for a file with this path. */
    boolean hasCommand(String path) {
        return rules.stream()
                .flatMap(rule -> Stream.concat(rule.validator().stream(), rule.hook().stream()))
                .anyMatch(command -> command.coversFile(path));
    }

    Stream<ConfigCommand> validators(ConfigEntry entry) {
        return rules.stream().flatMap(rule -> rule.validator().stream()).filter(command -> command.covers(entry));
    }
}
