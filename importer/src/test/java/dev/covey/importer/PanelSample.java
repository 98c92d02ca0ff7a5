package dev.covey.importer;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.panel.PanelData;
import dev.covey.importer.panel.PanelFiles;
import dev.covey.importer.panel.SourcePanel;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The databases that the real panels have made; see the README beside them. */
enum PanelSample {
    MARZBAN(SourcePanel.MARZBAN, "marzban/db.sqlite3"),
    MARZBAN_MYSQL(SourcePanel.MARZBAN, "marzban-mysql/dump.sql"),
    PASARGUARD(SourcePanel.PASARGUARD, "pasarguard/db.sqlite3"),
    REMNAWAVE(SourcePanel.REMNAWAVE, "remnawave/dump.sql"),
    XUI_2(SourcePanel.XUI, "3x-ui-v2/x-ui.db"),
    XUI_3(SourcePanel.XUI, "3x-ui-v3/x-ui.db");

    static final Instant RECORDED = Instant.parse("2026-12-26T04:00:00Z");

    final SourcePanel panel;
    private final String file;

    PanelSample(SourcePanel panel, String file) {
        this.panel = panel;
        this.file = file;
    }

    Path database() {
        return Path.of("src/test/panels", file);
    }

    JsonNode expected() throws IOException {
        return Json.readTree(Files.readAllBytes(database().resolveSibling("expected.json")));
    }

    /** Copies all its files, and returns the database. */
    Path copyTo(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(database().resolveSibling("."))) {
            for (Path each : files.toList()) {
                Files.copy(each, directory.resolve(each.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return directory.resolve(database().getFileName());
    }

    PanelData read(Path database) {
        return read(PanelFiles.at(database));
    }

    PanelData read(PanelFiles files) {
        return panel.read(files, PanelSample::parse, false, RECORDED);
    }

    private static List<SourceDatabase> parse(Path file, Set<String> wanted) {
        try {
            Path scratch = Files.createTempDirectory("panel-sample");
            try {
                return SourceDatabase.read(file, wanted, scratch, () -> {});
            } finally {
                DurableFiles.deleteTree(scratch);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void change(Path database, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }
}
