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
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sets or clears a cluster's email settings.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 * @param input absent for no mail
 */
public record SetMail(String cluster, OptionalLong revision, Optional<MailInput> input, StoreSealer seals)
        implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "mail";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OwnClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.OWN_CLUSTER, cluster);
        CommandPreconditions.revision(old, revision);
        Optional<MailSettings> before = old.spec().mail();
        Optional<MailSettings> mail =
                input.map(i -> i.after(before, secret -> seals.seal(old.key().specRow(), secret)));
        TransactionBuilder builder = context.newTransaction();
        if (!mail.equals(before)) {
            builder.update(old, old.spec().with(mail));
        }
        return CommandPlan.of(
                builder, old.key(), mail.map(m -> "by " + m.server()).orElse("none"));
    }
}
