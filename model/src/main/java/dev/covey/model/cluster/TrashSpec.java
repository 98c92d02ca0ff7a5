package dev.covey.model.cluster;

import dev.covey.model.Copyable;
import dev.covey.model.Kind;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.ResourceSpec;
import dev.covey.model.cluster.access.ResellerVisible;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One thing that a user has deleted, or that a change has replaced. The entry has the name that the thing had, and was
 * created when the thing was deleted. Deleting the entry empties it.
 *
 * @param subject the key of the resource, such as {@code user/ID}
 * @param sort what users call the resource, such as {@code service}
 * @param actor who has caused it; empty for Covey
 * @param owner id of the reseller who may see it; empty for none
 * @param place where in its project a service was; empty for anything else
 * @param data what workers keep for it
 * @param savedRows the keys of the rows of which the trash has a copy
 * @param leftRows the keys of the rows that stay where they are until it is emptied
 * @param sharers the ids of the instances and services that shared a volume with it
 * @param awaits the keys of the resources that it has left behind; it does not expire while one of them exists
 */
@Copyable
public record TrashSpec(
        String subject,
        String sort,
        TrashCause cause,
        String actor,
        String owner,
        String place,
        List<TrashedData> data,
        List<String> savedRows,
        List<String> leftRows,
        List<String> sharers,
        List<String> awaits)
        implements ResourceSpec, ResellerVisible, TrashSpecBuilder.With {
    /** How long the trash keeps what users have deleted or replaced. */
    public static final Duration KEPT_FOR = Duration.ofDays(7);

    /** Why something is in the trash. */
    public enum TrashCause {
        DELETED,
        /** Another volume was mounted in its place. */
        REPLACED,
        /** A rollback to a snapshot has replaced this data. */
        ROLLBACK,
        /** A new image has replaced these files of a container. */
        NEW_IMAGE,
        /** A restore from a backup has replaced this data. */
        BACKUP_RESTORE,

        /** The copy that a migration has left on its source. */
        MIGRATION,
        /** It has the writes that a replica lacked. */
        FAILOVER,
        /** A restored cluster continues from a newer copy. */
        CLUSTER_RESTORE;

        /** Returns whether a user has asked for it. Covey never empties anything else by itself. */
        public boolean isRequested() {
            return this != FAILOVER && this != CLUSTER_RESTORE;
        }
    }

    /** How a worker keeps data. */
    public enum DataForm {
        /** A whole volume, with its snapshots and its replica. */
        VOLUME,
        /** A snapshot of a volume that is still in use. */
        SNAPSHOT,
        /** The files of a single container outside its volumes. */
        ROOT
    }

    /**
     * Data on a worker.
     *
     * @param id of the volume, or of the root
     * @param node id of the worker that has a root; empty for the other forms, which go where their volume goes
     * @param original id of the volume that has had this volume's disk until a restore from a backup
     */
    @OmitsAbsentFields
    public record TrashedData(DataForm form, String id, String node, Optional<String> original) {
        /** Creates data that no restore from a backup has replaced. */
        public TrashedData(DataForm form, String id, String node) {
            this(form, id, node, Optional.empty());
        }
    }

    public TrashSpec {
        data = List.copyOf(data);
        savedRows = List.copyOf(savedRows);
        leftRows = List.copyOf(leftRows);
        sharers = List.copyOf(sharers);
        awaits = List.copyOf(awaits);
    }

    /** Returns whether its subject is of a kind. */
    public boolean isOf(Kind kind) {
        return subject.startsWith(kind.word() + "/");
    }

    /** Returns the id of its subject. */
    public String subjectId() {
        return subject.substring(subject.indexOf('/') + 1);
    }

    /** Returns its data of one form. */
    public Stream<TrashedData> dataIn(DataForm form) {
        return data.stream().filter(each -> each.form() == form);
    }

    @Override
    public boolean isVisibleTo(String reseller) {
        return owner.equals(reseller);
    }
}
