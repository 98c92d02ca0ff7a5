package dev.covey.master.elastic.openstack;

import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * An HTTP response from an OpenStack service.
 *
 * @param who the service and its address, for error messages
 */
@SuppressWarnings("ArrayRecordComponent") // only read
record OpenStackResponse(String who, int status, Function<String, Optional<String>> headers, byte[] body) {

    private static final int MAX_SENTENCE = 400;

    /** Fields that may hold the error message, at the top level or one level down. */
    private static final List<String> SENTENCES = List.of("message", "faultstring", "explanation", "title");

    boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Returns whether the status is 404. */
    boolean isMissing() {
        return status == 404;
    }

    /** Returns whether the status is 403. */
    boolean isForbidden() {
        return status == 403;
    }

    /** Returns whether the status is 409, so that a later retry may succeed. */
    boolean isBusy() {
        return status == 409;
    }

    /** Parses a successful response that must contain this field; throws otherwise. */
    JsonNode json(String field) {
        if (status / 100 == 3) {
            String where = headers.apply("Location").orElse("nowhere");
            throw OpenStackProblems.unexpectedResponse(who, "it redirects to " + shortened(where));
        }
        if (!isSuccess()) {
            throw OpenStackProblems.refused(refusal());
        }
        return read().filter(tree -> tree.hasNonNull(field))
                .orElseThrow(
                        () -> OpenStackProblems.unexpectedResponse(who, "there is no '%s' in it".formatted(field)));
    }

    /** Returns an error message that names the service and quotes its reason. */
    String refusal() {
        return who + " refuses: " + errorMessage();
    }

    /** Returns the service's error message with the HTTP status. */
    String errorMessage() {
        JsonNode tree = read().orElseGet(Json::object);
        String found = errorMessage(tree);
        for (JsonNode part : tree.values()) {
            String inner = errorMessage(part);
            found = inner.isEmpty() ? found : inner;
        }
        String detail = found.isEmpty() ? "no reason given" : shortened(found);
        return "%s (HTTP status %d).".formatted(detail.replaceAll("\\.$", ""), status);
    }

    private static String errorMessage(JsonNode tree) {
        return SENTENCES.stream()
                .map(field -> tree.path(field).stringValue(""))
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("");
    }

    /** Truncates text to a single short line. */
    static String shortened(String text) {
        String line = text.strip().replaceAll("\\s+", " ");
        return line.length() <= MAX_SENTENCE ? line : line.substring(0, MAX_SENTENCE) + "…";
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
