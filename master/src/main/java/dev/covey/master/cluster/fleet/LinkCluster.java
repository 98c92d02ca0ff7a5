package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.LinkedClusterSpec;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.RemoteCluster;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Links an existing cluster and starts the operation that checks it. An archived cluster is linked again.
 *
 * @param operation the id that the operation will have
 * @param cluster the id that the other cluster reports
 * @param name the other cluster's name in this console
 * @param adminPassword the other cluster's initial admin password, to be shown once
 */
public record LinkCluster(
        String operation,
        String cluster,
        String name,
        RemoteClusterAccess access,
        Optional<String> adminPassword,
        StoreSealer seals)
        implements Command {

    /** The type of the operation. */
    public static final String TYPE = "cluster-link";

    /** The linked cluster's id. */
    @StoredAt("parameters/cluster-link")
    record Parameters(String cluster) {}

    private static final int MOST = 100;

    public LinkCluster {
        FieldChecks.id("cluster", cluster);
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public String action() {
        return "cluster.link";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        List<Resource<ClusterSpec, ClusterStatus>> all = context.resources().list(CoreKinds.CLUSTER);
        if (all.size() > MOST) {
            throw new ProblemException(new Problem.LimitReached(
                    "too_many_clusters", "The limit of " + MOST + " linked clusters is reached. Forget some first."));
        }
        Optional<Resource<ClusterSpec, ClusterStatus>> old =
                all.stream().filter(each -> each.id().equals(cluster)).findFirst();
        old.ifPresent(LinkCluster::checkArchived);
        TransactionBuilder builder = new StartOperation(operation, TYPE, name, new Parameters(cluster))
                .plan(context)
                .builder();
        String row = new Key(CoreKinds.CLUSTER, cluster).specRow();
        RemoteCluster remote = new RemoteCluster(
                access.addresses(),
                access.caDigest(),
                Optional.of(seals.seal(row, access.token())),
                Optional.empty(),
                adminPassword.map(password -> seals.seal(row, password)),
                access.discovered());
        ClusterSpec spec = new LinkedClusterSpec(remote);
        old.ifPresentOrElse(
                was -> builder.update(was, was.meta().named(name).next(), spec),
                () -> builder.create(ResourceMeta.first(cluster, name, context.now()), spec));
        return CommandPlan.of(
                builder, new Key(CoreKinds.OPERATION, operation), "name %s, at %s".formatted(name, access.addresses()));
    }

    private static void checkArchived(Resource<ClusterSpec, ClusterStatus> old) {
        if (old.spec() instanceof OwnClusterSpec) {
            throw CommandPreconditions.conflict(
                    "own_cluster", "That address belongs to this cluster. Give the address of another one.");
        }
        if (old.spec().remote().filter(RemoteCluster::archived).isEmpty()) {
            throw CommandPreconditions.conflict(
                    "already_linked",
                    "That cluster is already linked as '%s'. To change its token, unlink it here first; it keeps running."
                            .formatted(old.name()));
        }
    }

    /** Omits the token and the password. */
    @Override
    public String toString() {
        return "LinkCluster[" + name + "]";
    }
}
