package dev.covey.importer.panel;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceErrors;
import dev.covey.importer.database.SourceReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The panels that Covey imports from. */
public enum SourcePanel {
    MARZBAN("marzban", "exclude_inbounds_association"),
    PASARGUARD("pasarguard", "users_groups_association"),
    REMNAWAVE("remnawave", "nodes_user_usage_history"),
    XUI("3x-ui", "client_traffics");

    private final String word;
    private final String ownTable;

    SourcePanel(String word, String ownTable) {
        this.word = word;
        this.ownTable = ownTable;
    }

    /** Returns its name on the command line. */
    public String word() {
        return word;
    }

    /**
     * Reads the panel's files, and changes none.
     *
     * @param anyVersion whether to accept unknown migrations, as long as the needed columns exist
     * @param now decides which of a 3x-ui user's clients have expired
     * @throws ProblemException if a file is missing, damaged, foreign or of an unknown version
     */
    public PanelData read(PanelFiles files, SourceReader reader, boolean anyVersion, Instant now) {
        PanelSchema schema = switch (this) {
            case MARZBAN -> MarzbanReader.SCHEMA;
            case PASARGUARD -> PasarGuardReader.SCHEMA;
            case REMNAWAVE -> RemnawaveReader.SCHEMA;
            case XUI -> XuiReader.SCHEMA;
        };
        SourceDatabase database = choose(reader.read(files.database(), schema.tables()));
        schema.check(database);
        if (!anyVersion) {
            PanelVersions.check(database);
        }
        PanelData data = switch (this) {
            case MARZBAN -> new MarzbanReader(database, files).read();
            case PASARGUARD -> new PasarGuardReader(database, files).read();
            case REMNAWAVE -> new RemnawaveReader(database, files).read();
            case XUI -> new XuiReader(database, now).read();
        };
        if (data.users().stream().map(PanelUser::id).distinct().count()
                < data.users().size()) {
            throw SourceErrors.damaged("it holds a user twice");
        }
        return new PanelData(
                data.installation(),
                data.inbounds(),
                data.users(),
                data.links(),
                Stream.concat(notes(database).stream(), data.notes().stream())
                        .distinct()
                        .toList());
    }

    private SourceDatabase choose(List<SourceDatabase> databases) {
        List<SourceDatabase> own =
                databases.stream().filter(database -> database.has(ownTable)).toList();
        if (own.size() > 1) {
            throw SourceErrors.unusable("The dump holds several databases of %s. Dump one alone.".formatted(word));
        }
        if (own.isEmpty()) {
            throw SourceErrors.unusable(Stream.of(values())
                    .filter(other -> databases.stream().anyMatch(database -> database.has(other.ownTable)))
                    .map(other -> "This is a database of %s, not of %s.".formatted(other.word, word))
                    .findFirst()
                    .orElse("This is no database of %s: it has no table '%s'.".formatted(word, ownTable)));
        }
        return own.getFirst();
    }

    private List<ImportNote> notes(SourceDatabase database) {
        List<ImportNote> notes = new ArrayList<>();
        if (database.isLogMissing()) {
            notes.add(
                    ImportNote.changed(
                            "The database has no write-ahead file (-wal) beside it. If you copied it from a running panel, the latest changes are missing."));
        }
        if (!database.rows("nodes").isEmpty()) {
            notes.add(
                    ImportNote.dropped(
                            "The panel's other servers and their coefficients stay behind. Join them as workers, and import to them too."));
        }
        if (!database.rows("user_templates").isEmpty()) {
            notes.add(ImportNote.dropped("User templates stay behind. Create plans instead."));
        }
        notes.add(ImportNote.dropped(
                "Administrators' passwords, traffic history, built-in bots and subscription templates stay behind."));
        if (this == MARZBAN || this == REMNAWAVE) {
            notes.add(ImportNote.changed(
                    "To keep your shop's bot, serve it this panel's API: covey cluster update --shop-api " + word));
        }
        return notes;
    }
}
