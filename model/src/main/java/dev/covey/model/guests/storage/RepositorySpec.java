package dev.covey.model.guests.storage;

import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.BackupSchedule;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A place for backups of instances.
 *
 * @param to a directory or {@code s3://BUCKET/PREFIX}
 * @param node id of the only worker that uses it, or {@link #ACTIVE_MASTER}; empty if every worker can
 * @param instanceIds by the names in the schedule, so that it follows a renamed instance
 * @param since when the schedule was last changed
 */
public record RepositorySpec(
        String to,
        String node,
        SealedSecret passphrase,
        Optional<BackupSchedule.BucketAccess> bucket,
        RepositorySchedule schedule,
        Map<String, String> instanceIds,
        Instant since)
        implements ResourceSpec {

    /** The parameter of operations that names their repository. */
    public static final String PARAMETER = "repository";

    /** Stands for the node of a repository that lies beside the cluster's own backups. No worker can open that one. */
    public static final String ACTIVE_MASTER = "active-master";

    public RepositorySpec {
        instanceIds = Map.copyOf(instanceIds);
    }

    /** Returns whether the cluster's own backup schedule has made it. */
    public boolean isOfCluster() {
        return node.equals(ACTIVE_MASTER);
    }

    /** Returns a copy at another place, or with other keys for its bucket. */
    public RepositorySpec at(String place, Optional<BackupSchedule.BucketAccess> access) {
        return new RepositorySpec(place, node, passphrase, access, schedule, instanceIds, since);
    }

    /** Returns a copy with another schedule. */
    public RepositorySpec scheduled(RepositorySchedule other, Map<String, String> ids, Instant now) {
        return new RepositorySpec(to, node, passphrase, bucket, other, ids, now);
    }
}
