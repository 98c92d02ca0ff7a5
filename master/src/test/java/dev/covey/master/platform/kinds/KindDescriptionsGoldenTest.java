package dev.covey.master.platform.kinds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.elastic.settings.ApplicationKind;
import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.platform.api.RecordSchemas;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.MasterApi;
import dev.covey.model.FlattenedFields;
import dev.covey.model.KindDescription;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Option;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes and checks the files from which the command line derives its commands. */
final class KindDescriptionsGoldenTest {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w.]+)");
    private static final Option NAME =
            new Option("--name", "name", "NEW", "New name.", "string", ValueFormat.PLAIN, "", false, KindWrite.UPDATE);
    private static final Path DIRECTORY =
            Path.of(System.getProperty("covey.root", ".."), "cli/src/main/resources/dev/covey/cli/kinds");

    @Test
    void theCommandLineHasTheCurrentDescriptions() throws IOException {
        StringBuilder index = new StringBuilder();
        try (ApiFixture fixture = new ApiFixture()) {
            for (ResourceKind<?, ?> kind : MasterApi.kinds(fixture.dependencies())) {
                if (!kind.description().columns().isEmpty()) {
                    String command = kind.kind().word().replace("-", "");
                    index.append(command).append('\n');
                    check(command + ".json", text(Json.tree(describe(kind))));
                }
            }
        }
        check("index.txt", index.toString());
        checkElastic("cluster", ElasticSettings.class);
        for (ApplicationKind kind : ApplicationKind.values()) {
            checkElastic(kind.noun(), kind.settings());
        }
    }

    /** These commands are written by hand. Only their options are derived, and the groups of those in the help. */
    private static void checkElastic(String command, Class<?> settings) throws IOException {
        List<SettingField> fields = SettingField.of(settings);
        ObjectNode description = Json.tree(
                new KindDescription("", List.of(), options(fields, ""), List.of(), List.of(), List.of(), false));
        ArrayNode groups = description.putArray("groups");
        for (ElasticOptionGroup group : ElasticOptionGroup.values()) {
            ArrayNode names = groups.addObject().put("heading", group.heading()).putArray("fields");
            fields.stream()
                    .filter(field -> ElasticOptionGroup.of(field) == group)
                    .map(SettingField::name)
                    .forEach(names::add);
        }
        check(command + ".json", text(description));
    }

    /** A misspelled field would only leave its column empty. */
    @Test
    void columnsNameOnlyFieldsOfTheView() {
        try (ApiFixture fixture = new ApiFixture()) {
            for (ResourceKind<?, ?> kind : MasterApi.kinds(fixture.dependencies())) {
                assertThat(kind.description().columns().stream().flatMap(KindDescriptionsGoldenTest::paths))
                        .as(kind.kind().word())
                        .allMatch(path -> has(kind.view(), path));
            }
        }
    }

    private static Stream<String> paths(Column column) {
        String prefix = column.field().isEmpty() ? "" : column.field() + ".";
        return PLACEHOLDER
                .matcher("{%s}%s%s"
                        .formatted(column.field(), column.template().replace("{", "{" + prefix), column.whenEmpty()))
                .results()
                .map(found -> found.group(1));
    }

    private static boolean has(Type type, String path) {
        if (type instanceof ParameterizedType generic) {
            return generic.getRawType() == Map.class || has(generic.getActualTypeArguments()[0], path);
        }
        String[] steps = path.split("\\.", 2);
        return type instanceof Class<?> view
                && view.isRecord()
                && Stream.of(view.getRecordComponents())
                        .anyMatch(field -> field.getAccessor().isAnnotationPresent(FlattenedFields.class)
                                ? has(field.getGenericType(), path)
                                : jsonName(field).equals(steps[0])
                                        && (steps.length == 1 || has(field.getGenericType(), steps[1])));
    }

    private static String jsonName(RecordComponent field) {
        JsonProperty renamed = field.getAccessor().getAnnotation(JsonProperty.class);
        return renamed == null ? field.getName() : renamed.value();
    }

    /** Writes one column, option or verb per line. */
    private static String text(JsonNode description) {
        return description
                .propertyStream()
                .map(part -> "\"%s\": %s".formatted(part.getKey(), lines(part.getValue())))
                .collect(Collectors.joining(",\n  ", "{\n  ", "\n}\n"));
    }

    private static String lines(JsonNode list) {
        return list.isEmpty()
                ? list.toString()
                : list.valueStream().map(Json::text).collect(Collectors.joining(",\n    ", "[\n    ", "\n  ]"));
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

    /** A write gets a command only if it says what it has done and has options for its request. */
    private static KindDescription describe(ResourceKind<?, ?> kind) {
        KindDescription declared = kind.description();
        List<Column> columns = new ArrayList<>(declared.columns());
        List<Option> options = new ArrayList<>();
        kind.settings().ifPresent(settings -> addSettings(SettingField.of(settings), kind.view(), options, columns));
        List<String> withOptions = declared.verbs().stream()
                .map(Verb::name)
                .filter(verb -> fields(kind, verb).anyMatch(field -> field.isAnnotationPresent(RequestOption.class)))
                .toList();
        for (String verb : withOptions) {
            fields(kind, verb).forEach(field -> addRequestOption(kind, verb, field, options));
        }
        List<Verb> verbs = declared.verbs().stream()
                .filter(verb -> !verb.done().isEmpty())
                .filter(verb -> kind.request(verb.name()).isEmpty() || withOptions.contains(verb.name()))
                .toList();
        options.addAll(declared.options());
        return new KindDescription(
                declared.summary(),
                columns,
                options.stream().distinct().toList(),
                verbs,
                declared.flags(),
                declared.notes(),
                declared.numerous());
    }

    private static Stream<RecordComponent> fields(ResourceKind<?, ?> kind, String verb) {
        return kind.request(verb).stream().flatMap(KindDescriptionsGoldenTest::fields);
    }

    private static Stream<RecordComponent> fields(Class<?> request) {
        return Stream.of(request.getRecordComponents())
                .flatMap(field -> field.getAccessor().isAnnotationPresent(FlattenedFields.class)
                        ? fields(field.getType())
                        : Stream.of(field));
    }

    private static void addRequestOption(
            ResourceKind<?, ?> kind, String verb, RecordComponent field, List<Option> options) {
        boolean shared = Stream.of(KindWrite.CREATE, KindWrite.UPDATE)
                .allMatch(each ->
                        fields(kind, each).map(RecordComponent::getAccessor).anyMatch(field.getAccessor()::equals));
        if (field.isAnnotationPresent(RequestOption.class)) {
            options.add(requestOption(field, shared ? "" : verb));
        } else if (field.getName().equals("labels")) {
            options.add(labels(shared ? "" : verb));
        } else if (field.getName().equals("name") && verb.equals(KindWrite.UPDATE)) {
            options.add(NAME);
        }
    }

    private static Option labels(String verb) {
        String description = "Label to set; KEY- removes one. Repeatable.";
        return new Option("--label", "labels", "KEY=VALUE", description, "labels", ValueFormat.PLAIN, "", false, verb);
    }

    private static Option requestOption(RecordComponent field, String verb) {
        RequestOption option = field.getAnnotation(RequestOption.class);
        String description = option.description().isEmpty()
                ? RecordSchemas.describe(field.getDeclaringRecord(), field.getName())
                        .orElseThrow()
                : option.description();
        Type value = field.getType() == Optional.class
                ? ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0]
                : field.getGenericType();
        boolean choice = value instanceof Class<?> plain && plain.isEnum();
        String type = switch (choice ? "String" : value.getTypeName().replaceAll("java\\.\\w+\\.", "")) {
            case "String" -> "string";
            case "Boolean" -> "boolean";
            case "Integer", "Long", "long" -> "integer";
            case "List<String>" -> "csv";
            default -> throw new IllegalArgumentException("No option can set " + field);
        };
        return new Option(
                option.name().isEmpty() ? "--" + words(field, "-") : option.name(),
                jsonName(field),
                option.label().isEmpty() ? label(option.format(), type) : option.label(),
                (description + " " + option.help()).strip(),
                type,
                option.format(),
                "",
                option.required(),
                verb);
    }

    /** A setting that the view has and that lacks a column gets one in {@code show}. */
    private static void addSettings(
            List<SettingField> settings, Class<?> view, List<Option> options, List<Column> columns) {
        options.addAll(List.of(NAME, labels("")));
        options.addAll(options(settings, ""));
        for (SettingField field : settings) {
            Setting setting = field.setting();
            if (field.target().isEmpty()
                    && !setting.writeOnly()
                    && !setting.option().equals(Setting.NO_OPTION)
                    && has(view, field.name())
                    && columns.stream()
                            .flatMap(KindDescriptionsGoldenTest::paths)
                            .noneMatch(path -> path.matches(field.name() + "(Name)?"))) {
                String words = words(field.component(), " ");
                columns.add(Column.of(
                                words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1),
                                field.name(),
                                setting.format())
                        .detail());
            }
        }
    }

    private static List<Option> options(List<SettingField> settings, String prefix) {
        return settings.stream()
                .filter(field -> !field.setting().option().equals(Setting.NO_OPTION))
                .flatMap(field -> field.nested().isEmpty()
                        ? Stream.of(option(field, prefix))
                        : options(field.nested(), field.name() + ".").stream())
                .toList();
    }

    private static Option option(SettingField field, String prefix) {
        Setting setting = field.setting();
        RecordComponent component = field.component();
        JsonNode schema = new RecordSchemas().schema(field);
        String type = schema.path("type").asString();
        String description = RecordSchemas.describe(component.getDeclaringRecord(), component.getName())
                .orElseThrow();
        boolean hasDefault =
                !setting.byDefault().isEmpty() || !setting.optionDefault().isEmpty() || setting.computed();
        return new Option(
                setting.option().isEmpty() ? "--" + words(component, "-") : setting.option(),
                prefix + field.name(),
                label(setting, schema),
                description + (setting.optionHelp().isEmpty() ? hint(field, schema) : " " + setting.optionHelp()),
                // Names may contain a comma.
                type.equals("array") && field.target().isEmpty() && !setting.itemsHaveCommas() ? "csv" : type,
                setting.format(),
                setting.optionDefault(),
                !hasDefault && component.getType() != Optional.class,
                setting.fixed() ? KindWrite.CREATE : "");
    }

    /** Completion offers the names of the kind that a label names. */
    private static String label(Setting setting, JsonNode schema) {
        if (!setting.label().isEmpty()) {
            return setting.label();
        }
        if (setting.refersTo().length > 0) {
            return KindCatalog.targetOf(setting).orElseThrow().placeholder();
        }
        return schema.has("enum")
                ? "WORD"
                : label(setting.format(), schema.path("type").asString(""));
    }

    private static String label(ValueFormat format, String type) {
        return switch (format) {
            case TRAFFIC, CAPACITY -> "SIZE";
            case SECONDS, MINUTES -> "DURATION";
            case CORES -> "N";
            case DATE -> "WHEN";
            case FILE -> "FILE";
            case PLAIN -> type.equals("integer") ? "N" : "TEXT";
        };
    }

    private static String hint(SettingField field, JsonNode schema) {
        Setting setting = field.setting();
        JsonNode byDefault = setting.computed() ? Json.object() : field.byDefault();
        if (schema.has("enum")) {
            return schema.path("enum")
                    .valueStream()
                    .map(word -> word.asString() + (word.equals(byDefault) ? " (default)" : ""))
                    .collect(Collectors.joining(" or ", " Either ", "."));
        }
        return switch (setting.format()) {
            case TRAFFIC -> " Such as 50GB.";
            case CAPACITY -> " Such as 512MiB or 10G.";
            case CORES -> " In cores, such as 2 or 0.5.";
            case SECONDS, MINUTES -> " Such as 10m.";
            case DATE -> " A date, a duration such as 30d, or 'never'.";
            case FILE -> " It is read from this file.";
            case PLAIN -> schema.has("items") ? " Repeatable; '' for none." : usualValue(byDefault);
        };
    }

    /** Names a default that is more than nothing: not empty, 0 or off. */
    private static String usualValue(JsonNode byDefault) {
        String value = byDefault.asString("");
        return value.matches("|0|false") ? "" : " Defaults to %s.".formatted(value.equals("true") ? "on" : value);
    }

    private static String words(RecordComponent field, String separator) {
        return field.getName().replaceAll("[A-Z]", separator + "$0").toLowerCase(Locale.ROOT);
    }
}
