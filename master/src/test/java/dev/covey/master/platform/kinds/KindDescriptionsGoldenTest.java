package dev.covey.master.platform.kinds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.api.RecordSchemas;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.MasterApi;
import dev.covey.model.KindDescription;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Option;
import dev.covey.model.Setting;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Writes and checks the files from which the command line derives its commands. */
final class KindDescriptionsGoldenTest {

    private static final Path DIRECTORY =
            Path.of(System.getProperty("covey.root", ".."), "cli/src/main/resources/dev/covey/cli/kinds");

    @Test
    void theCommandLineHasTheCurrentDescriptions() throws IOException {
        StringBuilder index = new StringBuilder();
        try (ApiFixture fixture = new ApiFixture()) {
            for (ResourceKind<?, ?> kind : MasterApi.kinds(fixture.dependencies())) {
                if (kind.settings().isPresent()) {
                    index.append(kind.kind().word()).append('\n');
                    check(
                            kind.kind().word() + ".json",
                            Json.tree(describe(kind)).toPrettyString() + "\n");
                }
            }
        }
        check("index.txt", index.toString());
    }

    private static void check(String name, String text) throws IOException {
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(Files.createDirectories(DIRECTORY).resolve(name), text);
        }
        assertThat(DIRECTORY.resolve(name))
                .as("rewrite it with ./dev docs")
                .content()
                .isEqualTo(text);
    }

    /** A setting without a column gets one in {@code show}. */
    private static KindDescription describe(ResourceKind<?, ?> kind) {
        Class<?> settings = kind.settings().orElseThrow();
        JsonNode request = new RecordSchemas().settingsRequest(settings, true);
        List<Option> options = new ArrayList<>();
        KindDescription declared = kind.description();
        List<Column> columns = new ArrayList<>(declared.columns());
        for (RecordComponent field : settings.getRecordComponents()) {
            Setting setting = field.getAnnotation(Setting.class);
            options.add(option(field, setting, request));
            if (setting.refersTo().length == 0
                    && columns.stream().noneMatch(each -> each.field().equals(field.getName()))) {
                String words = words(field, " ");
                columns.add(Column.of(
                                words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1),
                                field.getName(),
                                setting.format())
                        .detail());
            }
        }
        return new KindDescription(declared.summary(), columns, options, declared.verbs());
    }

    private static Option option(RecordComponent field, Setting setting, JsonNode request) {
        JsonNode schema = request.path("properties").path(field.getName());
        JsonNode type = schema.path("type");
        return new Option(
                setting.option().isEmpty() ? "--" + words(field, "-") : setting.option(),
                field.getName(),
                label(setting, schema),
                RecordSchemas.describe(field.getDeclaringRecord(), field.getName())
                                .orElseThrow()
                        + hint(setting, schema),
                (type.isArray() ? type.path(0) : type).asString(),
                setting.format(),
                setting.optionDefault(),
                setting.optionDefault().isEmpty()
                        && request.path("required")
                                .valueStream()
                                .anyMatch(name -> name.asString().equals(field.getName())),
                setting.fixed());
    }

    /** Completion offers the names of the kind that a label names. */
    private static String label(Setting setting, JsonNode schema) {
        if (setting.refersTo().length > 0) {
            return setting.refersTo()[0].name();
        }
        return switch (setting.format()) {
            case TRAFFIC, CAPACITY -> "SIZE";
            case CORES -> "N";
            case DATE -> "WHEN";
            case FILE -> "FILE";
            case PLAIN ->
                schema.has("enum") ? "WORD" : schema.path("type").asString("").equals("integer") ? "N" : "TEXT";
        };
    }

    private static String hint(Setting setting, JsonNode schema) {
        if (schema.has("enum")) {
            return schema.path("enum")
                    .valueStream()
                    .map(word -> word.asString() + (word.equals(schema.path("default")) ? " (default)" : ""))
                    .collect(Collectors.joining(" or ", " Either ", "."));
        }
        return switch (setting.format()) {
            case TRAFFIC -> " Such as 50GB.";
            case CAPACITY -> " Such as 512MiB or 10G.";
            case CORES -> " In cores, such as 2 or 0.5.";
            case DATE -> " A date, a duration such as 30d, or 'never'.";
            case FILE -> " It is read from this file.";
            case PLAIN -> schema.has("items") ? " Repeatable; '' for none." : "";
        };
    }

    private static String words(RecordComponent field, String separator) {
        return field.getName().replaceAll("[A-Z]", separator + "$0").toLowerCase(Locale.ROOT);
    }
}
