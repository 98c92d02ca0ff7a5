package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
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
            answers 200 with a Plan; a bulk request, with its usual result. A write that destroys data \
            is refused with the code destroys_data unless it has ?destroyData=true. Reads without quorum carry \
            Covey-Stale-Seconds. x-covey-access names the role that an operation needs.\
            """;

    private static final Map<String, String> ERRORS = new TreeMap<>(Map.of(
            "400", "The request is malformed, or a value is invalid.",
            "401", "The credentials are missing or wrong.",
            "403", "The caller's role does not allow this.",
            "404", "A resource that the request names does not exist.",
            "409", "The request conflicts with the cluster's state.",
            "412", "The resource no longer has the ETag in If-Match.",
            "503", "The cluster cannot answer now. Try again after Retry-After.",
            "504", "The write may have been applied. Repeat it only with the same Request-Id.",
            "default", "Refused or failed for another reason."));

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
        components.set("responses", errorResponses());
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
        if (endpoint.access() != AccessLevel.PUBLIC) {
            security.addObject().putArray("token");
            security.addObject().putArray("session");
        }
        operation.put("x-covey-access", endpoint.access().name().toLowerCase(Locale.ROOT));
        parameters(operation.putArray("parameters"), endpoint);
        if (!doc.request().mediaType().isEmpty()) {
            ObjectNode body = operation.putObject("requestBody").put("required", true);
            content(body, doc.request());
        }
        ObjectNode responses = operation.putObject("responses");
        successes(responses, endpoint);
        errors(responses, endpoint);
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
            case "row" -> "The row's key, with its slashes encoded as %2F.";
            case "command" -> "The id that the command's stream begins with.";
            case "joinString", "loadBalancer" -> "Its id.";
            case "exit", "splitList", "userPlan" -> "Its name or id.";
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
        ObjectNode value = Json.object().put("type", parameter.type().name().toLowerCase(Locale.ROOT));
        parameter.range().ifPresent(range -> value.put("minimum", range.min()).put("maximum", range.max()));
        if (parameter.keywords().isEmpty()) {
            return added.set("schema", value);
        }
        ObjectNode words =
                added.putObject("schema").putArray("anyOf").add(value).addObject();
        parameter.keywords().forEach(words.put("type", "string").putArray("enum")::add);
        return added;
    }

    private void successes(ObjectNode responses, ApiEndpoint endpoint) {
        EndpointDoc doc = endpoint.doc();
        ObjectNode done = responses.putObject(String.valueOf(doc.status())).put("description", "Done.");
        if (!doc.response().mediaType().isEmpty()) {
            content(done, doc.response());
        }
        if (doc.has(EndpointDoc.Trait.MAY_START_OPERATION)) {
            ObjectNode started = responses.putObject("202").put("description", "An operation has started.");
            content(started, EndpointDoc.Payload.of(OperationView.class));
        }
        if (endpoint.offersPlan() && !doc.has(EndpointDoc.Trait.OWN_PLAN)) {
            ObjectNode json = responses
                    .withObjectProperty("200")
                    .put(
                            "description",
                            doc.status() == 200 ? "Done, or the plan of a dry run." : "The plan of a dry run.")
                    .withObjectProperty("content")
                    .withObjectProperty("application/json");
            ObjectNode plan = schemas.reference(PlanView.class, false);
            JsonNode usual = json.replace("schema", plan);
            if (usual != null) {
                json.putObject("schema").putArray("anyOf").add(usual).add(plan);
            }
        }
    }

    private static void errors(ObjectNode responses, ApiEndpoint endpoint) {
        for (String status : ERRORS.keySet()) {
            if (isExpected(status, endpoint)) {
                responses.putObject(status).put("$ref", "#/components/responses/" + status);
            }
        }
    }

    private static boolean isExpected(String status, ApiEndpoint endpoint) {
        boolean writes = !endpoint.route().method().safe() && endpoint.reach() == ForwardingPolicy.ACTIVE;
        return switch (status) {
            case "400", "503" -> endpoint.route().template().startsWith("/v1/");
            case "401" -> endpoint.access() != AccessLevel.PUBLIC;
            case "403" -> endpoint.access().role() != AccessRole.VIEWER;
            case "404" -> writes || endpoint.route().template().contains("{");
            case "409", "504" -> writes;
            case "412" -> endpoint.doc().has(EndpointDoc.Trait.CONDITIONAL);
            default -> true;
        };
    }

    private ObjectNode errorResponses() {
        ObjectNode all = Json.object();
        ERRORS.forEach((status, description) -> all.putObject(status)
                .put("description", description)
                .putObject("content")
                .putObject("application/problem+json")
                .set("schema", schemas.reference(ProblemResponses.ProblemView.class, false)));
        return all;
    }

    private void content(ObjectNode node, EndpointDoc.Payload payload) {
        node.putObject("content")
                .putObject(payload.mediaType().split(";", 2)[0])
                .set(
                        "schema",
                        payload.type()
                                .map(type -> schemas.reference(type, payload.shape()))
                                .orElseGet(() -> unstructured(payload.mediaType())));
    }

    private static ObjectNode unstructured(String mediaType) {
        return switch (mediaType) {
            case "application/json" -> Json.object().put("type", "object").put("additionalProperties", true);
            case "application/octet-stream", "application/gzip" ->
                Json.object().put("type", "string").put("format", "binary");
            default -> Json.object().put("type", "string");
        };
    }
}
