package dev.covey.master.elastic.clusters;

import dev.covey.master.guests.images.ImagePull;
import dev.covey.master.guests.images.ImagePullJob;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.SealedSecret;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.model.vpn.VpnKinds;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Pulls an image, creates or updates an elastic cluster with it, and follows the roll-out (decision 101). The
 * transaction that writes the cluster gives the operation the parameters of a {@link RolloutJob}, so a resumed job
 * never writes twice.
 */
public record DeployJob(ImagePullJob images, RolloutJob rollout, JobCommandRunner steps, StoreSealer seals)
        implements OperationJob {
    static final String TYPE = "cluster-deploy";

    /** What a cluster refers to must not be deleted while the cluster is written. */
    private static final List<Kind> TARGETS = List.of(
            GuestKinds.IMAGE,
            GuestKinds.FLAVOR,
            GuestKinds.NETWORK,
            GuestKinds.KEYPAIR,
            GuestKinds.SECRET,
            VpnKinds.ROUTE);

    /** The parameters until the cluster is written. The {@link ClusterWrite} is sealed for the operation's row. */
    @StoredAt("parameters/deploy")
    record Parameters(String cluster, ImagePull pull, SealedSecret sealed) {}

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return Stream.concat(images.stages().stream(), rollout.stages().stream())
                .toList();
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException, IOException {
        if (latest(context).parameters().containsKey(ImagePull.PARAMETER)) {
            Parameters asked = context.parameters(Parameters.class);
            String image = images.pull(context, asked.pull());
            String text = seals.open(new Key(CoreKinds.OPERATION, context.operation()).specRow(), asked.sealed());
            ClusterWrite write =
                    StoredJson.read(Json.utf8(text), ClusterWrite.class).withImage(image);
            context.step();
            steps.run(
                    context,
                    "write",
                    new KindCommand(
                            CoreKinds.CLUSTER,
                            write.creates() ? "create" : "update",
                            planning -> plan(write, planning)));
        }
        OperationSpec written = latest(context);
        return written.parameters().containsKey("version")
                ? rollout.follow(context, OperationParameters.of(written, CreateElasticCluster.Parameters.class))
                : "There is nothing to replace.";
    }

    private CommandPlan plan(ClusterWrite write, CommandContext context) {
        if (!write.creates()
                && context.resources()
                                .require(CoreKinds.CLUSTER, write.cluster())
                                .revision()
                        != write.revision().orElseThrow()) {
            throw CommandPreconditions.conflict(
                    "superseded",
                    "Another change was made after this deploy began. Repeat the request to deploy anyway.");
        }
        CommandPlan plan = write.command(seals).plan(context);
        TARGETS.forEach(kind -> plan.builder().expectUnchanged(Key.specPrefix(kind)));
        if (plan.subject().kind() != CoreKinds.OPERATION) {
            // There is no roll-out to follow.
            var operation = context.resources().require(CoreKinds.OPERATION, write.operation());
            plan.builder().update(operation, operation.spec().withParameters(Map.of("cluster", write.cluster())));
        }
        return plan;
    }

    private static OperationSpec latest(JobContext context) {
        return context.resources()
                .require(CoreKinds.OPERATION, context.operation())
                .spec();
    }
}
