package dev.covey.importer;

import dev.covey.importer.panel.ImportNote;
import dev.covey.model.vpn.ImportReport.ImportItem;
import dev.covey.model.vpn.ImportReport.ImportOutcome;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Collects what the report says about one user or inbound. */
final class ImportEntry {
    final String name;
    final Set<ImportNote> notes = new LinkedHashSet<>();
    final boolean existed;
    ImportOutcome outcome;
    private final String detail;

    ImportEntry(String name, String detail, ImportOutcome outcome, List<ImportNote> notes) {
        this.name = name;
        this.detail = detail;
        this.outcome = outcome;
        existed = outcome == ImportOutcome.UPDATED;
        this.notes.addAll(notes);
    }

    /** Takes the entry's result of a bulk request. */
    void record(JsonNode result) {
        if (result.at("/problem/code").asString("").equals("user_deleted")) {
            outcome = ImportOutcome.SKIPPED;
            notes.add(ImportNote.dropped("The user was deleted in Covey, and stays deleted."));
        } else if (result.has("problem")) {
            outcome = ImportOutcome.REFUSED;
            notes.add(ImportNote.dropped(result.at("/problem/detail").asString("")));
            if (result.at("/problem/code").asString("").equals("port_taken")) {
                notes.add(ImportNote.dropped(
                        "Cached server lines need this port. Move the inbound that holds it with 'covey inbound update NAME --port N'."
                                + " If Covey itself holds it, use a worker with other ports (--port-base)."));
            }
        } else if (result.path("outcome").asString("").equals("unchanged")) {
            outcome = ImportOutcome.UNCHANGED;
        }
    }

    boolean losesSomething() {
        return notes.stream().anyMatch(ImportNote::lost);
    }

    ImportItem item() {
        return new ImportItem(
                name, detail, outcome, notes.stream().map(ImportNote::text).toList());
    }
}
