package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EngineLogFileTest {
    private final List<String> lines = new ArrayList<>();
    private final Path file;

    EngineLogFileTest(@TempDir Path directory) {
        file = directory.resolve("ctr.log");
    }

    private EngineLogFile open(EngineLogFile.Format format, long knownNanos) {
        return new EngineLogFile(
                file,
                format,
                Instant.EPOCH,
                knownNanos,
                batch -> batch.forEach(line ->
                        lines.add((line.error() ? "! " : "") + new String(line.text(), StandardCharsets.UTF_8))));
    }

    private void append(String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private static String podman(int second, String rest) {
        return "1970-01-01T01:00:0%d.000000000+01:00 %s\n".formatted(second, rest);
    }

    @Test
    void piecesAreJoinedForEachStreamAndDamageIsSkipped() throws IOException {
        append(podman(1, "stdout P Hel") + podman(2, "stderr F oops") + "\0\0\0\n" + podman(3, "stdout F lo")
                + podman(4, "stdout P no end"));
        try (EngineLogFile log = open(EngineLogFile.Format.PODMAN, 0)) {
            log.copy();
            assertThat(lines).containsExactly("! oops", "Hello");
            log.copy();
            assertThat(lines).endsWith("no end");
        }
    }

    @Test
    void aRotationLosesNoLine() throws IOException {
        append(podman(1, "stdout F one"));
        try (EngineLogFile log = open(EngineLogFile.Format.PODMAN, 0)) {
            log.copy();
            append(podman(2, "stdout F two"));
            Files.delete(file);
            append(podman(3, "stdout F three"));
            log.copy();
        }
        assertThat(lines).containsExactly("one", "two", "three");
    }

    @Test
    void aNewAgentGoesOnAfterTheLastLineThatItHas() throws IOException {
        String line = "{\"log\":\"%s\\n\",\"stream\":\"stdout\",\"time\":\"1970-01-01T00:00:0%dZ\"}\n";
        Files.writeString(file.resolveSibling("ctr.log.1"), line.formatted("known", 1) + line.formatted("rotated", 2));
        append(line.formatted("new", 3));
        try (EngineLogFile log =
                open(EngineLogFile.Format.DOCKER, Duration.ofSeconds(1).toNanos())) {
            log.copy();
        }
        assertThat(lines).containsExactly("rotated", "new");
    }

    @Test
    void whatTheEngineHasDroppedWithoutAnAgentIsMarked() throws IOException {
        append(podman(5, "stdout F late") + podman(6, "stdout F later"));
        try (EngineLogFile log =
                open(EngineLogFile.Format.PODMAN, Duration.ofSeconds(1).toNanos())) {
            log.copy();
        }
        assertThat(lines).hasSize(3).endsWith("late", "later");
        assertThat(lines.getFirst()).contains("lines are missing");
    }
}
