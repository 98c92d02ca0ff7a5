package dev.covey.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** Measures {@code covey import} as a whole process, from Marzban into a cluster of one server. */
final class ImportBench {
    private static final Path SAMPLE =
            Path.of(System.getProperty("covey.root", "."), "importer/src/test/panels/marzban");

    /** Each user has a secret for each of four protocols, and may use all five inbounds. */
    private static final String TEN_THOUSAND_USERS = """
            DELETE FROM users; DELETE FROM proxies; DELETE FROM exclude_inbounds_association;
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10000)
            INSERT INTO users (id, username, status, used_traffic, data_limit, expire, created_at)
            SELECT i, 'customer' || i, 'active', i * 1000, 50 << 30, 2087985600, '2025-01-01 00:00:00' FROM n;
            INSERT INTO proxies (user_id, type, settings)
            SELECT id, column1, json_object(column2, hex(randomblob(16))) FROM users,
            (VALUES ('VLESS', 'id'), ('VMess', 'id'), ('Trojan', 'password'), ('Shadowsocks', 'password'));
            """;

    private ImportBench() {}

    static void run(BenchReport report) throws IOException {
        Path directory = TempDirectories.make();
        try {
            Path database = Files.copy(SAMPLE.resolve("db.sqlite3"), directory.resolve("db.sqlite3"));
            Files.copy(SAMPLE.resolve("xray_config.json"), directory.resolve("xray_config.json"));
            change(database, TEN_THOUSAND_USERS);
            BenchInstallation.Home home = BenchInstallation.built(directory).founded(directory.resolve("data"));
            try (var _ = home.up()) {
                report.publish(BenchResult.alone(
                        "import/10000", seconds(home, database, "10000 new"), "s", BenchTarget.atMost(15)));
                change(database, "UPDATE users SET used_traffic = used_traffic + 1 WHERE id % 10 = 0");
                report.publish(
                        BenchResult.free("import/10000/again", seconds(home, database, "0 new, 1000 updated"), "s"));
            }
        } finally {
            DurableFiles.deleteTree(directory);
        }
    }

    /** Leaves the inbounds off, because they would take this machine's ports. */
    private static double seconds(BenchInstallation.Home home, Path database, String expected) {
        long began = System.nanoTime();
        assertThat(home.covey("import", "marzban", database.toString(), "--no-start"))
                .contains(expected);
        return (System.nanoTime() - began) / 1e9;
    }

    private static void change(Path database, String sql) throws IOException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }
}
