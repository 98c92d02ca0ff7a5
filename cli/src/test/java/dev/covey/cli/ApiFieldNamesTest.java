package dev.covey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.cluster.OperationCommands;
import dev.covey.cli.command.elastic.ClusterSummary;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/** Checks the field names that stay strings, in summaries and annotations, against the OpenAPI document. */
final class ApiFieldNamesTest {

    private static final JsonNode API = read();
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w.]+)");

    @Test
    void everyColumnOfASummaryNamesFieldsOfTheApi() {
        Api.Cluster elastic = new Api.Cluster().elastic(new Api.Elastic());

        assertThat(unknown("Cluster", ClusterSummary.of(new Api.Cluster()).columns()))
                .isEmpty();
        assertThat(unknown("Cluster", ClusterSummary.of(elastic).columns())).isEmpty();
        assertThat(unknown("Operation", OperationCommands.summary().columns())).isEmpty();
    }

    @Test
    void aWrongFieldInAColumnIsFound() {
        List<Column> columns = List.of(Column.of("A", "status.stat"), Column.of("B", "links", "{number} {adress}"));

        assertThat(unknown("Node", columns)).containsExactly("status.stat", "links.adress");
    }

    @Test
    void everyApiFieldOfAnOptionIsPartOfARequest() {
        List<JsonNode> bodies = API.findValues("requestBody").stream()
                .map(body -> body.at("/content/application~1json/schema"))
                .toList();
        List<String> parameters = API.path("paths").findValues("parameters").stream()
                .flatMap(JsonNode::valueStream)
                .map(parameter -> parameter.path("name").asString(""))
                .toList();

        assertThat(CliFactory.commands(InstantSource.fixed(Instant.EPOCH)).values().stream()
                        .flatMap(command -> declaredFields(command.get())))
                .isNotEmpty()
                // The refusals of a firewall test name a query parameter by the field of the verdict.
                .filteredOn(field -> !field.equals(Api.FirewallVerdict.DESTINATION))
                .filteredOn(
                        field -> !parameters.contains(field) && bodies.stream().noneMatch(body -> has(body, field)))
                .isEmpty();
    }

    private static Stream<String> declaredFields(CommandLine command) {
        Stream<String> own = command.getCommandSpec().args().stream()
                .flatMap(argument -> argument.userObject() instanceof AnnotatedElement source
                        ? Stream.ofNullable(source.getAnnotation(ApiField.class))
                        : Stream.empty())
                .flatMap(declared -> Stream.of(declared.value()));
        return Stream.concat(
                own, command.getSubcommands().values().stream().flatMap(ApiFieldNamesTest::declaredFields));
    }

    private static List<String> unknown(String schema, List<Column> columns) {
        List<String> paths = new ArrayList<>();
        for (Column column : columns) {
            String prefix = column.field().isEmpty() ? "" : column.field() + ".";
            paths.add(column.field());
            PLACEHOLDER.matcher(column.template()).results().forEach(field -> paths.add(prefix + field.group(1)));
            PLACEHOLDER.matcher(column.whenEmpty()).results().forEach(field -> paths.add(field.group(1)));
        }
        return paths.stream()
                .filter(path -> !path.isEmpty() && !has(API.at("/components/schemas/" + schema), path))
                .toList();
    }

    private static boolean has(JsonNode schema, String path) {
        JsonNode found = schema;
        for (String field : path.split("\\.")) {
            found = object(found).path("properties").path(field);
        }
        return !found.isMissingNode();
    }

    /** Follows references, lists and alternatives for null. */
    private static JsonNode object(JsonNode schema) {
        if (schema.has("$ref")) {
            return object(API.at(schema.path("$ref").asString().substring(1)));
        }
        if (schema.has("anyOf")) {
            return object(schema.at("/anyOf/1"));
        }
        return schema.has("items") ? object(schema.path("items")) : schema;
    }

    private static JsonNode read() {
        try {
            return Json.readTree(
                    Files.readAllBytes(Path.of(System.getProperty("covey.root", ".."), "docs/openapi.json")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
