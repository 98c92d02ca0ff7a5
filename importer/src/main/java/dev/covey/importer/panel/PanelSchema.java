package dev.covey.importer.panel;

import dev.covey.importer.database.SourceDatabase;
import dev.covey.importer.database.SourceErrors;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tables that a reader uses.
 *
 * @param text one line for each: its name and the columns that it must have; a name alone is an optional table
 */
record PanelSchema(String text) {
    Set<String> tables() {
        return text.lines().map(line -> line.split(" ")[0]).collect(Collectors.toSet());
    }

    /** Refuses a database that lacks one of the columns. */
    void check(SourceDatabase database) {
        for (List<String> words :
                text.lines().map(line -> List.of(line.split(" "))).toList()) {
            for (String column : words.subList(1, words.size())) {
                if (!database.columns(words.getFirst()).contains(column)) {
                    throw SourceErrors.unknownVersion("it has no column %s.%s. If the panel is old, upgrade it first"
                            .formatted(words.getFirst(), column));
                }
            }
        }
    }
}
