package dev.covey.agent.guests.archives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.RepositoryAccess;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention, locks and faults of restic, in a real repository. */
@Timeout(300)
@Tag("integration")
final class ResticRepositoryTest {

    private static final HostPrograms PROGRAMS = new HostPrograms("/usr/local/bin:/usr/bin:/bin");

    @Test
    void eachRuleKeepsItsBackupsAndOtherInstancesKeepAll(@TempDir Path directory) throws IOException {
        Assumptions.assumeTrue(PROGRAMS.find("restic").isPresent(), "needs restic");
        RepositoryAccess access = accessIn(directory);
        try (TaskRunner tasks = new TaskRunner("test")) {
            var repository = repository(access, directory, tasks, InstantSource.system());
            repository.open();
            // Each rule counts the newest backup, and so keeps one more. 17 March is a Wednesday.
            save(access, "db", "last", "2021-03-17 12:30:00");
            save(access, "db", "same-hour", "2021-03-17 12:10:00");
            save(access, "db", "hourly", "2021-03-17 11:00:00");
            save(access, "db", "daily", "2021-03-16 12:00:00");
            save(access, "db", "weekly", "2021-03-10 12:00:00");
            save(access, "db", "monthly", "2021-02-10 12:00:00");
            save(access, "db", "expired", "2021-01-10 12:00:00");
            save(access, "deleted", "other", "2020-01-10 12:00:00");

            repository.retain(RepositoryRequest.Retention.newBuilder()
                    .addInstances("db")
                    .setLast(1)
                    .setHourly(2)
                    .setDaily(2)
                    .setWeekly(2)
                    .setMonthly(2)
                    .build());

            assertThat(repository.list())
                    .extracting(StoredBackup::getId)
                    .containsExactly("last", "hourly", "daily", "weekly", "monthly", "other");
        }
    }

    @Test
    @Tag("long")
    void aPartStaysAsLongAsABackupNeedsIt(@TempDir Path directory) throws IOException {
        Assumptions.assumeTrue(PROGRAMS.find("restic").isPresent(), "needs restic");
        RepositoryAccess access = accessIn(directory);
        String shop = BackupOwners.ofProject("shop");
        String parts = BackupOwners.ofParts(shop).orElseThrow();
        try (TaskRunner tasks = new TaskRunner("test")) {
            var repository = repository(access, directory, tasks, InstantSource.system());
            repository.open();
            for (String part : List.of("old-0", "new-0", "images")) {
                save(access, parts, part, "2021-03-17 10:00:00");
            }
            save(access, shop, "old,needs=images", "2021-03-17 11:00:00");
            save(access, shop, "new,needs=images", "2021-03-17 12:00:00");

            repository.retain(RepositoryRequest.Retention.newBuilder()
                    .addInstances(shop)
                    .setLast(1)
                    .build());
            assertThat(repository.list())
                    .extracting(StoredBackup::getId)
                    .containsExactlyInAnyOrder("new", "new-0", "images");

            repository.delete("new");
            assertThat(repository.list()).isEmpty();
        }
    }

    /** Changing the passphrase takes the exclusive lock, and then waits for input. */
    @Test
    void theLockOfAnotherMachineIsRemovedOnlyOnceItIsNoLongerRenewed(@TempDir Path directory) throws Exception {
        Assumptions.assumeTrue(HostPrograms.isRoot() && PROGRAMS.find("restic").isPresent(), "needs root and restic");
        RepositoryAccess access = accessIn(directory);
        try (TaskRunner tasks = new TaskRunner("test")) {
            var now = repository(access, directory, tasks, InstantSource.system());
            now.open();
            var lost = new ProcessBuilder(
                    "unshare", "--uts", "sh", "-c", "hostname lost && exec restic --no-cache key passwd");
            lost.environment().put("RESTIC_REPOSITORY", access.getLocation());
            lost.environment().put("RESTIC_PASSWORD", access.getPassphrase());
            Process holder = lost.start();
            try {
                await().atMost(Duration.ofMinutes(1)).until(() -> !now.restic().removeAbandonedLocks());
            } finally {
                holder.destroyForcibly().waitFor();
            }
            assertThat(now.restic().removeAbandonedLocks()).isFalse();
            byte[] archive = new byte[3 << 20];
            new Random(1).nextBytes(archive);

            var later = repository(
                    access,
                    directory,
                    tasks,
                    InstantSource.offset(InstantSource.system(), ResticProgram.ABANDONED_AFTER));
            later.save(backup("first"), new ByteArrayInputStream(archive));

            assertThat(later.read("first")).hasBinaryContent(archive);
        }
    }

