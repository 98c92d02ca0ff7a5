package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Serves {@code docs/openapi.json}, which {@code ./dev docs} generates from the API's records. */
public final class OpenApiEndpoint {
    private OpenApiEndpoint() {}

    /** Returns the endpoint. */
    public static ApiEndpoint create() {
        try (InputStream in = OpenApiEndpoint.class.getResourceAsStream("/openapi.json")) {
            byte[] document = Objects.requireNonNull(in).readAllBytes();
            return ApiEndpoint.reads(
                    "/v1/openapi.json",
                    AccessLevel.PUBLIC,
                    EndpointDoc.reads("system", "Returns this OpenAPI document.", "application/json"),
                    _ -> ApiResponse.of(200, "application/json", document));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
