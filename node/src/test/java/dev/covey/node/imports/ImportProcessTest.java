package dev.covey.node.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.covey.master.vpn.uploads.ImportUploads;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ImportProcessTest {
    private static final byte[] PART = Json.utf8("ab");
    private static final ImportUploads.RunImportRequest PLAN =
            Json.read(Json.tree(Map.of("software", "3x-ui", "apply", false)), ImportUploads.RunImportRequest.class);

    private final TaskRunner tasks = new TaskRunner("test");
    private final Path files;
    private final ImportProcess uploads;

    ImportProcessTest(@TempDir Path data) throws IOException {
        files = Files.createDirectories(data.resolve("run/import/files"));
        Path program = data.resolve("program");
        DurableFiles.write(
                program, "#!/bin/sh\nuntil [ -e files/end ]; do sleep 0.05; done; kill -9 $$\n", "rwx------");
        uploads = new ImportProcess(program, data, tasks);
    }

    @AfterEach
    void stop() {
        uploads.close();
        tasks.close();
    }

    @Test
    void partsMayBeRepeatedButLeaveNoGapAndStayInTheirDirectory() {
        assertThat(files).as("left by a crash").doesNotExist();
        IntStream.of(0, 2, 2).forEach(offset -> uploads.write("a", "db", offset, PART));
        assertThat(files.resolve("db")).hasContent("abab");
        assertThatThrownBy(() -> uploads.write("a", "db", 5, PART)).hasMessageContaining("offset");
        for (String name : List.of("..", "../db", "/db")) {
            assertThatThrownBy(() -> uploads.write("a", name, 0, PART)).hasMessageStartingWith("invalid: file");
        }
        assertThatThrownBy(() -> IntStream.range(0, 16).forEach(i -> uploads.write("a", "f" + i, 0, PART)))
                .hasMessageContaining("16 files");
    }

    @Test
    void deletingAnUploadCancelsItsImport() {
        uploads.write("a", "db", 0, PART);
        uploads.start("a", PLAN, () -> {});

        uploads.delete("a");

        assertThat(files).doesNotExist();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> ProcessHandle.current()
                        .children()
                        .noneMatch(
                                child -> child.info().commandLine().orElse("").contains("--uploaded")));
    }

    @Test
    void aNewUploadReplacesTheLastUnlessThatIsRunning() throws IOException {
        uploads.write("a", "db", 0, PART);
        uploads.start("a", PLAN, () -> {});
        assertThat(uploads.await("a", Duration.ZERO).running()).isTrue();
        assertThatThrownBy(() -> uploads.write("b", "other", 0, PART)).hasMessageStartingWith("import_running");
        Files.createFile(files.resolve("end"));
        assertThat(uploads.await("a", Duration.ofMinutes(1)).error()).contains("without a report");
        uploads.write("b", "other", 0, PART);
        assertThat(files.resolve("db")).doesNotExist();
        assertThatThrownBy(() -> uploads.start("a", PLAN, () -> {})).hasMessageContaining("Upload them again");
    }
}
