package dev.covey.master.elastic.workers;

import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.guests.CloudServerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.pki.join.JoinSecret;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Set;

/**
 * Starts an instance that will join as a worker, with a single-use join string.
 *
 * @param instance id
 */
public record StartElasticWorker(String instance, Writer writer, StoreSealer seals) implements Command {

    /** Allows time for scheduling and for copying the image. */
    private static final Duration LIFE = Duration.ofHours(6);

    /** Skips the warm-up that speeds up later starts, because users are waiting. */
    private static final String QUICKLY = "export COVEY_WARM=no; ";

    /** Writes the line that installs Covey and joins. */
    @FunctionalInterface
    public interface Writer {
        /** Returns the command for a join string, its id and its secret. */
        String line(Resources resources, String id, JoinStringSpec string, String secret);
    }

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "invite";
    }

    /** A running instance keeps the join command it already has. */
    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<InstanceSpec, InstanceStatus> old = context.resources().require(GuestKinds.INSTANCE, instance);
        TransactionBuilder builder = context.newTransaction();
        if (!old.spec().running()) {
            JoinSecret secret = JoinSecret.generate(context.ids()::secret);
            JoinStringSpec string = JoinStringSpec.withoutApproval(
                            Set.of(NodeRole.WORKER),
                            secret.hash(),
                            context.now().plus(LIFE),
                            1,
                            "")
                    .withPurposes(Set.of(NodePurpose.VPN));
            String id = context.ids().id();
            String line = QUICKLY
                    + writer.line(context.resources(), id, string, secret.text())
                    + " --node-name=%s --public-address \"$COVEY_HOST\"".formatted(ShellWords.quote(old.name()));
            String row =
                    new Key(CoreKinds.CLUSTER, old.spec().owner().orElseThrow().cluster()).specRow();
            InstanceSpec invited = switch (old.spec()) {
                case CloudServerSpec server -> server.started(seals.seal(row, ElasticWorkerSetup.script(line)));
                case WorkerInstanceSpec container -> container.started(ElasticWorkerSetup.LINE, seals.seal(row, line));
            };
            builder.create(ResourceMeta.first(id, "join-" + id.substring(0, 8), context.now()), string)
                    .update(old, old.meta().next(), invited);
        }
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
