package dev.covey.master.openstack;

import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What a service answered.
 *
 * @param who the service and its address, for sentences
 */
@SuppressWarnings("ArrayRecordComponent") // only read
record Reply(String who, int status, HttpHeaders headers, byte[] body) {

    private static final int LONGEST_SENTENCE = 400;

    /** Where services put their sentence: at the top, or in the one object that there is. */
    private static final List<String> SENTENCES =
            List.of("message", "faultstring", "explanation", "title");

    boolean isGood() {
        return status / 100 == 2;
    }

    /** Whether there is no such thing. */
    boolean isMissing() {
        return status == 404;
    }

    /** Whether who asked may not do that. */
    boolean isForbidden() {
        return status == 403;
    }

    /** Whether something else is under way there; asked again later, it may be done. */
    boolean isBusy() {
        return status == 409;
    }

    /** The JSON of a good answer, which has this field; throws what a bad one says. */
    JsonNode json(String field) {
        if (status / 100 == 3) {
            String where = headers.firstValue("Location").orElse("nowhere");
            throw Trouble.strange(who, "it redirects to " + shortened(where));
        }
        if (!isGood()) {
            throw Trouble.refused(refusal());
        }
        return read().filter(tree -> tree.hasNonNull(field))
                .orElseThrow(() -> Trouble.strange(who, "there is no '%s' in it".formatted(field)));
    }

    /** Who refused something, and why in its own words. */
    String refusal() {
        return who + " refuses: " + sentence();
    }

    /** What the service says about it. */
    String sentence() {
        JsonNode tree = read().orElseGet(Json::object);
        String found = sentence(tree);
        for (JsonNode part : tree.values()) {
            String inner = sentence(part);
            found = inner.isEmpty() ? found : inner;
        }
        String said = found.isEmpty() ? "no reason given" : shortened(found);
        return "%s (HTTP status %d).".formatted(said.replaceAll("\\.$", ""), status);
    }

    private static String sentence(JsonNode tree) {
        return SENTENCES.stream()
                .map(field -> tree.path(field).stringValue(""))
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("");
    }

    /** One line of bearable length. */
    static String shortened(String text) {
        String line = text.strip().replaceAll("\\s+", " ");
        return line.length() <= LONGEST_SENTENCE ? line : line.substring(0, LONGEST_SENTENCE) + "…";
    }

    private Optional<JsonNode> read() {
        try {
            return Optional.of(Json.readTree(body));
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return who + ": HTTP status " + status + ", " + body.length + " bytes";
    }
}
