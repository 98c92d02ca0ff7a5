package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.EnumNames;
import java.util.List;

/** Checks a newly linked cluster and reports its status. */
public final class LinkCheckJob implements OperationJob {

    private static final String CHECK_STAGE = "Check the connection";

    private final RemoteClient client;
    private final StoreSealer seals;

    /** Creates the job. */
    public LinkCheckJob(RemoteClient client, StoreSealer seals) {
        this.client = client;
        this.seals = seals;
    }

    @Override
    public String type() {
        return LinkCluster.TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(CHECK_STAGE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(CHECK_STAGE);
        String id = context.parameters(LinkCluster.Parameters.class).cluster();
        Resource<ClusterSpec, ClusterStatus> cluster = context.resources().require(CoreKinds.CLUSTER, id);
        LinkedClusterSnapshot snapshot = client.fetchStatus(RemoteClusterAccess.of(cluster, seals));
        context.log("'%s' is %s: %s, %s, %s"
                .formatted(
                        snapshot.name(),
                        EnumNames.of(snapshot.status().state()),
                        PluralForms.count(snapshot.counts().masters(), "master"),
                        PluralForms.count(snapshot.counts().workers(), "worker"),
                        PluralForms.count(snapshot.counts().users(), "user")));
        return cluster.id();
    }
}
