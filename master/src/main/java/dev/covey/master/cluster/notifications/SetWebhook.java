package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.WebhookSettings;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sets or clears the webhook that receives events.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 * @param target absent to remove it
 * @param severity the minimum severity to send
 * @param audit whether to send the audit log too
 * @param users whether to send users' events too
 */
public record SetWebhook(
        String cluster,
        OptionalLong revision,
        Optional<WebhookTarget> target,
        Severity severity,
        boolean audit,
        boolean users,
        StoreSealer seals)
        implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "webhook";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OwnClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.OWN_CLUSTER, cluster);
        CommandPreconditions.revision(old, revision);
        Optional<WebhookSettings> webhook = target.map(t -> new WebhookSettings(
                t.host(), seals.seal(old.key().specRow(), t.sealable()), severity, audit, Optional.of(users)));
        TransactionBuilder builder = context.newTransaction();
        if (!webhook.equals(old.spec().webhook())) {
            builder.update(old, old.spec().withWebhook(webhook));
        }
        return CommandPlan.of(
                builder, old.key(), webhook.map(w -> "to " + w.host()).orElse("none"));
    }
}
