package dev.covey.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExternalProgramTest {
    private static final TimeLimit AMPLE = TimeLimit.of(Duration.ofMinutes(1));
    private static final TimeLimit SHORT = TimeLimit.of(Duration.ofMillis(200));

    private static ExternalProgram shell(String script) {
        return ExternalProgram.of("sh", "-c", script);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep 600", "exec >&- 2>&-; sleep 600", "trap '' TERM; sleep 600", "kill -STOP $$", "yes"})
    void aProgramThatNeitherReadsNorEndsIsKilled(String script) {
        assertThatThrownBy(() ->
                        shell(script).input(new byte[1 << 20]).keepLastBytes(10).run(SHORT))
                .isInstanceOf(ProgramTimeoutException.class);
    }

    /** The lock is free only when every process that has inherited it is gone. */
    @Test
    void childrenOrphansAndOtherSessionsEndWithTheProgram(@TempDir Path directory) throws IOException {
        String script = "exec 9>lock; flock 9; (sleep 600 &); setsid sleep 600 & echo; wait";
        try (RunningProgram program = shell(script).directory(directory).start(AMPLE)) {
            assertThat(program.output().read()).isEqualTo('\n');
            assertThat(shell("flock -n lock true")
                            .directory(directory)
                            .run(AMPLE)
                            .succeeded())
                    .isFalse();
        }
        assertThat(shell("flock lock true").directory(directory).run(AMPLE).succeeded())
                .isTrue();
    }

    @Test
    void aDaemonThatKeepsTheOutputOpenSurvivesAndDelaysNothing() throws IOException {
        long daemon = Long.parseLong(shell("sleep 600 & echo $!").run(AMPLE).text());
        assertThat(ProcessHandle.of(daemon).orElseThrow().destroyForcibly()).isTrue();
    }

    @Test
    void aDetachedCommandIsAwaitedAndItsFailureIsSeen() throws IOException {
        ProgramResult result = ExternalProgram.of(
                        DetachedCommand.of("test", List.of("sh", "-c", "echo refused; exit 3")))
                .run(AMPLE);

        assertThat(result.succeeded()).isFalse();
        assertThat(result.text()).isEqualTo("refused");
    }

    @Test
    void inputAndOutputThatExceedAPipePassWhole() throws IOException {
        byte[] bytes = "0123456789".repeat(100_000).getBytes(StandardCharsets.UTF_8);
        assertThat(shell("cat").input(bytes).run(AMPLE).bytes()).isEqualTo(bytes);
        assertThat(shell("echo noise; cat >&2")
                        .input(bytes)
                        .outputTo(Redirect.DISCARD)
                        .errorsTo(Redirect.PIPE)
                        .run(AMPLE)
                        .bytes())
                .isEqualTo(bytes);
    }

    @Test
    void endlessOutputIsAnErrorAndNotATruncatedResult() {
        assertThatThrownBy(() -> shell("yes").run(AMPLE)).hasMessageContaining("more than 8 MiB");
    }

    @Test
    void aCopyOutlastsItsLimitUntilItStalls() throws IOException {
        String script = "for i in $(seq 40); do head -c 10000 /dev/zero; sleep 0.1; done; sleep 600";
        try (RunningProgram copy = shell(script).start(TimeLimit.withoutProgress(Duration.ofSeconds(3)))) {
            assertThat(copy.output().readAllBytes()).hasSize(400_000);
            assertThatThrownBy(copy::awaitExit).hasMessageContaining("no progress for 3 s");
        }
    }
}
