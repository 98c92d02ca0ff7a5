package dev.covey.node.command;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.packages.PackageInstaller;
import dev.covey.agent.platform.packages.SystemPackages;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.cluster.backups.BucketOptions;
import dev.covey.cli.command.cluster.backups.PassphraseOption;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.master.cluster.backups.BackupArchive;
import dev.covey.master.cluster.backups.S3Credentials;
import dev.covey.master.cluster.firewall.StoredFirewall;
import dev.covey.master.guests.backups.DataRestorePlan;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.recovery.BackupRestorer;
import dev.covey.node.recovery.CopiedDirectory;
import dev.covey.node.recovery.FetchedBackup;
import dev.covey.node.recovery.RestoringMachine;
import dev.covey.pki.seal.SecretSealer;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey backup restore} command. */
@Command(
        name = "restore",
        description = {
            "Restores a cluster with its data on an empty machine.",
            "This machine replaces the master that wrote the backup. The old masters are excluded" + " permanently."
        })
final class RestoreCommand implements Runnable {

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Mixin
    NodeOptions options = new NodeOptions();

    @Mixin
    PassphraseOption passphrase = new PassphraseOption();

    @Mixin
    BucketOptions bucket = new BucketOptions();

    @Parameters(
            paramLabel = "PLACE",
            arity = "0..1",
            description = "Backup file, or a directory or s3://BUCKET/PREFIX to take the newest backup" + " from.")
    String from = "";

    @Option(
            names = "--from-dir",
            paramLabel = "DIR",
            description = "Restore from a copy of a stopped single master's data directory instead.")
    @Nullable
    Path copy;

    @Option(names = "--service", description = "Run as a background service.")
    boolean service;

    @Option(names = "--force", description = "Restore even if the cluster still runs on its old masters.")
    boolean force;

    @Option(names = "--plan", description = "Only show which data comes from the backup.")
    boolean planOnly;

    @Option(
            names = "--wait-for",
            paramLabel = "NODE",
            description = "Wait for this worker and its data, even if it does not answer now.")
    List<String> awaited = new ArrayList<>();

    @Option(
            names = "--lost",
            paramLabel = "NODE",
            description = "Take this worker's data from the backup, even if its address answers.")
    List<String> lost = new ArrayList<>();

    @Option(
            names = "--lost-pool",
            paramLabel = "POOL",
            description = "Take the volumes of this shared pool from the backup, into the default pool.")
    List<String> lostPools = new ArrayList<>();

    @Option(names = "--no-packages", description = "Do not install the distribution's packages that the guests need.")
    boolean noPackages;

    private final Clock clock = Clock.system();

