package dev.covey.importer.panel;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceErrors;
import dev.covey.model.DisplayNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells from a panel's record of migrations whether its schema is newer than the importer's readers support. 3x-ui
 * keeps no such record.
 */
final class PanelVersions {
    /** The time of the last migration of Remnawave 3.3.2. */
    private static final String LAST_PRISMA_MIGRATION = "20260815170000";

    private PanelVersions() {}

    static void check(SourceDatabase database) {
        Stream<String> alembic = database.rows("alembic_version").stream()
                .map(row -> row.text("version_num"))
                .filter(revision -> !alembicRevisions().contains(revision));
        Stream<String> prisma = database.rows("_prisma_migrations").stream()
                .map(row -> row.text("migration_name").replaceFirst("_.*", ""))
                .filter(time -> time.compareTo(LAST_PRISMA_MIGRATION) > 0);
        Optional<String> unknown = Stream.concat(alembic, prisma).findFirst();
        if (unknown.isPresent()) {
            throw SourceErrors.unknownVersion(
                    "its migration '%s' is newer, or from a fork. To read it anyway, allow any version (--any-version) and check the plan"
                            .formatted(DisplayNames.abbreviated(unknown.get(), 40)));
        }
    }

    /** Those up to Marzban 0.8.4 and PasarGuard 5.2.1, which share their history. */
    private static List<String> alembicRevisions() {
        try (InputStream in =
                Objects.requireNonNull(PanelVersions.class.getResourceAsStream("alembic-revisions.txt"))) {
            return List.of(new String(in.readAllBytes(), StandardCharsets.US_ASCII).split("\\s+"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