    /** Since restic 0.17, tagging a backup needs the exclusive lock. */
    @Test
    @Tag("long")
    void theLockOfAKilledBackupFailsNoLaterOne(@TempDir Path directory) throws Exception {
        Assumptions.assumeTrue(PROGRAMS.find("restic").isPresent(), "needs restic");
        RepositoryAccess access = accessIn(directory);
        try (TaskRunner tasks = new TaskRunner("test")) {
            var repository = repository(access, directory, tasks, InstantSource.system());
            repository.open();
            var backup = new ProcessBuilder("restic", "--no-cache", "backup", "--stdin");
            backup.environment().put("RESTIC_REPOSITORY", access.getLocation());
            backup.environment().put("RESTIC_PASSWORD", access.getPassphrase());
            Process killed = backup.start();
            try {
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> !repository.restic().removeAbandonedLocks());
            } finally {
                killed.destroyForcibly().waitFor();
            }
            repository.save(backup("next"), new ByteArrayInputStream(new byte[] {1}));
            assertThat(repository.read("next")).hasBinaryContent(new byte[] {1});
        }
    }

    private static RepositoryAccess accessIn(Path directory) {
        return RepositoryAccess.newBuilder()
                .setLocation(directory.resolve("repository").toString())
                .setPassphrase("correct horse")
                .build();
    }

    private static ResticRepository repository(
            RepositoryAccess access, Path directory, TaskRunner tasks, InstantSource clock) {
        var work = new ArchiveWorkspace(directory, PROGRAMS, tasks, () -> false);
        return new ResticRepository(new ResticProgram(access, work, directory.resolve("cache"), clock));
    }

    /** The file "fault" has the number of the call that goes wrong, and how. A hang lasts until it is given up. */
    @ParameterizedTest
    @ValueSource(strings = {"exit 1", "exit 0", "touch hangs; exec sleep 100"})
    @Tag("long")
    void aBackupIsInTheRepositoryOrFailsWhicheverCallGoesWrong(String fault, @TempDir Path directory)
            throws IOException {
        Assumptions.assumeTrue(PROGRAMS.find("restic").isPresent(), "needs restic");
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("restic"), """
                        #!/bin/sh
                        cd "${0%%/*}" && echo >>calls && read -r number fault <fault
                        [ "$(wc -l <calls)" != "$number" ] || eval "$fault"
                        exec %s "$@"
                        """.formatted(
                                PROGRAMS.find("restic").orElseThrow())),
                PosixFilePermissions.fromString("rwx------"));
        RepositoryAccess access = accessIn(directory);
        try (TaskRunner tasks = new TaskRunner("test")) {
            var work = new ArchiveWorkspace(
                    directory,
                    new HostPrograms(directory.toString()),
                    tasks,
                    () -> Files.exists(directory.resolve("hangs")));
            var repository = new ResticRepository(
                    new ResticProgram(access, work, directory.resolve("cache"), InstantSource.system()));
            inject(directory, "0");
            repository.open();
            inject(directory, "0");
            repository.save(backup("first"), new ByteArrayInputStream(new byte[] {1}));
            long calls = Files.size(directory.resolve("calls"));
            for (int call = 1; call <= calls; call++) {
                inject(directory, call + " " + fault);
                StoredBackup next = backup("b" + call);
                assertThatIOException()
                        .isThrownBy(() -> repository.save(next, new ByteArrayInputStream(new byte[1 << 20])))
                        .withMessageContaining("restic");
                inject(directory, "0");
                assertThat(repository.read("first")).hasBinaryContent(new byte[] {1});
            }
            System.out.printf(
                    "backup, restic runs '%s': %d calls, 0 results, %2$d failures with their cause%n", fault, calls);
        }
    }

    private static StoredBackup backup(String id) {
        return StoredBackup.newBuilder()
                .setId(id)
                .setInstance("db")
                .setName("db")
                .build();
    }

    private static void inject(Path directory, String fault) throws IOException {
        Files.deleteIfExists(directory.resolve("hangs"));
        Files.writeString(directory.resolve("calls"), "");
        Files.writeString(directory.resolve("fault"), fault + "\n");
    }

    /** Only restic itself can date a backup in the past. */
    private static void save(RepositoryAccess access, String instance, String id, String time) throws IOException {
        PROGRAMS.pipe(
                id,
                "env",
                "RESTIC_PASSWORD=" + access.getPassphrase(),
                "restic",
                "--no-cache",
                "--repo=" + access.getLocation(),
                "backup",
                "--stdin",
                "--host=" + instance,
                "--time=" + time,
                "--tag=covey,complete,id=" + id);
    }
}
