package dev.covey.master.api.openapi;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Serves {@code docs/openapi.json}, which {@code ./dev docs} generates from the API's records. */
public final class OpenApiEndpoint {
    private OpenApiEndpoint() {}

    /** Returns the endpoint. */
    public static Endpoint create() {
        try (InputStream in = OpenApiEndpoint.class.getResourceAsStream("/openapi.json")) {
            byte[] document = Objects.requireNonNull(in).readAllBytes();
            return Endpoint.reads(
                    "/v1/openapi.json",
                    Access.PUBLIC,
                    Doc.reads("system", "Returns this OpenAPI document.", "application/json"),
                    _ -> Response.of(200, "application/json", document));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
