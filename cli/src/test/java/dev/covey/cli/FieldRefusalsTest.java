package dev.covey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.FakeMaster.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FieldRefusalsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "user create anna, dataLimitBytes, --limit",
        "user create anna, note, --note",
        "user create anna, name, NAME",
        "user update anna --note x, name, --name",
        "flavor create small --cpu 1 --memory 1G --disk 1G, memoryBytes, --memory",
        "user create anna, server, server",
        "user create anna, somethingElse, somethingElse",
    })
    void aRefusedFieldIsNamedAsTheUserTypedIt(String command, String field, String shown) {
        try (FakeMaster master = new FakeMaster(directory)) {
            master.answer(_ -> Answer.invalid(field, "is wrong."));
            CliRunner.Ended ended = CliRunner.run(directory, command.split(" "));
            assertThat(ended.err()).isEqualTo("covey: " + shown + " is wrong.\n");
            assertThat(ended.exit()).isEqualTo(2);
        }
    }
}
