package dev.covey.cli.client;

import dev.covey.cli.json.JsonSource;
import dev.covey.model.json.Json;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A response from a master's API.
 *
 * @param staleSeconds how old the answer may be, when there is no quorum
 */
@SuppressWarnings("ArrayRecordComponent") // read once, never compared
public record ApiReply(int status, byte[] body, Optional<String> staleSeconds) implements JsonSource {

    /** The body as JSON; an empty one is null. */
    @Override
    public JsonNode json() {
        return body.length == 0 ? Json.readTree(Json.utf8("null")) : Json.readTree(body);
    }
}
