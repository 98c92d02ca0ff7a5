package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Makes each call of a host program in a snapshot, a replication and the start after a migration go wrong in turn. Each
 * run ends with a correct copy or with a failure that names the program, and leaves the volumes writable.
 */
@Tag("integration")
@Timeout(600)
final class ProgramFaultsTest extends MountedVolumesFixture {

    /** Stands for every program. The file "fault" has the number of the call that goes wrong, and how. */
    private static final String WRAPPER = """
   #!/bin/sh
   cd "${0%/*}" && echo "${0##*/}" >>calls && read -r number fault <fault
   [ "$(wc -l <calls)" != "$number" ] || eval "$fault"
   PATH=/usr/bin:/usr/sbin:/bin:/sbin exec "${0##*/}" "$@"
   """;

    private static final List<String> WRAPPED =
            List.of("mount", "umount", "fsfreeze", "losetup", "sync", "xfs_growfs", "xfs_io", "mkfs.xfs", "cp");

    private final VolumeMounts onTarget;
    private int moment;

    ProgramFaultsTest(@TempDir Path directory) throws IOException {
        super(directory);
        onTarget = new VolumeMounts(b, programs(), tasks);
    }

    @Override
    HostPrograms programs() throws IOException {
        Path bin = Files.createDirectories(directory.resolve("bin"));
        for (String name : WRAPPED) {
            Files.setPosixFilePermissions(
                    Files.writeString(bin.resolve(name), WRAPPER), PosixFilePermissions.fromString("rwx------"));
        }
        inject(0, "");
        TimeLimit limit = TimeLimit.of(Duration.ofSeconds(20));
        return new HostPrograms(bin.toString(), limit, limit);
    }

    private void inject(int call, String fault) throws IOException {
        Files.writeString(directory.resolve("bin/calls"), "");
        Files.writeString(directory.resolve("bin/fault"), call + " " + fault + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "snapshot, exit 1",
        "snapshot, exit 0",
        "replication, exit 1",
        "replication, exit 0",
        "start, exit 1",
        "start, exit 0"
    })
    void aProgramThatFailsOrDoesNothingHarmsNoData(String operation, String fault) throws IOException {
        injectEverywhere(operation, fault);
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "replication", "start"})
    @Tag("long")
    void neitherDoesOneThatHangs(String operation) throws IOException {
        injectEverywhere(operation, "exec sleep 100");
    }

    private void injectEverywhere(String operation, String fault) throws IOException {
        write(moment);
        replicate();
        inject(0, "");
        assertThat(attempt(operation)).isEmpty();
        List<String> calls = Files.readAllLines(directory.resolve("bin/calls"));
        assertThat(calls).contains("mount", operation.equals("start") ? "xfs_growfs" : "fsfreeze", "umount");
        int failed = 0;
        for (int call = 1; call <= calls.size(); call++) {
            inject(call, fault);
            Optional<Throwable> failure = attempt(operation);
            String program = calls.get(call - 1);
            failure.ifPresent(
                    cause -> assertThat(cause).isInstanceOf(IOException.class).hasMessageContaining(program));
            failed += failure.isPresent() ? 1 : 0;
        }
        System.out.printf(
                "%s, %s: %d calls, %d results, %d failures with their cause%n",
                operation, fault, calls.size(), calls.size() - failed, failed);
        stopGuest();
    }

    private Optional<Throwable> attempt(String operation) throws IOException {
        return operation.equals("start") ? startOnTarget() : copy(operation);
    }

    /** A container that starts must see its data, and not the empty directory below the mount. */
    private Optional<Throwable> startOnTarget() throws IOException {
        Throwable failure = catchThrowable(() -> onTarget.whileMounted(
                volumes(),
                () -> assertThat(run("cat b/mounts/*/moment").lines()).containsExactly("0", "0")));
        assertThat(run("for v in data log; do mountpoint -q b/mounts/$v && echo $v is mounted; done; :"))
                .isEmpty();
        assertThat(inCopies("b/data/$v", "cat moment")).containsExactly("0", "0");
        return Optional.ofNullable(failure);
    }

    /** Runs an operation after writes that are only in the guest's cache, and checks what it has left. */
    private Optional<Throwable> copy(String operation) throws IOException {
        String written = String.valueOf(++moment);
        String id = "s" + moment;
        run("for v in data log; do echo %s >$v/moment; done".formatted(written));
        boolean snapshot = operation.equals("snapshot");
        Optional<Throwable> failure =
                Optional.ofNullable(catchThrowable(snapshot ? () -> a.snapshot(volumes(), id) : this::replicate));

        assertThat(
                        run(
                                "for v in data log; do mountpoint -q a/mounts/$v && echo $v is mounted; fsfreeze --unfreeze $v 2>/dev/null && echo $v is frozen; done; :"))
                .isEmpty();
        if (failure.isEmpty()) {
            assertThat(inCopies(snapshot ? "a/data/$v@" + id : "b/data/$v", "cat moment"))
                    .containsExactly(written, written);
        } else if (snapshot) {
            assertThat(a.backend(volumes().getFirst()).snapshots("data")).doesNotContain(id);
        } else {
            assertThat(Set.copyOf(inCopies("b/data/$v", "cat moment"))).hasSize(1);
        }
        run("rm -f a/data/*@" + id);
        return failure;
    }
}