    /** What a restore does for the data: it installs programs, and adds rows to the cluster's first state. */
    private record DataSteps(List<ProgramSet> programs, BackupRestorer.FirstRows rows) {
        static final DataSteps NONE = new DataSteps(List.of(), BackupRestorer.FirstRows.NONE);
    }

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        NodeRunner.requireNoNode(directory);
        if (!directory.isRetired()) {
            directory.checkEmpty();
        }
        restore(directory).ifPresent(node -> start(directory, node));
    }

    private void start(DataDirectory directory, NodeFile node) {
        if (service) {
            connection.output().note(NodeRunner.serve(directory, false));
            ready(directory, node);
        } else {
            NodeRunner.run(directory, () -> ready(directory, node));
        }
    }

    /** Shows what becomes of the data, and returns the steps that carry that out. */
    private DataSteps planData(BackupArchive archive, String destination) {
        var machine = new RestoringMachine(access(), awaited, lost, clock);
        var plan = new DataRestorePlan(
                new Resources(new KeySpaceView(archive.state())),
                archive.origin().node(),
                destination,
                lostPools,
                machine);
        OutputPrinter output = connection.output();
        plan.describe().forEach(line -> output.note(CellFormatter.text(line)));
        List<ProgramSet> programs = noPackages ? List.of() : plan.programs();
        var missing = SystemPackages.missing(HostPrograms.system(), programs);
        if (!missing.isEmpty()) {
            output.note("This machine lacks %s, which Covey installs first.".formatted(SystemPackages.names(missing)));
        }
        output.note(
                plan.hasData()
                        ? "'covey operations' will show the progress. What does not fit waits for more servers."
                        : "The backup has only the cluster's records.");

        var sealer = new SecretSealer(archive.keys().sealKeys(), IdGenerator.secure()::secret);
        return new DataSteps(
                missing.isEmpty() ? List.of() : programs,
                (restored, builder, now) -> plan.write(restored, builder, now, row -> machine.bucket(sealer, row)));
    }

    /** The records and the VPN work without them, so a failure is only reported. */
    private void install(List<ProgramSet> programs) {
        OutputPrinter output = connection.output();
        try {
            new PackageInstaller(HostPrograms.system(), output::note).install(programs);
        } catch (IOException e) {
            output.note(e.getMessage() + " The guests wait for them; 'covey node prepare' tries again.");
        }
    }

    /** Returns nothing if only the plan was asked for. */
    private Optional<NodeFile> restoreArchive(DataDirectory directory, BackupArchive archive, DataSteps data) {
        if (planOnly) {
            return Optional.empty();
        }
        OutputPrinter output = connection.output();
        BackupRestorer restorer = new BackupRestorer(directory, clock, IdGenerator.secure());
        NodePlan plan = options.plan(BackupRestorer.formerAddress(archive));
        NodePlan.check(plan.faults(directory.root(), Set.of(NodeRole.MASTER), clock.instant()));
        if (!force && !directory.isRetired()) {
            restorer.runningMaster(archive).ifPresent(master -> {
                throw new CliException(
                        ExitCode.CONFLICT,
                        "The cluster still runs on master '%s'. A restored copy could take its workers and delete its backups. Stop the old masters first, or add --force."
                                .formatted(master));
            });
        }
        if (!data.programs().isEmpty()) {
            install(data.programs());
        }
        NodeFile node = restorer.restore(archive, plan, data.rows());
        output.note("Cluster '%s' restored to its state at %s. This machine is its node '%s', at %s."
                .formatted(
                        node.clusterName(),
                        archive.origin().savedAt().truncatedTo(ChronoUnit.SECONDS),
                        node.name(),
                        node.publicAddress()));
        output.note("If a worker does not reconnect, run this on it: covey reconnect "
                + node.links().getFirst().address());
        output.note("If the cluster was deleted, join its workers again with 'covey join' instead.");
        if (StoredFirewall.read(new KeySpaceView(archive.state())).isEnabled()) {
            output.note("The backup's firewall rules apply to this machine at once. Keep this session"
                    + " open and try a new login. If it fails, run 'covey firewall stop'.");
        }
        return Optional.of(node);
    }

    private void ready(DataDirectory directory, NodeFile node) {
        options.syncToCluster(NodeRunner.client(directory), node);
        NodeRunner.ready(connection.output(), directory);
    }

    /** A method of its own, so that the backup is not in memory beside the running node's copy of the data. */
    private Optional<NodeFile> restore(DataDirectory directory) {
        OutputPrinter output = connection.output();
        if (from.isEmpty() == (copy == null)) {
            throw new CliException(ExitCode.USAGE, "Give either a PLACE or --from-dir.");
        }
        if (copy != null) {
            output.note("Reading " + copy);
            return restoreArchive(directory, new CopiedDirectory(new DataDirectory(copy)).read(), DataSteps.NONE);
        }
        String secret = passphrase.need();
        try (FetchedBackup fetched = FetchedBackup.of(from, access(), directory.root(), clock)) {
            output.note("Reading " + fetched.name());
            BackupArchive archive = BackupArchive.read(fetched.file(), secret);
            // The directory of a deleted cluster still has its images and disks.
            return restoreArchive(
                    directory,
                    archive,
                    directory.isRetired() ? DataSteps.NONE : planData(archive, fetched.destination()));
        }
    }

    private Optional<S3Credentials> access() {
        if (!from.startsWith(BackupSchedule.BUCKET)) {
            return Optional.empty();
        }
        String region = bucket.region().orElse(BackupSchedule.DEFAULT_REGION);
        return Optional.of(new S3Credentials(
                URI.create(bucket.endpoint().orElse(BackupSchedule.endpoint(region))),
                region,
                bucket.accessKey().orElseThrow(() -> missing("AWS_ACCESS_KEY_ID")),
                bucket.secretKey().orElseThrow(() -> missing("AWS_SECRET_ACCESS_KEY"))));
    }

    private static CliException missing(String variable) {
        return new CliException(ExitCode.USAGE, "The bucket requires an access key. Set " + variable + ".");
    }
}
