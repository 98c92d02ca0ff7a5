package dev.covey.master.platform.http;

import dev.covey.model.Problem;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Converts problems to HTTP error responses (RFC 9457). This is the only place that maps them to status codes. */
public final class ProblemResponses {

    private static final String TYPE = "application/problem+json";

    private ProblemResponses() {}

    /** Returns the error response for a problem. */
    public static ApiResponse response(Problem problem) {
        return response(problem, Optional.empty());
    }

    /** Returns the error response for a problem, with the path of a page that helps with it. */
    public static ApiResponse response(Problem problem, Optional<String> documentation) {
        ObjectNode details = details(problem);
        documentation.ifPresent(path -> details.put("documentation", path));
        ApiResponse response = ApiResponse.of(status(problem), TYPE, Json.bytes(details));
        return switch (problem) {
            case Problem.Unavailable(String _, Duration retryAfter) ->
                response.with("Retry-After", seconds(retryAfter));
            case Problem.LimitReached _ -> response.with("Retry-After", "60");
            case Problem.Unauthenticated _ -> response.with("WWW-Authenticate", "Bearer realm=\"covey\"");
            case Problem.Invalid _,
                    Problem.Malformed _,
                    Problem.NotFound _,
                    Problem.AlreadyExists _,
                    Problem.RevisionMismatch _,
                    Problem.Conflict _,
                    Problem.DestroysData _,
                    Problem.Forbidden _,
                    Problem.Locked _,
                    Problem.Unknown _,
                    Problem.Failed _ -> response;
        };
    }

    /** Returns a 500 response. The details go only to the log. */
    public static ApiResponse internal() {
        ObjectNode details = Json.object();
        details.put("type", "urn:covey:problem:internal");
        details.put("title", title(500));
        details.put("status", 500);
        details.put("code", "internal");
        details.put("detail", "Internal server error. See the server's log for details.");
        return ApiResponse.of(500, TYPE, Json.bytes(details));
    }

    /** Returns the HTTP status for a problem. */
    public static int status(Problem problem) {
        return switch (problem) {
            case Problem.Invalid _ -> 400;
            case Problem.Malformed malformed -> status(malformed.code());
            case Problem.Unauthenticated _ -> 401;
            case Problem.Forbidden _ -> 403;
            case Problem.NotFound _ -> 404;
            case Problem.AlreadyExists _, Problem.Conflict _, Problem.DestroysData _ -> 409;
            case Problem.RevisionMismatch _ -> 412;
            case Problem.Locked _ -> 423;
            case Problem.LimitReached limit -> limit.code().equals("quota") ? 507 : 429;
            case Problem.Failed _ -> 502;
            case Problem.Unavailable _ -> 503;
            case Problem.Unknown _ -> 504;
        };
    }

    /** Returns the response body for a problem. */
    public static ObjectNode details(Problem problem) {
        ObjectNode details = Json.tree(view(problem));
        switch (problem) {
            case Problem.Invalid(String field, String reason) ->
                details.put("field", field).put("reason", reason);
            case Problem.NotFound(var kind, String name) ->
                details.put("kind", kind.word()).put("name", name);
            case Problem.AlreadyExists(var kind, String name) ->
                details.put("kind", kind.word()).put("name", name);
            case Problem.RevisionMismatch(var key, long expected, long found) ->
                details.put("resource", key.toString())
                        .put("expectedRevision", expected)
                        .put("revision", found);
            case Problem.DestroysData(List<String> losses) -> losses.forEach(details.putArray("destroys")::add);
            case Problem.Locked(String operation, String _) -> details.put("operation", operation);
            case Problem.Unknown(String requestId) -> details.put("requestId", requestId);
            case Problem.Unavailable(String _, Duration retryAfter) ->
                details.put("retryAfterSeconds", Math.max(1, retryAfter.toSeconds()));
            case Problem.Malformed _,
                    Problem.Conflict _,
                    Problem.Unauthenticated _,
                    Problem.Forbidden _,
                    Problem.LimitReached _,
                    Problem.Failed _ -> {}
        }
        return details;
    }

    /** Returns the fields that every problem has. */
    public static ProblemView view(Problem problem) {
        int status = status(problem);
        return new ProblemView(
                "urn:covey:problem:" + problem.code(), title(status), status, problem.code(), problem.message());
    }

    private static int status(String code) {
        return switch (code) {
            case HttpErrors.NOT_FOUND, HttpErrors.NO_SUCH_PATH -> 404;
            case HttpErrors.METHOD_NOT_ALLOWED -> 405;
            case HttpErrors.TOO_LARGE -> 413;
            case HttpErrors.UNSUPPORTED_MEDIA_TYPE -> 415;
            default -> 400;
        };
    }

    private static String title(int status) {
        return switch (status) {
            case 400 -> "Bad request";
            case 401 -> "Unauthorized";
            case 403 -> "Forbidden";
            case 404 -> "Not found";
            case 405 -> "Method not allowed";
            case 409 -> "Conflict";
            case 412 -> "Precondition failed";
            case 413 -> "Content too large";
            case 415 -> "Unsupported media type";
            case 423 -> "Locked";
            case 429 -> "Too many requests";
            case 502 -> "Bad gateway";
            case 503 -> "Unavailable";
            case 504 -> "Outcome unknown";
            case 507 -> "Insufficient storage";
            default -> "Error";
        };
    }

    private static String seconds(Duration time) {
        return String.valueOf(Math.max(1, time.toSeconds()));
    }

    /** The members that all problem details have (RFC 9457); some codes add more. */
    public record ProblemView(String type, String title, int status, String code, String detail) {}
}
