package dev.covey.cli.client;

import dev.covey.cli.output.CellFormatter;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads the JSON fields that only some refusals have. The OpenAPI document does not describe them. */
public record ProblemDetails(JsonNode problem) {

    /** Returns the name of the refused field. */
    public String field() {
        return problem.path("field").asString("");
    }

    /** Returns why the field is refused, or an empty text if the refusal is not about a field. */
    public String reason() {
        return problem.path("reason").asString("");
    }

    /** Returns the host key that an SSH server presented. */
    public String hostKey() {
        return problem.path("hostKey").asString("");
    }

    /** Returns the type of that host key, as in the name of its file. */
    public String hostKeyType() {
        return problem.path("hostKeyType").asString("");
    }

    String documentation() {
        return problem.path("documentation").asString("");
    }

    List<String> destroys() {
        return CellFormatter.texts(problem.path("destroys"));
    }
}
