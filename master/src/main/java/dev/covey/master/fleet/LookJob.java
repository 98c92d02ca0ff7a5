package dev.covey.master.fleet;

import dev.covey.master.command.Seals;
import dev.covey.master.command.fleet.LinkCluster;
import dev.covey.master.control.operations.Job;
import dev.covey.master.control.operations.JobContext;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.EnumNames;
import java.util.List;
import java.util.Objects;

/** Checks a newly linked cluster and reports its status. */
public final class LookJob implements Job {

    private static final String LOOK = "Look";

    private final RemoteClient client;
    private final Seals seals;

    /** Creates the job. */
    public LookJob(RemoteClient client, Seals seals) {
        this.client = client;
        this.seals = seals;
    }

    @Override
    public String type() {
        return LinkCluster.TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(LOOK);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(LOOK);
        String id = Objects.requireNonNull(context.spec().parameters().get(LinkCluster.CLUSTER));
        Resource<ClusterSpec, ClusterStatus> cluster = context.resources().require(Type.CLUSTER, id);
        Sight sight = client.look(Contact.of(cluster, seals));
        context.log(
                "'%s' is %s: %d masters, %d workers, %d users"
                        .formatted(
                                sight.name(),
                                EnumNames.of(sight.status().state()),
                                sight.counts().masters(),
                                sight.counts().workers(),
                                sight.counts().users()));
        return cluster.id();
    }
}
