package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests and fields of one kind, as the master's OpenAPI document describes them. */
final class KindSchema {

    /** A request that takes a JSON body. Its path is the document's template. */
    record WriteRequest(String path, OpenApiSchema body, boolean conditional) {

        boolean takes(String field) {
            return body.fields().contains(field);
        }

        List<String> missing(DeclaredKind kind, ObjectNode fields) {
            return body.required().stream()
                    .filter(field -> !(kind.isNamed() && field.equals(Api.Resource.NAME)) && !fields.hasNonNull(field))
                    .toList();
        }
    }

    private static final String JSON = "/content/application~1json/schema";

    private final DeclaredKind kind;
    private final List<WriteRequest> creates;
    private final Optional<WriteRequest> update;
    private final OpenApiSchema view;
    private final Map<String, Optional<String>> pointers = new HashMap<>();
    private final Map<String, OpenApiSchema> fields = new LinkedHashMap<>();

    KindSchema(JsonNode document, DeclaredKind kind) {
        this.kind = kind;
        creates = kind.createPaths().stream()
                .flatMap(path -> request(document, path, kind.isReplaced() ? "put" : "post").stream())
                .toList();
        Pattern item = Pattern.compile(Pattern.quote(kind.path()) + "(/\\{\\w+})+");
        boolean single = !kind.isNamed();
        update = document.path("paths").propertyNames().stream()
                .filter(path ->
                        single ? path.equals(kind.path()) : item.matcher(path).matches())
                .flatMap(path -> request(document, path, kind.isReplaced() ? "put" : "patch").stream())
                .findFirst();
        var answer = OpenApiSchema.of(
                document, document.path("paths").path(kind.readPath()).at("/get/responses/200" + JSON));
        view = single
                ? answer.at(kind.section())
                : answer.field(Api.ResourceList.ITEMS).items();
        Stream.concat(creates.stream(), update.stream())
                .map(WriteRequest::body)
                .forEach(body -> body.fields().forEach(name -> fields.putIfAbsent(name, body.field(name))));
        if (!single) {
            fields.remove(Api.Resource.NAME);
        }
        fields.keySet().removeAll(kind.excludedFields());
    }

    private static Optional<WriteRequest> request(JsonNode document, String path, String method) {
        JsonNode operation = document.path("paths").path(path).path(method);
        boolean conditional = operation
                .path("parameters")
                .valueStream()
                .anyMatch(parameter -> parameter.path("name").asString("").equals("If-Match"));
        var body = OpenApiSchema.of(document, operation.at("/requestBody" + JSON));
        return body.exists() ? Optional.of(new WriteRequest(path, body, conditional)) : Optional.empty();
    }

    /** Returns the fields that a manifest can set, without its kind and name. */
    Map<String, OpenApiSchema> fields() {
        return fields;
    }

    List<WriteRequest> creates() {
        return creates;
    }

    boolean isRequired(String field) {
        return creates.size() == 1 && creates.getFirst().body().required().contains(field);
    }

    boolean isUpdatable(String field) {
        return update.filter(request -> request.takes(field)).isPresent();
    }

    boolean isConditional() {
        return update.filter(WriteRequest::conditional).isPresent();
    }

    /** Returns where a response shows the field, or nothing if the API never returns it. */
    Optional<String> pointer(String field) {
        return pointers.computeIfAbsent(
                field,
                _ -> kind.pointers(field).stream()
                        .filter(pointer -> view.at(pointer).exists())
                        .findFirst());
    }
}
