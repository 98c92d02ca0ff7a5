package dev.covey.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ShellCommandTest {
    @Test
    void aCommandThatPrintsForeverIsKilledAndItsOutputIsBounded() throws InterruptedException {
        var result = new ShellCommand(List.of(), Duration.ofSeconds(1)).run("yes | cat", Map.of());
        assertThat(result.exitCode()).isEqualTo(137);
        assertThat(result.output()).hasSizeLessThan(1100).endsWith("The time limit is 1 s.");
    }

    @Test
    void aCommandSeesOnlyTheGivenEnvironmentAndCannotControlTheTerminal() throws InterruptedException {
        var result = new ShellCommand(List.of(), Duration.ofSeconds(30))
                .run("printf \"$HOME$FILE\\033c\" >&2; exit 3", Map.of("FILE", "a"));
        assertThat(result).isEqualTo(new ShellCommand.Result(3, "a c"));
    }
}
