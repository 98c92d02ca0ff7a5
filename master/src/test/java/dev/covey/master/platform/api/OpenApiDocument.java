package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the OpenAPI document from what the endpoints declare. */
public final class OpenApiDocument {

    private static final Pattern VARIABLE = Pattern.compile("\\{([A-Za-z]+)}");
    private static final String ANY_CLUSTER = "/v1/clusters/{name}/{id}";
    private static final String INTRODUCTION = """
            Every path under /v1/clusters/self is also available under /v1/clusters/{name}/{id}, \
            where the id selects this cluster or a linked one. Errors are problem details (RFC 9457) \
            with a stable code. Unknown parameters and fields are refused. With ?plan=true a write \
            answers 200 with the schema that its x-covey-plan names. Reads without quorum carry \
            Covey-Stale-Seconds. x-covey-access names the role that an operation needs.\
            """;

    private final RecordSchemas schemas = new RecordSchemas();

    private OpenApiDocument() {}

    /** The document of some endpoints, without those for nodes. */
    public static ObjectNode of(List<ApiEndpoint> endpoints) {
        return new OpenApiDocument().build(endpoints);
    }

    private ObjectNode build(List<ApiEndpoint> endpoints) {
        ObjectNode document = Json.object();
        document.put("openapi", "3.1.0");
        document.putObject("info").put("title", "Covey").put("version", "1").put("description", INTRODUCTION);
        ObjectNode paths = document.putObject("paths");
        endpoints.stream()
                .filter(endpoint -> !endpoint.doc().has(EndpointDoc.Trait.FOR_NODES))
                .forEach(endpoint -> operation(paths, endpoint));
        ObjectNode components = document.putObject("components");
        components.set("schemas", schemas.all());
        ObjectNode schemes = components.putObject("securitySchemes");
        schemes.putObject("token").put("type", "http").put("scheme", "bearer");
        schemes.putObject("session").put("type", "apiKey").put("in", "cookie").put("name", "covey_session");
        return document;
    }

    private void operation(ObjectNode paths, ApiEndpoint endpoint) {
        ObjectNode operation = paths.withObjectProperty(endpoint.route().template())
                .putObject(endpoint.route().method().name().toLowerCase(Locale.ROOT));
        EndpointDoc doc = endpoint.doc();
        operation.putArray("tags").add(doc.tag());
        operation.put("summary", doc.summary());
        operation.put("operationId", id(endpoint));
        ArrayNode security = operation.putArray("security");
        if (endpoint.access() != AccessLevel.PUBLIC && endpoint.access() != AccessLevel.NEARBY) {
            security.addObject().putArray("token");
            security.addObject().putArray("session");
        }
        operation.put("x-covey-access", endpoint.access().name().toLowerCase(Locale.ROOT));
        if (endpoint.offersPlan() && !doc.has(EndpointDoc.Trait.OWN_PLAN)) {
            operation.set("x-covey-plan", schemas.reference(PlanView.class, false));
        }
        parameters(operation.putArray("parameters"), endpoint);
        if (!doc.request().mediaType().isEmpty()) {
            ObjectNode body = operation.putObject("requestBody").put("required", true);
            content(body, doc.request());
        }
        answers(operation.putObject("responses"), doc);
    }

    /** Returns a verb and the nouns of the path, such as listUsers or rollbackVolumeSnapshot. */
    private static String id(ApiEndpoint endpoint) {
        String[] parts = endpoint.route().template().split(":");
        String path = parts[0].equals(ApiEndpoint.SELF)
                ? "own-cluster"
                : parts[0].replace(ApiEndpoint.SELF, "")
                        .replace(ANY_CLUSTER, "/cluster")
                        .replace("/v1/", "/")
                        .replaceAll("/\\{\\w+}", "#");
        RequestMethod method = endpoint.route().method();
        boolean creates = method == RequestMethod.POST && !path.endsWith("#");
        String verb = switch (method) {
            case GET, HEAD -> endpoint.doc().response().shape() == EndpointDoc.Shape.LIST ? "list" : "get";
            case POST -> parts.length > 1 ? parts[1] : creates ? "create" : "sendTo";
            case PUT -> "set";
            case PATCH -> "update";
            default -> "delete";
        };
        String nouns = (creates && parts.length == 1 ? path + "#" : path)
                .replace("ies#", "y")
                .replaceAll("s?#", "");
        return verb
                + Pattern.compile("(?:^/?|[/.-])(\\w)")
                        .matcher(nouns)
                        .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
    }

    private static void parameters(ArrayNode all, ApiEndpoint endpoint) {
        Matcher variables = VARIABLE.matcher(endpoint.route().template());
        while (variables.find()) {
            String name = variables.group(1);
            add(all, "path", QueryParameter.text(name, describeVariable(name))).put("required", true);
        }
        endpoint.parameters().forEach(parameter -> add(all, "query", parameter));
        headers(endpoint).forEach(header -> add(all, "header", header));
    }

    private static String describeVariable(String name) {
        return switch (name) {
            case "name" -> "The cluster's name, or a former one.";
            case "id" -> "The cluster's id, which decides.";
            case "command" -> "The id that the command's stream begins with.";
            case "joinString", "loadbalancer" -> "Its id.";
            case "repository", "snapshot" -> "Its name.";
            case "token" -> "An API token's name or id, or a subscription's secret.";
            default -> "The %s's name or id.".formatted(name);
        };
    }

    private static List<QueryParameter> headers(ApiEndpoint endpoint) {
        List<QueryParameter> headers = new ArrayList<>();
        if (endpoint.parameters().contains(ListHandler.WATCH)) {
            headers.add(QueryParameter.text("Last-Event-ID", "Resumes a stream after this event."));
        }
        if (endpoint.route().method().safe() && endpoint.access() != AccessLevel.PUBLIC) {
            headers.add(QueryParameter.flag("Covey-Allow-Stale", "False refuses a read that no quorum confirms."));
            headers.add(QueryParameter.number("Covey-Least-Revision", "Refuses a read of an older revision."));
        }
        if (!endpoint.route().method().safe() && endpoint.reach() == ForwardingPolicy.ACTIVE) {
            headers.add(QueryParameter.text("Request-Id", "Makes the write safe to repeat."));
        }
        if (endpoint.doc().has(EndpointDoc.Trait.CONDITIONAL)) {
            headers.add(
                    QueryParameter.text("If-Match", "Refuses the write with 412 unless the resource has this ETag."));
        }
        return headers;
    }

    private static ObjectNode add(ArrayNode all, String place, QueryParameter parameter) {
        ObjectNode added = all.addObject()
                .put("name", parameter.name())
                .put("in", place)
                .put("description", parameter.description());
        added.putObject("schema").put("type", parameter.type().name().toLowerCase(Locale.ROOT));
        return added;
    }

    private void answers(ObjectNode answers, EndpointDoc doc) {
        ObjectNode good = answers.putObject(String.valueOf(doc.status())).put("description", "Done.");
        if (!doc.response().mediaType().isEmpty()) {
            content(good, doc.response());
        }
        ObjectNode refused = answers.putObject("default").put("description", "Refused.");
        refused.putObject("content")
                .putObject("application/problem+json")
                .set("schema", schemas.reference(ProblemResponses.ProblemView.class, false));
    }

    private void content(ObjectNode node, EndpointDoc.Payload payload) {
        node.putObject("content")
                .putObject(payload.mediaType().split(";", 2)[0])
                .set(
                        "schema",
                        payload.type()
                                .map(type -> schemas.reference(type, payload.shape()))
                                .orElse(Json.object().put("type", "string")));
    }
}
