package dev.covey.master.cluster.files;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigWriteRequest;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Changes a configuration file or directory.
 *
 * @param node the node whose mount made the change; empty for an administrator
 * @param source where the change came from, for the history
 * @param passed the checks that have accepted this change so far
 */
record WriteConfigFile(
        ConfigWriteRequest request,
        Upload upload,
        Optional<NodeSpec> node,
        String source,
        long capacityBytes,
        Set<Check> passed)
        implements Command {
    /** The request's content, hashed and encrypted before planning. */
    record Upload(String digest, int sizeBytes, RowMutation.Put row) {}

    /** One run of a validator. */
    record Check(String script, String path, String digest) {}

    /**
     * Planning must not block, so it asks its caller to run checks and to submit the command again. A commit therefore
     * never relies on a check of other content or under an older rule.
     */
    static final class ChecksRequired extends RuntimeException {
        final transient ConfigTree tree;
        final transient Map<Check, ConfigEntry> checks;

        ChecksRequired(ConfigTree tree, Map<Check, ConfigEntry> checks) {
            super(null, null, false, false);
            this.tree = tree;
            this.checks = checks;
        }
    }

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "config-" + EnumNames.of(request.action());
    }

    @Override
    public boolean isAudited() {
        return node.isEmpty();
    }

    @Override
    public boolean isEssential() {
        return false;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ConfigTree tree = new ConfigTree(context.resources().view());
        ConfigPolicy policy = tree.policy();
        node.ifPresent(writer -> {
            policy.requireWrite(writer, request.path());
            request.target().ifPresent(target -> policy.requireWrite(writer, target));
        });
        ConfigTransaction transaction = new ConfigTransaction(tree);
        var author = new ConfigEntry.Author(context.actor().name(), source, context.now());
        new ConfigEditor(tree, transaction, request, author, node.isEmpty()).apply(upload.digest(), upload.sizeBytes());
        transaction.requireSpace(capacityBytes);

        requireChecks(tree, policy, transaction.newFiles(), passed);

        TransactionBuilder builder = transaction.finish();
        if (request.content().isPresent() && tree.view().get(upload.row().key()).isEmpty()) {
            builder.put(upload.row());
        }
        return CommandPlan.of(builder, context.resources().needOwnCluster().key(), request.path());
    }

    /** Throws {@link ChecksRequired} unless the files have passed all checks of a policy. */
    static void requireChecks(ConfigTree tree, ConfigPolicy policy, Collection<ConfigEntry> files, Set<Check> passed) {
        Map<Check, ConfigEntry> checks = new LinkedHashMap<>();
        for (ConfigEntry file : files) {
            policy.validators(file)
                    .forEach(validator -> checks.put(new Check(validator.script(), file.path(), file.digest()), file));
        }
        checks.keySet().removeAll(passed);
        if (!checks.isEmpty()) {
            throw new ChecksRequired(tree, checks);
        }
    }
}
