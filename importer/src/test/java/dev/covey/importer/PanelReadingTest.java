package dev.covey.importer;

import static dev.covey.importer.PanelSample.MARZBAN;
import static dev.covey.importer.PanelSample.MARZBAN_MYSQL;
import static dev.covey.importer.PanelSample.PASARGUARD;
import static dev.covey.importer.PanelSample.REMNAWAVE;
import static dev.covey.importer.PanelSample.XUI_2;
import static dev.covey.importer.PanelSample.XUI_3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceRow;
import dev.covey.importer.panel.PanelFiles;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PanelReadingTest {
    private final Path directory;

    PanelReadingTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @EnumSource
    void aTruncatedFileIsRefused(PanelSample sample) throws IOException {
        Path file = sample.copyTo(directory);
        byte[] bytes = Files.readAllBytes(file);
        int lineEnd = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(";\n", bytes.length / 2) + 2;
        for (int length :
                List.of(0, 17, 4096, 8192, lineEnd, bytes.length / 2, bytes.length - 4096, bytes.length - 200)) {
            Files.write(file, Arrays.copyOf(bytes, length));
            assertRefused(sample, file, "Nothing was changed.");
        }
    }

    /** Neither format has checksums, so a changed letter within a value can pass. */
    @ParameterizedTest
    @EnumSource
    void randomDamageIsRefusedOrLosesNoUser(PanelSample sample) throws IOException {
        Path file = sample.copyTo(directory);
        int users = sample.read(file).users().size();
        int refused = 0;
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            byte[] bytes = Files.readAllBytes(sample.database());
            byte[] noise = new byte[2000];
            random.nextBytes(noise);
            Files.write(
                    file,
                    ByteBuffer.wrap(bytes)
                            .put(random.nextInt(bytes.length - noise.length), noise)
                            .array());
            try {
                assertThat(sample.read(file).users()).as("seed " + seed).hasSize(users);
            } catch (ProblemException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
    }

    @Test
    void foreignFilesAreNamedForWhatTheyAre() throws IOException, SQLException {
        assertRefused(MARZBAN, PASARGUARD.database(), "a database of pasarguard, not of marzban");
        assertRefused(PASARGUARD, MARZBAN_MYSQL.database(), "a database of marzban");
        assertRefused(XUI_2, REMNAWAVE.database(), "a database of remnawave");
        assertRefused(REMNAWAVE, XUI_3.database(), "a database of 3x-ui");
        assertRefused(REMNAWAVE, Files.writeString(directory.resolve("custom"), "PGDMP"), "pg_restore");
        assertRefused(REMNAWAVE, Path.of("/dev/zero"), "no regular file");
        assertRefused(
                MARZBAN, Files.copy(MARZBAN.database(), directory.resolve("alone")), "Xray configuration is missing");
        PanelSample.change(directory.resolve("other"), "CREATE TABLE users (id)");
        assertRefused(XUI_2, directory.resolve("other"), "no database of 3x-ui");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE alembic_version SET version_num = 'ffffffffffff'",
                "ALTER TABLE users RENAME used_traffic TO used",
                "UPDATE users SET status = 'frozen'",
                "UPDATE users SET data_limit_reset_strategy = 'hour'",
                "DROP TABLE jwt; CREATE VIEW jwt AS SELECT 'a' AS secret_key"
            })
    void anUnknownVersionIsRefused(String change) throws IOException, SQLException {
        Path file = MARZBAN.copyTo(directory);
        PanelSample.change(file, change);
        assertRefused(MARZBAN, file, "does not know this version");
    }

    @Test
    void theLogOfARunningPanelIsReadAndNothingIsWritten(@TempDir Path copies) throws IOException, SQLException {
        Path file = XUI_3.copyTo(directory);
        try (Connection panel = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = panel.createStatement()) {
            statement.executeUpdate("PRAGMA journal_mode = WAL; UPDATE client_traffics SET down = 77");
            Map<Path, ByteBuffer> before = contents();
            assertThat(XUI_3.read(directory).users().getFirst().traffic().downBytes())
                    .isEqualTo(77);
            assertThat(contents()).isEqualTo(before);

            Path stale = Files.copy(file, copies.resolve("x-ui.db"));
            assertThat(XUI_3.read(stale).users().getFirst().traffic().downBytes())
                    .isZero();
            assertThat(XUI_3.read(stale).notes().getFirst().text()).contains("no write-ahead file");
            Files.write(Path.of(stale + "-wal"), Arrays.copyOf(Files.readAllBytes(Path.of(file + "-wal")), 3000));
            assertRefused(XUI_3, stale, "write-ahead file");
        }
    }

    @Test
    void aDumpMayBeCompressedHaveOtherLineEndsAndHoldOtherDatabases() throws IOException {
        for (PanelSample sample : List.of(MARZBAN_MYSQL, REMNAWAVE)) {
            Path file = sample.copyTo(directory);
            String other = "CREATE TABLE users (id int);\nINSERT INTO users VALUES (1);\n\\connect panel\n";
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
                out.write(Json.utf8((other + Files.readString(sample.database())).replace("\n", "\r\n")));
            }
            assertThat(sample.read(file)).isEqualTo(sample.read(sample.database()));
        }
    }

    @Test
    void eachDialectHasItsOwnEscapes() throws IOException {
        for (String dump : List.of("""
                -- MySQL dump
                INSERT INTO `t` (`key`, n, at) VALUES ('it\\'s \\\\; -- é', -5, '2030-01-01 00:00:00');
                -- Dump completed
                """, """
                -- PostgreSQL database dump
                CREATE FUNCTION f() RETURNS void AS $_$BEGIN; it's END$_$;
                CREATE TABLE public.t (key text, n numeric(9,0), "at" timestamptz, CONSTRAINT c CHECK (n < 0));
                INSERT INTO public.t VALUES ('it''s \\; -- é', -5, '2030-01-01 03:30:00+03:30');
                -- PostgreSQL database dump complete
                """)) {
            SourceRow row = SourceDatabase.read(
                            Files.writeString(directory.resolve("dump"), dump), Set.of("t"), directory, () -> {})
                    .getFirst()
                    .rows("t")
                    .getFirst();
            assertThat(row.text("key")).isEqualTo("it's \\; -- é");
            assertThat(row.number("n")).isEqualTo(-5);
            assertThat(row.time("at")).contains(Instant.parse("2030-01-01T00:00:00Z"));
        }
    }

    @Test
    void remnawave2NamesItsIdsDifferently() throws IOException {
        Path file = REMNAWAVE.copyTo(directory);
        Files.writeString(file, Files.readString(file).replaceAll("\\bid\\b", "t_id"));
        assertThat(REMNAWAVE.read(file).users())
                .isEqualTo(REMNAWAVE.read(REMNAWAVE.database()).users());
    }

    @Test
    void theEnvironmentSaysWhereLinksAre() throws IOException {
        Path file = MARZBAN.copyTo(directory);
        Files.writeString(directory.resolve(".env"), """
                # XRAY_SUBSCRIPTION_PATH = "sub"
                export XRAY_SUBSCRIPTION_URL_PREFIX='https://*.example.org/'
                XRAY_SUBSCRIPTION_PATH = /a/b/ # hidden
                """);
        assertThat(MARZBAN.read(file).links().urls()).containsExactly("https://*.example.org/a/b");
        assertThat(PASARGUARD.read(PASARGUARD.database()).links().urls())
                .containsExactly("https://panel.example.com:8000/sub", "https://shop.example.org/sub");
    }

    @Test
    void aPanelCannotNameOtherFilesOfTheMachine(@TempDir Path elsewhere) throws IOException {
        Path key = Files.writeString(elsewhere.resolve("node.key"), "secret");
        Files.createSymbolicLink(directory.resolve("link.pem"), key);
        Files.createSymbolicLink(directory.resolve("certs"), elsewhere);
        PanelFiles files = PanelFiles.at(directory);
        for (String name : List.of(
                key.toString(),
                directory.relativize(key).toString(),
                directory.resolve(directory.relativize(key)).toString(),
                "/proc/self/root" + key,
                "link.pem",
                directory + "/link.pem",
                directory + "/certs/node.key")) {
            assertThat(files.named(name)).as(name).isEmpty();
        }
        assertThat(files.read()).isEmpty();
        assertThat(files.notes().toString()).contains(key + ", which was not read", "--read");

        var allowed = new PanelFiles(directory, Optional.empty(), Optional.empty(), List.of(elsewhere));
        assertThat(allowed.named(key.toString())).contains("secret");
        assertThat(allowed.read()).containsExactly(key.toRealPath().toString());
    }

    private Map<Path, ByteBuffer> contents() throws IOException {
        Map<Path, ByteBuffer> contents = new HashMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                contents.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    private static void assertRefused(PanelSample sample, Path file, String message) {
        assertThatThrownBy(() -> sample.read(file))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(message);
    }
}
