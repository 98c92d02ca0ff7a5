package dev.covey.importer;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Lets only the latest import of a panel write. An import puts its claim into a label of the panel, and removes the
 * label when it has finished. An import that finds another claim there stops, because the later one does all of its
 * work. So no lock outlives an import that was killed.
 *
 * @param first whether no import of the panel has finished yet
 * @param contested whether another import had begun, and had not finished
 */
record ImportClaim(String panel, String id, boolean first, boolean contested) {
    static final String LABEL = "panel-import";
    private static final String FIRST = "first-";

    /** Returns a new claim, given the panel as the API shows it, if it exists. */
    static ImportClaim of(String panel, Optional<JsonNode> existing) {
        return new ImportClaim(
                panel,
                IdGenerator.secure().id(),
                existing.map(old -> ImportClient.label(old, LABEL).startsWith(FIRST))
                        .orElse(true),
                existing.filter(old -> !ImportClient.label(old, LABEL).isEmpty())
                        .isPresent());
    }

    /** Returns the value of the label. */
    String text() {
        return first ? FIRST + id : id;
    }

    /** Throws if a later import has begun. */
    void require(ApiClient api) {
        JsonNode current = api.get(ImportClient.path("panels", panel)).json();
        if (!ImportClient.label(current, LABEL).equals(text())) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "Another import of '%s' has begun, and takes over from this one.".formatted(panel));
        }
    }

    /** Marks the import as finished. */
    void release(ApiClient api) {
        require(api);
        api.patch(
                ImportClient.path("panels", panel),
                Json.object().set("labels", Json.object().putNull(LABEL)));
    }
}
