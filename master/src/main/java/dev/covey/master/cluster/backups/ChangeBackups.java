package dev.covey.master.cluster.backups;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Destination;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.BackupSchedule.BackupPlace;
import dev.covey.model.cluster.BackupSchedule.BucketAccess;
import dev.covey.model.cluster.BackupSchedule.DataSelection;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.pki.password.PasswordPolicy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Updates the backup destination and schedule; absent fields are unchanged.
 *
 * @param cluster id
 * @param mounts says where the disk of a new destination is mounted, if it has one of its own
 */
public record ChangeBackups(
        String cluster, Settings settings, Function<String, Optional<String>> mounts, StoreSealer seals)
        implements Command {

    private static final int HOURLY = 1;
    private static final int DAILY = 24;
    private static final int WEEK = 7;

    /** The requested settings. {@code toString} omits the secrets. */
    public record Settings(
            DestinationRequest first,
            Optional<DestinationRequest> second,
            Optional<Integer> everyHours,
            Optional<Integer> keep,
            Optional<String> passphrase,
            Optional<String> at,
            Optional<Boolean> savesData,
            Optional<List<String>> excluded) {
        @Override
        public String toString() {
            return "Settings[" + first + "]";
        }
    }

    /**
     * A destination of backups. Absent fields keep their value.
     *
     * @param to A directory on the active master, or s3://BUCKET/PREFIX; empty removes the second destination.
     * @param endpoint For a bucket: the URL of its service. Default: Amazon S3.
     * @param region For a bucket: its region.
     * @param accessKey For a bucket: the id of the access key.
     * @param secretKey For a bucket: the secret key.
     */
    public record DestinationRequest(
            Optional<String> to,
            @Destination Optional<String> endpoint,
            Optional<String> region,
            Optional<String> accessKey,
            Optional<String> secretKey) {
        @Override
        public String toString() {
            return to.orElse("");
        }
    }

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "backups";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OwnClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.OWN_CLUSTER, cluster);

        BackupSchedule schedule = schedule(old.spec().backups(), old.key().specRow(), context);
        OwnClusterSpec spec = old.spec().with(schedule);
        return CommandPlan.of(
                context.newTransaction().update(old, spec),
                old.key(),
                "to %s every %d h".formatted(schedule.to(), schedule.everyHours()));
    }

    private BackupSchedule schedule(Optional<BackupSchedule> was, String row, CommandContext context) {
        boolean canSaveData = FeatureLevel.isKnownToReach(context.resources().view(), 3);
        Optional<String> at =
                settings.at().or(() -> was.flatMap(BackupSchedule::at)).filter(time -> !time.isEmpty());
        BackupPlace first = place(settings.first(), was.map(old -> old.places().getFirst()), row);
        Optional<BackupPlace> second = was.flatMap(BackupSchedule::second);
        SealedSecret passphrase = settings.passphrase()
                .map(text -> sealed(row, text))
                .or(() -> was.map(BackupSchedule::passphrase))
                .orElseThrow(() -> no("passphrase"));
        return new BackupSchedule(
                was.map(BackupSchedule::since).orElse(context.now()),
                first.to(),
                settings.everyHours()
                        .or(() -> was.filter(old -> !becomesDaily(old)).map(BackupSchedule::everyHours))
                        .orElse(canSaveData && at.isEmpty() ? HOURLY : DAILY),
                settings.keep().or(() -> was.map(BackupSchedule::keep)).orElse(WEEK),
                passphrase,
                first.access(),
                first.mountPoint(),
                at,
                selection(was.flatMap(BackupSchedule::data), canSaveData),
                settings.second()
                        .map(asked -> asked.to().equals(Optional.of(""))
                                ? Optional.<BackupPlace>empty()
                                : Optional.of(place(asked, second, row)))
                        .orElse(second));
    }

    /** The default interval is a day once there is a time of day. */
    private boolean becomesDaily(BackupSchedule old) {
        return old.everyHours() == HOURLY
                && old.at().isEmpty()
                && !settings.at().orElse("").isEmpty();
    }

    private BackupPlace place(DestinationRequest asked, Optional<BackupPlace> was, String row) {
        String to = asked.to().or(() -> was.map(BackupPlace::to)).orElseThrow(() -> no("to"));
        return new BackupPlace(
                to,
                to.startsWith(BackupSchedule.BUCKET)
                        ? Optional.of(access(asked, was.flatMap(BackupPlace::access), row))
                        : Optional.empty(),
                asked.to().isPresent() ? mounts.apply(to) : was.flatMap(BackupPlace::mountPoint));
    }

    /** Before an upgrade is finalized, a request for data is stored as it is, and thereby refused. */
    private Optional<DataSelection> selection(Optional<DataSelection> was, boolean canSaveData) {
        DataSelection old = was.orElse(DataSelection.ALL);
        return Optional.of(new DataSelection(
                        settings.savesData().orElse(old.enabled()),
                        settings.excluded().orElse(old.excluded())))
                .filter(_ -> canSaveData || settings.savesData().orElse(false));
    }

    private SealedSecret sealed(String row, String passphrase) {
        PasswordPolicy.check(passphrase);
        return seals.seal(row + BackupSchedule.PASSPHRASE, passphrase);
    }

    private BucketAccess access(DestinationRequest bucket, Optional<BucketAccess> was, String row) {
        String region = bucket.region().or(() -> was.map(BucketAccess::region)).orElse(BackupSchedule.DEFAULT_REGION);
        return new BucketAccess(
                bucket.endpoint().or(() -> was.map(BucketAccess::endpoint)).orElse(BackupSchedule.endpoint(region)),
                region,
                bucket.accessKey().or(() -> was.map(BucketAccess::accessKey)).orElseThrow(() -> no("accessKey")),
                bucket.secretKey()
                        .map(text -> seals.seal(row + BackupSchedule.SECRET_KEY, text))
                        .or(() -> was.map(BucketAccess::secretKey))
                        .orElseThrow(() -> no("secretKey")));
    }

    private static ProblemException no(String field) {
        return new ProblemException(new Problem.Invalid(field, "is required."));
    }
}
