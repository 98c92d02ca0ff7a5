package dev.covey.master.platform.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.MasterApi;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

final class OpenApiGoldenTest {
    private static final Path GOLDEN = Path.of(System.getProperty("covey.root", ".."), "docs/openapi.json");

    private final ApiFixture fixture = new ApiFixture();
    private final List<ApiEndpoint> endpoints = MasterApi.endpoints(fixture.dependencies());
    private final ObjectNode document = OpenApiDocument.of(endpoints);

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void theDocumentMatchesTheGoldenFile() throws IOException {
        String text = document.toPrettyString().replace("\r\n", "\n") + "\n";
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(GOLDEN, text);
        }
        assertThat(GOLDEN).as("rewrite it with ./dev docs").content().isEqualTo(text);
    }

    @Test
    void everyPublicRouteIsInTheDocumentOnce() {
        Set<String> routes = new TreeSet<>();
        for (ApiEndpoint endpoint : endpoints) {
            String method = endpoint.route().method().name().toLowerCase(Locale.ROOT);
            String template = endpoint.route().template();
            if (!endpoint.doc().has(EndpointDoc.Trait.FOR_NODES)) {
                routes.add(method + " " + template);
            }
        }
        Set<String> documented = new TreeSet<>();
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue().propertyNames().forEach(m -> documented.add(m + " " + path.getKey())));
        assertThat(documented).isEqualTo(routes);
    }

    @Test
    void everyReferenceResolvesAndEverySchemaIsUsed() {
        JsonNode schemas = document.path("components").path("schemas");
        Set<String> used = new TreeSet<>();
        Matcher references = Pattern.compile("#/components/schemas/([A-Za-z]+)").matcher(Json.text(document));
        while (references.find()) {
            used.add(references.group(1));
        }
        assertThat(used).isEqualTo(new TreeSet<>(schemas.propertyNames()));
    }

    @Test
    void everyFieldOfARequestIsDescribed() {
        Set<String> undescribed = new TreeSet<>();
        for (JsonNode body : document.findValues("requestBody")) {
            for (String reference : body.findValuesAsString("$ref")) {
                collectUndescribed(
                        reference, document.at(reference.substring(1)).path("properties"), undescribed);
            }
        }
        assertThat(undescribed).as("add @param tags to their records").isEmpty();
    }

    private static void collectUndescribed(String owner, JsonNode fields, Set<String> found) {
        for (var field : fields.properties()) {
            String name = owner + "." + field.getKey();
            if (!field.getValue().has("description")) {
                found.add(name);
            }
            field.getValue().findValues("properties").forEach(inner -> collectUndescribed(name, inner, found));
        }
    }

    @Test
    void operationIdsAreUnique() {
        Set<String> ids = new TreeSet<>();
        document.path("paths")
                .forEach(path -> path.forEach(operation -> assertThat(
                                ids.add(operation.path("operationId").asString()))
                        .as(operation.path("operationId").asString())
                        .isTrue()));
        assertThat(ids).isNotEmpty();
    }
}
