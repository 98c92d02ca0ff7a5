package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
final class UserNamespacesTest {
    @ParameterizedTest
    @CsvSource({
        "on, 100, 0 0 4294967295, sys, 6.1.0, parts of /proc",
        "on, 100, 0 0 4294967295, sys/fs/binfmt_misc, 6.1.0-9-amd64,",
        "on, 100, 0 0 4294967295, sys/fs/binfmt_misc, 5.12.0,",
        "off, 100, 0 0 4294967295, sys/fs/binfmt_misc, 6.1.0, COVEY_USER_NAMESPACES",
        "on, 0, 0 0 4294967295, sys/fs/binfmt_misc, 6.1.0, allows none",
        "on, 100, 0 100000 65536, sys/fs/binfmt_misc, 6.1.0, in one itself",
        "on, 100, 0 0 4294967295, sys/fs/binfmt_misc, 5.10.0-9-amd64, Linux 5.12",
        "on, 100, 0 0 4294967295, sys/fs/binfmt_misc, 4.18.0, Linux 5.12"
    })
    void aWorkerSaysWhyItGivesNone(
            String setting,
            String most,
            String map,
            String covered,
            String kernel,
            @Nullable String why,
            @TempDir Path proc)
            throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
        write(proc.resolve("sys/user/max_user_namespaces"), most);
        write(proc.resolve("self/uid_map"), map.replace(" ", "    "));
        write(proc.resolve("sys/kernel/osrelease"), kernel);
        write(
                proc.resolve("1/mountinfo"),
                "1 0 8:1 / / rw shared:1 - ext4 /dev/sda1 rw\n2 1 0:5 / /proc rw - proc proc rw\n3 2 0:5 /%1$s /proc/%1$s ro - proc proc rw"
                        .formatted(covered));

        List<String> warnings = new UserNamespaces(Map.of("COVEY_USER_NAMESPACES", setting), proc).warnings();

        if (why == null) {
            assertThat(warnings).isEmpty();
            Path mounts = proc.resolve("1/mountinfo");
            Files.writeString(mounts, Files.readString(mounts).replace("shared:1 ", ""));
            assertThat(new UserNamespaces(Map.of(), proc).warnings())
                    .singleElement()
                    .asString()
                    .contains("make-rshared");
        } else {
            assertThat(warnings).singleElement().asString().contains(why);
        }
    }

    private static void write(Path file, String line) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, line + "\n");
    }
}
