package dev.covey.master.elastic;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.ElasticClusterSpec;
import dev.covey.model.ElasticSpec;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ScalingPolicy;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates an elastic cluster; absent fields are unchanged. If that starts a rollout, the result is the operation that
 * tracks it.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 * @param operation id that the operation will have
 * @param fields of {@link ElasticClusterInput}
 * @param secrets environment and user data
 */
public record ChangeElasticCluster(
        String cluster,
        OptionalLong revision,
        String operation,
        Optional<String> name,
        ObjectNode fields,
        ElasticSecrets secrets,
        LabelPatch labels,
        StoreSealer seals)
        implements Command {

    @Override
    public Kind kind() {
        return Kind.CLUSTER;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<ClusterSpec, ClusterStatus> old = context.resources().require(Type.CLUSTER, cluster);
        CommandPreconditions.revision(old, revision);
        ElasticSpec was = old.spec().elastic().orElseThrow();
        ElasticSpec asked = ElasticClusterInput.of(was)
                .merged(fields)
                .spec(
                        context.resources(),
                        secrets.after(Optional.of(was.member()), old.key().specRow(), seals),
                        Optional.of(was));
        FieldChecks.require(
                cloud(asked).equals(cloud(was)), "cloud", "cannot be changed. Create another cluster instead.");
        Optional<ElasticState> state = ElasticState.of(context.resources().view(), cluster);
        // A roll-back lowers the version, and the numbers up to the refused one are used up.
        int refused = state.map(ElasticState::refused).orElse(0);
        ElasticSpec spec =
                asked.version() == was.version() ? asked : asked.withVersion(Math.max(asked.version(), refused + 1));
        ListenerPortCheck.mustBeFree(
                context.resources(), cluster, spec, ListenerPortCheck.isSecure(context.resources(), cluster));
        ResourceMeta next = labels.of(old.meta().named(name.orElse(old.name())));
        boolean replaced = spec.rollout().mode() == ElasticSpec.Rollout.Mode.ROLLING
                && (was.rollout().mode() == ElasticSpec.Rollout.Mode.LAZY
                        || was.rollout().canary() != spec.rollout().canary()
                        || changesPace(was, spec, state));
        boolean renewed = replaced || spec.version() != was.version();
        TransactionBuilder builder = renewed
                ? CreateElasticCluster.rolloutOperation(operation, next.name(), cluster, spec)
                        .plan(context)
                        .builder()
                : context.newTransaction();
        if (!spec.equals(was) || !next.equals(old.meta())) {
            builder.expectUnchanged(Key.specPrefix(Kind.CLUSTER))
                    .update(old, next.next(), new ElasticClusterSpec(spec));
        }
        return CommandPlan.of(
                builder,
                renewed ? new Key(Kind.OPERATION, operation) : old.key(),
                "name %s, version %d".formatted(next.name(), spec.version()));
    }

    /**
     * Returns the scaling settings that a patch would produce.
     *
     * @param fields the patch; only scaling fields have an effect
     */
    public static ScalingPolicy previewScale(ElasticSpec was, ObjectNode fields) {
        return ElasticClusterInput.of(was).merged(fields).scale();
    }

    /** Whether an unfinished update gets other limits, so that the caller can follow it again. */
    private static boolean changesPace(ElasticSpec was, ElasticSpec spec, Optional<ElasticState> state) {
        boolean finished = state.flatMap(ElasticState::proven)
                .filter(proven -> proven.number() == spec.version())
                .isPresent();
        return !finished
                && (was.rollout().surge() != spec.rollout().surge()
                        || was.rollout().unavailable() != spec.rollout().unavailable());
    }

    private static String cloud(ElasticSpec spec) {
        return spec.member().setting().cloud();
    }
}
