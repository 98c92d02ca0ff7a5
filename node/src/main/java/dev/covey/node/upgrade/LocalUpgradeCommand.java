package dev.covey.node.upgrade;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.master.cluster.upgrade.ReleaseRepository;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.json.Json;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey upgrade local} command, which needs no help from the node's running version. */
@Command(name = "local", description = "Changes the version of this machine's node only. Use it to repair a node.")
public final class LocalUpgradeCommand implements Runnable {
    private static final int TIMEOUT_SECONDS = 180;

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            description = "Directory, URL, 'deb URL SUITE COMPONENT', or 'package'.")
    @Nullable
    String source;

    @Option(names = "--back", description = "Return to the previous version, or to an older release given with --from.")
    boolean back;

    @Option(names = "--plan", description = "Run the checks and change nothing.")
    boolean planOnly;

    @Option(names = "--force", description = "Restart the node even if the cluster is not healthy.")
    boolean force;

    private final Clock clock = Clock.system();

    @Override
    public void run() {
        if (source == null && !back) {
            throw new CliException(ExitCode.USAGE, "Give --from SOURCE or --back.");
        }
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        NodeFile node = directory
                .node()
                .orElseThrow(() -> UpgradePrograms.refused(
                        "There is no node in %s. Run this as root, or use --data-dir.".formatted(directory.root())));
        try {
            upgrade(directory, new LocalUpgradeChecks(new KnownMasters(directory, clock), node));
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "Cannot install the package: " + e.getMessage());
        }
    }

    private void upgrade(DataDirectory directory, LocalUpgradeChecks checks) throws IOException {
        requireNoSwitch(directory);
        InstalledVersions versions = InstalledVersions.of(directory.holder());
        versions.obstacle(directory).ifPresent(why -> {
            throw UpgradePrograms.refused("This node cannot be upgraded. " + why);
        });
        SignedReleases releases =
                new SignedReleases(SignedReleases.KEYRING, directory.upgrade().resolve("received"), clock);
        Optional<ReleaseRepository.Release> release =
                Optional.ofNullable(source).map(text -> releases.find(text, Optional.empty()));
        ReleaseVersion current = ReleaseVersion.parse(InstalledVersions.versionOf(versions.running()))
                .orElse(new ReleaseVersion(0, 0, 0));
        ReleaseVersion target =
                release.map(ReleaseRepository.Release::version).orElseGet(() -> previous(versions, current));
        OutputPrinter output = connection.output();
        ObjectNode result = Json.object().put("from", current.toString()).put("to", target.toString());
        if (target.equals(current)) {
            output.done(result, "Nothing to do: the node has Covey %s.".formatted(target));
            return;
        }
        if (!back && target.isBefore(current)) {
            throw UpgradePrograms.refused(
                    "Version %2$s is not newer than %1$s. To downgrade, add --back.".formatted(current, target));
        }
        check(checks, target);
        if (!back) {
            output.note("You can go back with 'covey upgrade local --back' until 'covey upgrade"
                    + " finalize' raises the feature level.");
        }
        if (planOnly) {
            output.done(result, "The node can change from Covey %s to %s.".formatted(current, target));
            return;
        }
        Path home = versions.previous();
        if (release.isPresent()) {
            output.note("Unpacking Covey %s.".formatted(target));
            home = stage(releases, release.get(), versions);
            check(checks, target); // minutes may have passed
            requireNoSwitch(directory);
        }
        output.note("Restarting the node.");
        new VersionSwitch(directory, clock).start(VersionSwitch.LOCAL, versions, home, TIMEOUT_SECONDS);
        awaitSwitch(directory);
        output.done(result, "The node is healthy and runs Covey %s.".formatted(target));
    }

    private static ReleaseVersion previous(InstalledVersions versions, ReleaseVersion current) {
        return ReleaseVersion.parse(InstalledVersions.versionOf(versions.previous()))
                .filter(kept -> kept.isBefore(current))
                .orElseThrow(() -> UpgradePrograms.refused(
                        "There is no version older than %s in %s. Name an older release with --from."
                                .formatted(current, versions.previous())));
    }

    private void check(LocalUpgradeChecks checks, ReleaseVersion target) {
        checks.requireFeatureLevel(target);
        if (!force) {
            checks.requireHealthyCluster(target);
        }
    }

    private static void requireNoSwitch(DataDirectory directory) {
        if (DirectoryLock.holder(directory.upgrade().resolve("lock")).isPresent()) {
            throw UpgradePrograms.refused(
                    "A restart is in progress. Wait until the node is healthy or has rolled back.");
        }
    }

    private static Path stage(SignedReleases releases, ReleaseRepository.Release release, InstalledVersions versions)
            throws IOException {
        ReleaseRepository.Artifact artifact = release.packages().get(PackageBuilder.architecture());
        if (artifact == null) {
            throw new IOException("the release has none for " + PackageBuilder.architecture());
        }
        if (!versions.has(artifact.digest())) {
            versions.unpack(
                    releases.download(artifact),
                    artifact.digest(),
                    release.version().toString());
            releases.downloads().keepOnly(Set.of());
        }
        return versions.folder(artifact.digest());
    }

    private void awaitSwitch(DataDirectory directory) {
        while (SwitchRecord.read(directory).orElseThrow().isRunning(clock.instant())) {
            TaskRunner.pause(Duration.ofMillis(250));
        }
        String failure = SwitchRecord.read(directory).orElseThrow().failure(clock.instant());
        if (!failure.isEmpty()) {
            throw new CliException(ExitCode.FAILED, failure);
        }
    }
}
