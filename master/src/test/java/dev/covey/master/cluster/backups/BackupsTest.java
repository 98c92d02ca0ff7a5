package dev.covey.master.cluster.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.cluster.certificates.StartRotation;
import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.operations.OperationScheduler;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.OperationStatus.State;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupsTest {

    private static final String CLUSTER = "c0ffee00-0000-4000-8000-000000000001";
    private static final String PASSPHRASE = "an iron, often";
    private static final IdGenerator IDS = IdGenerator.secure();
    private static final Duration DAY = Duration.ofDays(1);

    @TempDir
    Path disk;

    private Path place = Path.of("");
    private Optional<Path> second = Optional.empty();
    private JobRegistry jobs = new JobRegistry(List.of());
    private EngineFixture bench = new EngineFixture();
    private final FakeData data = new FakeData();

    private static final class FakeData implements DataBackup {
        final List<String> savedTo = new ArrayList<>();
        boolean lacksRestic;

        @Override
        public void prepare(JobContext job, BackupSchedule.BackupPlace place) {
            if (lacksRestic) {
                throw new ProblemException(new Problem.Failed("backup_failed", "It lacks restic."));
            }
        }

        @Override
        public Optional<String> save(JobContext job, BackupSchedule.BackupPlace place) {
            savedTo.add(place.to());
            return Optional.of("2 projects");
        }
    }

    @BeforeEach
    void begin() {
        place = disk.resolve("backups");
        MasterKeys keys = MasterKeys.generate(CLUSTER, bench.clock.instant(), IDS::secret);
        jobs = new JobRegistry(List.of(new BackupJob(
                new BackupJob.Dependencies(
                        () -> contents(keys),
                        disk,
                        new BackupTargetResolver(bench.clock),
                        new OpenSeals(),
                        IDS::secret),
                List.of(data))));
        bench = new EngineFixture(new OperationScheduler(new ScheduledBackups()), new OperationsController(jobs));
        bench.seed.cluster(CLUSTER).node("m1", NodeRole.MASTER).user("anna", 1);
        bench.settle();
    }

    private BackupArchive contents(MasterKeys keys) {
        return new BackupArchive(
                new BackupArchive.Origin(CLUSTER, "m1", bench.clock.instant(), "0.1.0"),
                TrustBundle.of(keys.authority().certificate()),
                keys,
                bench.store.view().keys(),
                DiskRows.NONE);
    }

    /** Seals as the seed does. */
    private static final class OpenSeals implements StoreSealer {
        @Override
        public SealedSecret seal(String row, String secret) {
            return ResourceSeeder.sealed(secret);
        }

        @Override
        public String open(String row, SealedSecret sealed) {
            return ResourceSeeder.open(sealed);
        }
    }

    private void schedule(int everyHours, int keep) {
        BackupSchedule schedule = new BackupSchedule(
                bench.clock.instant(),
                place.toString(),
                everyHours,
                keep,
                ResourceSeeder.sealed(PASSPHRASE),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                second.map(to -> new BackupSchedule.BackupPlace(to.toString(), Optional.empty(), Optional.empty())));
        bench.seed.change(CoreKinds.OWN_CLUSTER, CLUSTER, spec -> spec.with(schedule));
        bench.settle();
    }

    /** Carries out what the controllers have begun last. */
    private void perform() {
        EngineFixture.Started begun = bench.started.getLast();
        jobs.effector(Runnable::run, bench.store)
                .start(begun.effect(), begun.scope())
                .whenComplete((result, failure) -> {
                    if (failure == null) {
                        begun.end().complete(result);
                    } else {
                        begun.end().completeExceptionally(failure);
                    }
                });
        bench.settle();
    }

    private BackupHistory record() {
        return BackupHistory.of(bench.resources());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(place)) {
            return files.sorted().toList();
        }
    }

    @Test
    void theFirstBackupRunsAtOnceAndContainsStateAndKeys() throws IOException {
        schedule(24, 7);
        perform();
        assertThat(record().lastGood()).isPresent();
        assertThat(record().next()).hasValue(record().lastGood().orElseThrow().plus(DAY));
        Path file = files().getFirst();
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        BackupArchive archive = BackupArchive.read(file, PASSPHRASE);
        Resources saved = new Resources(new KeySpaceView(archive.state()));
        assertThat(saved.list(VpnKinds.USER)).extracting(user -> user.name()).containsExactly("anna");
        assertThat(archive.keys().authority().clusterId()).isEqualTo(CLUSTER);
        assertThat(archive.toString()).doesNotContain("PRIVATE");
        assertThatThrownBy(() -> BackupArchive.read(file, "another iron")).isInstanceOf(ProblemException.class);
        assertThat(disk.resolve("backup.new")).doesNotExist();
    }

    @Test
    void aBackupRunsEachPeriodAndTheOldestAreDeleted() throws IOException {
        schedule(24, 2);
        for (int day = 0; day < 4; day++) {
            assertThat(bench.started).hasSize(day + 1);
            perform();
            bench.clock.advance(DAY);
            bench.settle();
        }
        assertThat(files()).hasSize(2);
        Files.writeString(place.resolve("notes.txt"), "not ours");
        perform();
        assertThat(files()).hasSize(3).contains(place.resolve("notes.txt"));
    }

    @Test
    void hourlyBackupsLeaveOneOfEachDay() throws IOException {
        schedule(1, 3);
        for (int hour = 0; hour < 100; hour++) {
            perform();
            bench.clock.advance(Duration.ofHours(1));
            bench.settle();
        }

        assertThat(files()).hasSizeLessThanOrEqualTo(5);
        assertThat(files().stream()
                        .map(file -> file.toString().replaceAll(".*-(\\d{8})T.*", "$1"))
                        .distinct())
                .hasSize(3);
    }

    @Test
    void theRecordsAreSavedAlthoughTheDataIsNot() throws IOException {
        data.lacksRestic = true;
        schedule(24, 7);
        perform();

        assertThat(files()).hasSize(1);
        assertThat(record().failure()).hasValue("It lacks restic.");
    }

    /** Berlin skips from 02:00 to 03:00 on 30 March 2031. */
    @ParameterizedTest
    @CsvSource({
        "24, 2031-01-01T00:00:00Z, 2031-01-01T01:30:00Z",
        "24, 2031-01-01T01:30:00Z, 2031-01-02T01:30:00Z",
        "6, 2031-01-01T00:00:00Z, 2031-01-01T01:30:00Z",
        "6, 2031-01-01T09:00:00Z, 2031-01-01T13:30:00Z",
        "168, 2031-01-01T01:30:01Z, 2031-01-08T01:30:00Z",
        "24, 2031-03-29T01:30:01Z, 2031-03-30T01:30:00Z",
        "24, 2031-03-30T01:30:01Z, 2031-03-31T00:30:00Z"
    })
    void backupsKeepToTheirTimeOfDay(int everyHours, Instant last, Instant next) {
        var schedule = new BackupSchedule(
                last,
                "/b",
                everyHours,
                7,
                ResourceSeeder.sealed(PASSPHRASE),
                Optional.empty(),
                Optional.empty(),
                Optional.of("02:30"),
                Optional.empty(),
                Optional.empty());

        assertThat(schedule.after(last, ZoneId.of("Europe/Berlin"))).isEqualTo(next);
    }

    @Test
    void aBackupFromATimeWhenTheClockWasWrongDisplacesNoRealOne() throws IOException {
        Files.writeString(Files.createDirectories(place).resolve("covey-c0ffee00-20990101T030000Z.backup"), "");
        schedule(24, 1);
        perform();

        assertThat(files()).hasSize(2);
    }

    @Test
    void aRotationOfTheAuthorityIsFollowedByABackup() {
        schedule(24, 7);
        perform();
        bench.clock.advance(Duration.ofHours(1));
        Optional<Instant> now = Optional.of(bench.clock.instant());
        var stage = new OperationStatus.Stage("last", OperationStatus.State.SUCCEEDED, "", now, now);
        bench.seed
                .create("rotation", OperationSpec.of(StartRotation.AUTHORITY, "", "anna", Map.of()))
                .status(
                        CoreKinds.OPERATION,
                        "rotation",
                        new OperationStatus(OperationStatus.State.SUCCEEDED, 1, List.of(stage), List.of(), ""));
        bench.clock.advance(Duration.ofSeconds(1));
        bench.settle();

        assertThat(bench.started).hasSize(2);
        perform();
        assertThat(bench.started).hasSize(2);
    }

    @Test
    void aFailedBackupLeavesNoFileRecordsTheReasonAndIsRetriedWithinAnHour() throws IOException {
        Files.writeString(place, "a file where the directory should be");
        schedule(24, 7);
        perform();
        assertThat(record().failure().orElseThrow()).contains(place + " is not a directory");
        assertThat(disk.resolve("backup.new")).doesNotExist();
        Files.delete(place);
        bench.clock.advance(Duration.ofHours(1));
        bench.settle();
        perform();
        assertThat(record().failure()).isEmpty();
        assertThat(files()).hasSize(1);
    }

    @Test
    void aSecondDestinationGetsEverythingAlsoWhileTheFirstFails() throws IOException {
        Path other = disk.resolve("other");
        second = Optional.of(other);
        Files.writeString(place, "a file where the directory should be");
        schedule(24, 7);
        perform();
        assertThat(record().failure().orElseThrow())
                .contains("Cannot save the cluster to " + place, "The backup in %s is complete.".formatted(other));
        assertThat(data.savedTo).containsExactly(other.toString());

        Files.delete(place);
        bench.clock.advance(Duration.ofHours(1));
        bench.settle();
        perform();
        assertThat(record().failure()).isEmpty();
        assertThat(files().getFirst())
                .hasSameBinaryContentAs(other.resolve(files().getFirst().getFileName()));
        assertThat(data.savedTo).endsWith(place.toString(), other.toString());
    }

    @Test
    void aBackupIsOverdueAfterTwoPeriodsWithoutSuccess() {
        schedule(24, 7);
        assertThat(record().overdue(bench.clock.instant().plus(DAY.multipliedBy(2))))
                .isEmpty();
        assertThat(record().overdue(bench.clock.instant().plus(Duration.ofHours(49))))
                .isPresent();
    }

    @Test
    void anOnDemandScheduleStartsNoBackup() {
        schedule(0, 7);
        bench.clock.advance(DAY.multipliedBy(30));
        bench.settle();
        assertThat(bench.started).isEmpty();
        assertThat(record().next()).isEmpty();
        assertThat(record().overdue(bench.clock.instant())).isEmpty();
    }

    @Test
    void aBackupToAnotherTargetPrunesNothingAndDoesNotCountAsScheduled() throws IOException {
        schedule(0, 1);
        Path elsewhere = disk.resolve("usb");
        for (int i = 0; i < 2; i++) {
            Map<String, String> to = Map.of("to", elsewhere.toString());
            bench.seed.create("o" + i, OperationSpec.of(BackupSchedule.OPERATION, "", "anna", to));
            bench.settle();
            perform();
            bench.clock.advance(DAY);
            assertThat(bench.resources()
                            .require(CoreKinds.OPERATION, "o" + i)
                            .status()
                            .orElseThrow()
                            .state())
                    .isEqualTo(State.SUCCEEDED);
        }
        try (Stream<Path> files = Files.list(elsewhere)) {
            assertThat(files).hasSize(2);
        }
        assertThat(record().lastGood()).isEmpty();
    }

    @Test
    void aBackupWithoutATargetIsRefused() {
        bench.seed.create("o", OperationSpec.of(BackupSchedule.OPERATION, "", "anna", Map.of()));
        bench.settle();
        EngineFixture.Started begun = bench.started.getLast();
        assertThatThrownBy(() -> jobs.effector(Runnable::run, bench.store)
                        .start(begun.effect(), begun.scope())
                        .toCompletableFuture()
                        .join())
                .isInstanceOf(CompletionException.class)
                .hasMessageContaining("covey backup schedule");
    }
}
