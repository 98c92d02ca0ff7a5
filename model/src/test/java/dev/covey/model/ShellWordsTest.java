package dev.covey.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShellWordsTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "bob (phone)", "it's", "'; echo x #", "$(id) `id`", "\"\\", "~", "*", "🇩🇪 | 1"})
    void aShellReadsBackTheSameWord(String text) throws IOException {
        Process shell = new ProcessBuilder("/bin/sh").start();
        try (OutputStream script = shell.getOutputStream()) {
            script.write(("printf '[%s]' " + ShellWords.quote(text)).getBytes(StandardCharsets.UTF_8));
        }
        assertThat(shell.getInputStream()).asString(StandardCharsets.UTF_8).isEqualTo("[" + text + "]");
    }

    @Test
    void aNameIsNotTakenForAnOption() {
        assertThat(ShellWords.lastArgument("--force")).isEqualTo("-- --force");
        assertThat(ShellWords.lastArgument("anna")).isEqualTo("anna");
    }
}
