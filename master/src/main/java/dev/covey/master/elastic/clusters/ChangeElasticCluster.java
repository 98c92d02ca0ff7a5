package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.balancers.FloatingAddresses;
import dev.covey.master.elastic.control.RollbackNotice;
import dev.covey.master.elastic.control.RolloutPhase;
import dev.covey.master.elastic.control.RolloutStatus;
import dev.covey.master.elastic.domains.SiteRules;
import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.elastic.settings.RolloutOverride;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates an elastic cluster; absent fields are unchanged. If that starts a rollout, the result is the operation that
 * tracks it.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 * @param operation id that the operation will have
 * @param fields a merge patch of the {@link ElasticSettings}, and the settings for this roll-out only
 */
public record ChangeElasticCluster(
        String cluster,
        OptionalLong revision,
        String operation,
        Optional<String> name,
        ObjectNode fields,

        LabelPatch labels,
        StoreSealer seals)
        implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        return plan(context, Optional.empty());
    }

    /** Plans the update. If it makes a new version, that is marked as a repetition of the given one. */
    public CommandPlan plan(CommandContext context, Optional<Integer> rollbackTo) {
        Resource<ClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.CLUSTER, cluster);
        CommandPreconditions.revision(old, revision);
        ElasticSpec was = ElasticSpec.of(old.spec()).orElseThrow();
        // Also a new value of one of its secrets comes through here.
        was.vpn().ifPresent(_ -> context.actor().require(AccessRole.ADMIN));
        var volumes = new ServiceVolumes(context, cluster, was.member().onWorker());
        ElasticSpec asked = ElasticSettings.of(was)
                .patched(fields, context.resources())
                .spec(
                        Optional.of(was),
                        Optional.of(template(context, was)),
                        volumes::complete,
                        context.resources(),
                        old.key().specRow(),
                        seals);
        FieldChecks.require(
                cloud(asked).equals(cloud(was)), "cloud", "cannot be changed. Create another cluster instead.");
        requireProjectsVersion(old.name(), was, asked, context.resources());
        ElasticState state =
                ElasticState.of(context.resources().view(), cluster).orElseGet(() -> ElasticState.first(0));
        // A roll-back lowers the version, and the numbers up to the refused one are used up.
        int refused = state.refused();
        boolean once = fields.hasNonNull(RolloutOverride.FIELD);
        ElasticSpec numbered = asked.version() == was.version() && !isRetry(was, asked, state, context)
                ? asked
                : asked.withVersion(Math.max(was.version(), refused) + 1).withRollbackTo(rollbackTo);
        RolloutStatus rollout = RolloutStatus.current(context.resources(), cluster, numbered, state, context.now());
        boolean unfinished = !rollout.isSettled();
        if (once && !unfinished && refused > was.version() && fields.size() == 1) {
            refuseAfterRollback(state, context);
        }
        ElasticSpec spec = numbered.overridingRollout(RolloutOverride.after(was, numbered, fields, context.resources())
                .filter(_ -> unfinished));
        new SiteRules(context.resources()).check(cluster, spec, false);
        new FloatingAddresses(context.resources())
                .requireOwnRouterId(cluster, spec.listener().floatingAddress());
        ResourceMeta next = labels.of(old.meta().named(name.orElse(old.name())));
        boolean replaced = spec.rollout().mode() == RolloutPolicy.Mode.ROLLING
                && (was.rollout().mode() == RolloutPolicy.Mode.LAZY
                        || was.rollout().canary() != spec.rollout().canary()
                        || (rollout.phase() != RolloutPhase.COMPLETE && changesPace(was, spec)));
        boolean renewed = unfinished && (replaced || once || spec.version() != was.version());
        TransactionBuilder builder = renewed
                ? CreateElasticCluster.track(
                        operation,
                        next.name(),
                        new CreateElasticCluster.Parameters(cluster, spec.version(), once),
                        context)
                : context.newTransaction();
        // The settings of a finished roll-out have no effect, so dropping them is no change.
        ElasticSpec effective = unfinished ? was : was.overridingRollout(Optional.empty());
        if (!spec.equals(effective) || !next.equals(old.meta())) {
            StatefulClusters.check(context.resources(), cluster, spec, builder);
            volumes.addTo(builder);
            builder.expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER))
                    .update(old, next.next(), new ElasticClusterSpec(spec));
        }
        return CommandPlan.of(
                builder,
                renewed ? new Key(CoreKinds.OPERATION, operation) : old.key(),
                "name %s, version %d".formatted(next.name(), spec.version()));
    }

    /**
     * A project runs only what its file describes. The new value of a secret that it does not own is no part of that.
     */
    private void requireProjectsVersion(String clusterName, ElasticSpec was, ElasticSpec asked, Resources resources) {
        boolean same = SecretBindings.current(resources, asked.member())
                        .equals(SecretBindings.current(resources, was.member()))
                && asked.listener().instancePort() == was.listener().instancePort()
                && asked.access().equals(was.access());
        if (!same && !operation.equals(CreateElasticCluster.BY_PROJECT)) {
            ProjectSpec.owning(resources, cluster).ifPresent(project -> {
                throw ownedBy(clusterName, project.name());
            });
        }
    }

    /** Returns the refusal of a change that only a project's deploy may make. */
    static ProblemException ownedBy(String resource, String project) {
        return CommandPreconditions.conflict(
                "owned_by_project",
                "'%s' belongs to project '%2$s', which runs only what its file describes. Change the file and deploy it, or run 'covey project rollback %2$s'."
                        .formatted(resource, project));
    }

    /** A version runs its release command once and fails once, so another attempt needs another version. */
    private boolean isRetry(ElasticSpec was, ElasticSpec asked, ElasticState state, CommandContext context) {
        boolean requested = fields.hasNonNull(RolloutOverride.FIELD);
        if (state.failedRelease(was.version()).isPresent()) {
            return requested || !asked.lifecycle().equals(was.lifecycle());
        }
        return requested
                && RolloutStatus.current(context.resources(), cluster, was, state, context.now())
                                .phase()
                        == RolloutPhase.FAILED;
    }

    /** Refuses a roll-out without changes after a roll-back, so that a deploy script does not report success. */
    private static void refuseAfterRollback(ElasticState state, CommandContext context) {
        RollbackNotice.warning(state.refusal(), context.now()).ifPresent(message -> {
            throw CommandPreconditions.conflict(
                    "rolled_back", "There is nothing to roll out. " + message + " To try again, repeat the change.");
        });
    }

    /** Whether an unfinished update gets other limits, so that the caller can follow it again. */
    private static boolean changesPace(ElasticSpec was, ElasticSpec spec) {
        return was.rollout().maxSurge() != spec.rollout().maxSurge()
                || was.rollout().maxUnavailable() != spec.rollout().maxUnavailable();
    }

    /** A roll-out that is asked for also tries again the values of secrets that were rolled back. */
    private InstanceSpec template(CommandContext context, ElasticSpec was) {
        boolean rolls = Stream.of("rollout", RolloutOverride.FIELD)
                .anyMatch(pace -> fields.path(pace).path("mode").asString("").equals("rolling"));
        return rolls ? SecretBindings.current(context.resources(), was.member()) : was.member();
    }

    private static String cloud(ElasticSpec spec) {
        return spec.member().setting().cloud();
    }

    /** Omits the fields, which may hold secret values. */
    @Override
    public String toString() {
        return "ChangeElasticCluster[" + cluster + "]";
    }
}
