package dev.covey.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples of the Compose specification for env files and interpolation. */
final class ComposeVariablesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            V=a b # comment          | a b
            V=a#b                    | a#b
            export V="a # b" # c     | a # b
            V: a                     | a
            V='$SET'                 | $SET
            V='Let\\'s'              | Let's
            V="a\\"\\$SET $SET"      | a"$SET x
            V=$$SET $ $1             | $SET $ $1
            V=${EMPTY:-d}${EMPTY-e}  | d
            V=${NO:-${NO:-$FIRST}}   | 1
            V=${SET:+y}${NO+z}       | y
            V=${SET:?is needed}      | x
            """)
    void aLineIsRead(String line, String value, @TempDir Path directory) throws IOException {
        Path file =
                Files.writeString(directory.resolve(".env"), "# a comment\r\nFIRST=1\r\n\r\n" + line + "\r\nSET\r\n");
        assertThat(variables(Map.of("SET", "x", "EMPTY", "")).parse(file, Files.readString(file)))
                .isEqualTo(Map.of("FIRST", "1", "V", value, "SET", "x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"V=hush${NO:?}", "V=${hush", "V='hush", "hush hush", "V=${1hush}"})
    void aMistakeIsReportedWithoutTheValue(String line, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve(".env"), line);
        assertThatThrownBy(() -> variables(Map.of()).parse(file, Files.readString(file)))
                .isInstanceOf(ComposeException.class)
                .hasMessageNotContaining("hush");
    }

    private static ComposeVariables variables(Map<String, String> values) {
        return new ComposeVariables(name -> Optional.ofNullable(values.get(name)), (_, _) -> {});
    }
}
