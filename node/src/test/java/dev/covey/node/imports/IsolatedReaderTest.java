package dev.covey.node.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("integration")
final class IsolatedReaderTest {

    private final Path file;

    IsolatedReaderTest(@TempDir Path directory) throws SQLException {
        file = directory.resolve("x-ui.db");
        change("CREATE TABLE users (name); INSERT INTO users VALUES ('anna')");
    }

    private void change(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    private List<SourceDatabase> read(Duration limit) {
        return new IsolatedReader(limit).read(file, Set.of("users"));
    }

    @Test
    void rowsAndErrorsComeBackFromTheParser() throws IOException {
        assertThat(read(Duration.ofMinutes(1))
                        .getFirst()
                        .rows("users")
                        .getFirst()
                        .text("name"))
                .isEqualTo("anna");

        Files.write(file, new byte[1], StandardOpenOption.APPEND);
        assertThatThrownBy(() -> read(Duration.ofMinutes(1))).hasMessageContaining("in the middle of a page");
    }

    @Test
    void aDatabaseThatComputesForHoursIsParsedWithoutRootAndStopped() throws SQLException {
        change("ALTER TABLE users ADD slow AS (instr(hex(zeroblob(9000000)), hex(zeroblob(4000000)) || name))");
        try (TaskRunner tasks = new TaskRunner("test")) {
            var reading = CompletableFuture.runAsync(() -> read(Duration.ofSeconds(15)), tasks);

            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> {
                long pid = parsers().findFirst().orElseThrow().pid();
                return !Files.readString(Path.of("/proc/" + pid + "/status"))
                        .matches("(?s).*\n(Uid|Gid|Groups):[^\n]*\\b0\\b.*");
            });

            assertThatThrownBy(reading::join).hasMessageContaining("took more than 15 s");
            assertThat(parsers()).isEmpty();
        }
    }

    private static Stream<ProcessHandle> parsers() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().command().orElse("").endsWith("/java"));
    }
}
