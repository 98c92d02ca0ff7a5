package dev.covey.master.cluster.files;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the rule for a path, or deletes it if the request is empty. A worker may have written files before the rule
 * came, and the rule's command would run on them. So they must pass its check first.
 *
 * @param passed the checks that have accepted those files so far
 */
record SetConfigRule(String path, Optional<ConfigRuleRequest> request, Set<WriteConfigFile.Check> passed)
        implements Command {
    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return request.isPresent() ? "config-rule-set" : "config-rule-delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        ConfigTree tree = new ConfigTree(resources.view());
        ConfigTransaction transaction = new ConfigTransaction(tree);
        List<ConfigRule> rules = new ArrayList<>(tree.policy().rules());
        if (!rules.removeIf(rule -> rule.path().equals(path)) && request.isEmpty()) {
            throw ConfigTree.missing("rule for '" + path + "'");
        }
        request.ifPresent(wanted -> {
            ConfigRule rule = wanted.toRule(transaction.version()).mapNodes(name -> selector(resources, name));
            WriteConfigFile.requireChecks(
                    tree, new ConfigPolicy(List.of(rule)), tree.entries(path).toList(), passed);
            rules.add(rule);
        });
        FieldChecks.maxCount("rules", rules.size(), ConfigPolicy.MAX_RULES);
        rules.sort(Comparator.comparing(ConfigRule::path));
        return CommandPlan.of(
                transaction.finish().put(ConfigTree.RULES, new ConfigPolicy(rules)),
                resources.needOwnCluster().key(),
                "/" + path);
    }

    /** Returns a node's id. A text with an equals sign selects a label, unless a node has that name. */
    private static String selector(Resources resources, String text) {
        boolean label =
                text.matches(".+=.*") && resources.named(CoreKinds.NODE, text).isEmpty();
        return label ? text : resources.find(CoreKinds.NODE, text).id();
    }
}
