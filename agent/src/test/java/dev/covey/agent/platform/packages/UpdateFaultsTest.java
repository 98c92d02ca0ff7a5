package dev.covey.agent.platform.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Makes each call of the package manager before a reboot go wrong in turn. */
@Tag("integration")
final class UpdateFaultsTest {
    /** A program that hangs rings the alarm of timeout(1) itself, so that the test need not wait for it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            echo E: No space left; exit 100  | No space left
            kill -ALRM $PPID; exec sleep 100 | did not end in time
            exit 0                           | without any output
            """)
    void aFaultFailsTheUpdateWithItsCause(String fault, String cause, @TempDir Path bin) throws IOException {
        assumeTrue(HostPrograms.isRoot(), "needs root");
        List<String> log = new ArrayList<>();
        var installer = new PackageInstaller(new HostPrograms(bin.toString()), log::add);
        for (String call : List.of("update", "upgrade")) {
            breakCall(bin, call, fault);
            assertThatIOException().isThrownBy(installer::update).withMessageContainingAll("apt-get " + call, cause);
        }
        assertThat(log).isEmpty();

        breakCall(bin, "install", fault);
        installer.update();
        assertThat(log).containsExactly("The updates are installed.");
    }

    private static void breakCall(Path bin, String call, String fault) throws IOException {
        Path program = Files.writeString(bin.resolve("apt-get"), """
                #!/bin/sh
                case "$* " in *" %s "*) %s; esac
                echo Reading package lists...
                """.formatted(call, fault));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }
}
