package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes the document. */
public final class OpenApiDocument {

    private static final Pattern VARIABLE = Pattern.compile("\\{([A-Za-z]+)}");
    private static final String NAMED = "/v1/clusters/{name}/{id}";

    private final RecordSchemas schemas = new RecordSchemas();

    private OpenApiDocument() {}

    /** The document of some endpoints. */
    public static ObjectNode of(List<ApiEndpoint> endpoints) {
        return new OpenApiDocument().build(endpoints);
    }

    private ObjectNode build(List<ApiEndpoint> endpoints) {
        ObjectNode document = Json.object();
        document.put("openapi", "3.1.0");
        document.putObject("info")
                .put("title", "Covey")
                .put("version", "1")
                .put(
                        "description",
                        "Every path under /v1/clusters/self is also available under"
                            + " /v1/clusters/{name}/{id}, where the id selects the cluster. Errors"
                            + " are problem details (RFC 9457) with a stable code. ETag and"
                            + " If-Match carry revisions. Request-Id makes a write safe to retry."
                            + " Lists with ?watch=true are streams of server-sent events, resumable"
                            + " with Last-Event-ID. Reads without quorum carry"
                            + " Covey-Stale-Seconds.");
        ObjectNode paths = document.putObject("paths");
        endpoints.forEach(endpoint -> path(paths, endpoint, endpoint.route().template(), ""));
        endpoints.stream()
                .filter(e -> e.route().template().startsWith(ApiEndpoint.SELF))
                .forEach(e -> path(paths, e, named(e.route().template()), "Named"));
        ObjectNode components = document.putObject("components");
        components.set("schemas", schemas.all());
        ObjectNode schemes = components.putObject("securitySchemes");
        schemes.putObject("token").put("type", "http").put("scheme", "bearer");
        schemes.putObject("session")
                .put("type", "apiKey")
                .put("in", "cookie")
                .put("name", "covey_session");
        return document;
    }

    /** The path by name and id of what is below the alias. */
    private static String named(String template) {
        return NAMED + template.substring(ApiEndpoint.SELF.length());
    }

    private void path(ObjectNode paths, ApiEndpoint endpoint, String template, String suffix) {
        ObjectNode path =
                paths.has(template) ? (ObjectNode) paths.get(template) : paths.putObject(template);
        RequestMethod method = endpoint.route().method();
        String word = method.name().toLowerCase(Locale.ROOT);
        if (path.has(word)) {
            return; // any cluster's own path says more than the alias of this one
        }
        ObjectNode operation = path.putObject(word);
        EndpointDoc doc = endpoint.doc();
        operation.putArray("tags").add(doc.tag());
        operation.put("summary", doc.summary());
        operation.put("operationId", id(endpoint) + suffix);
        if (endpoint.access() == AccessLevel.PUBLIC || endpoint.access() == AccessLevel.NEARBY) {
            operation.putArray("security");
        } else {
            ArrayNode security = operation.putArray("security");
            security.addObject().putArray("token");
            security.addObject().putArray("session");
        }
        operation.put("x-covey-access", endpoint.access().name().toLowerCase(Locale.ROOT));
        parameters(operation.putArray("parameters"), endpoint, template);
        if (!doc.request().mediaType().isEmpty()) {
            ObjectNode body = operation.putObject("requestBody").put("required", true);
            content(body, doc.request());
        }
        answers(operation.putObject("responses"), doc);
    }

    private static String id(ApiEndpoint endpoint) {
        StringBuilder id =
                new StringBuilder(endpoint.route().method().name().toLowerCase(Locale.ROOT));
        String plain =
                endpoint.route()
                        .template()
                        .replace(ApiEndpoint.SELF, "/cluster")
                        .replace("/v1/", "/")
                        .replaceAll("\\{[A-Za-z]+}", "one");
        for (String word : plain.split("[/:.\\-]")) {
            if (!word.isEmpty()) {
                id.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
            }
        }
        return id.toString();
    }

    private static void parameters(ArrayNode parameters, ApiEndpoint endpoint, String template) {
        Matcher variables = VARIABLE.matcher(template);
        while (variables.find()) {
            parameter(parameters, variables.group(1), "path", "string").put("required", true);
        }
        RequestMethod method = endpoint.route().method();
        if (endpoint.doc().response().list() && method == RequestMethod.GET) {
            parameter(parameters, "limit", "query", "integer");
            parameter(parameters, "continue", "query", "string");
            parameter(parameters, "q", "query", "string");
            parameter(parameters, "watch", "query", "boolean");
            parameter(parameters, "Last-Event-ID", "header", "string");
        }
        if (method.safe()) {
            parameter(parameters, "Covey-Allow-Stale", "header", "boolean");
            parameter(parameters, "Covey-Least-Revision", "header", "integer");
        } else {
            parameter(parameters, "Request-Id", "header", "string");
            parameter(parameters, "If-Match", "header", "string");
        }
        if (endpoint.doc().offersPlan()) {
            parameter(parameters, "plan", "query", "boolean");
        }
    }

    private static ObjectNode parameter(ArrayNode parameters, String name, String in, String type) {
        ObjectNode parameter = parameters.addObject().put("name", name).put("in", in);
        parameter.putObject("schema").put("type", type);
        return parameter;
    }

    private void answers(ObjectNode answers, EndpointDoc doc) {
        ObjectNode good =
                answers.putObject(String.valueOf(doc.status())).put("description", "Done.");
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
                                .map(type -> schemas.reference(type, payload.list()))
                                .orElse(Json.object().put("type", "string")));
    }
}
