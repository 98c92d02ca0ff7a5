package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which Java goes into the package for other servers. A binary names the versions of glibc that it needs. */
final class PortableRuntimeTest {
    /** What the JDK of Debian 13 needs. Debian 12 has 2.36. */
    private static final String RECENT = "GLIBC_2.2.5 GLIBC_2.38 GLIBC_2.4";

    @TempDir
    Path work;

    @Test
    void aJavaThatNeedsOnlyAnOldGlibcIsPacked() throws IOException {
        assertThat(choose("GLIBC_2.2.5 GLIBC_2.17 GLIBC_2.9", "echo temurin").out())
                .isEqualTo(work + "\n");
    }

    @Test
    void aDistributionsOwnJavaIsReplaced() throws IOException {
        assertThat(choose(RECENT, "echo temurin").out()).isEqualTo("temurin\n");
    }

    @Test
    void withoutADownloadTheUserIsToldWhichServersCanJoin() throws IOException {
        BashRunner.Result result = choose(RECENT, "false");

        assertThat(result.out()).isEqualTo(work + "\n");
        assertThat(result.err()).contains("does not start on older distributions");
    }

    /** Runs the choice for a Java whose virtual machine needs these versions; {@code download} replaces the network. */
    private BashRunner.Result choose(String versions, String download) throws IOException {
        BashRunner.program(work.resolve("bin/java"), "GLIBC_2.2.5");
        BashRunner.program(work.resolve("lib/server/libjvm.so"), versions);
        return BashRunner.withTools(work, Map.of(), """
                cache_dir() { echo "$root/cache"; }; get_temurin() { %s; }
                runtime_for() { false; }; apt_install() { false; }
                portable_runtime "$root"
                """.formatted(download));
    }
}
