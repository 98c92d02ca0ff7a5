package dev.covey.master.platform.kinds;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.units.DateText;
import dev.covey.model.units.NumberText;
import dev.covey.model.units.UnreadableValueException;
import dev.covey.runtime.resource.Resources;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A kind's resources as a table: the name, a column for each setting, and the labels. Other resources appear by name,
 * and a list is one cell with commas. Thread-safe.
 *
 * @param keptIfEmpty the settings that an empty cell does not change
 * @param shown paths of further fields of the view, which are written and ignored when read
 */
record SettingsTable(List<SettingField> settings, List<String> keptIfEmpty, List<String> shown) {

    static final String NAME = "name";
    private static final String LABELS = "labels";

    /** The field of a view that names the settings for which an empty cell would bring back a default. */
    private static final String LIFTED = "lifted";

    private static final String NO_ITEMS = "[]";

    List<String> columns() {
        List<String> fields = settings.stream().map(SettingField::name).toList();
        return Stream.of(List.of(NAME), fields, List.of(LABELS), shown)
                .flatMap(List::stream)
                .toList();
    }

    List<String> row(Record view, Resources resources) {
        JsonNode json = Json.tree(view);
        List<String> lifted =
                json.path(LIFTED).valueStream().map(JsonNode::asString).toList();
        return columns().stream()
                .map(column -> lifted.contains(column) ? none(column) : cell(json, column, resources))
                .toList();
    }

    private String none(String column) {
        return switch (typeName(field(column).findFirst().orElseThrow().component())) {
            case "List" -> NO_ITEMS;
            case "Instant", "String" -> "never";
            default -> "0";
        };
    }

    private static String typeName(RecordComponent field) {
        Class<?> type = field.getType() == Optional.class
                ? (Class<?>) ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0]
                : field.getType();
        return type.getSimpleName();
    }

    private String cell(JsonNode view, String column, Resources resources) {
        JsonNode value = view.at("/" + column.replace('.', '/'));
        if (!value.isContainer()) {
            return nameOf(column, value.asString(""), false, resources);
        }
        List<String> items = value.isArray()
                ? value.valueStream()
                        .map(item -> nameOf(column, item.asString(), true, resources))
                        .toList()
                : value.propertyStream()
                        .map(label -> label.getKey() + "=" + label.getValue().asString())
                        .toList();
        return items.isEmpty() ? "" : CsvText.write(Stream.of(items)).strip();
    }

    private String nameOf(String column, String value, boolean listed, Resources resources) {
        return field(column)
                .flatMap(field -> field.target().stream())
                .map(kind -> resources.nameOf(kind.type(), value))
                .map(name -> name.isEmpty() && listed ? DisplayNames.DELETED : name)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(value);
    }

    private Stream<SettingField> field(String column) {
        return settings.stream().filter(field -> field.name().equals(column));
    }

    /**
     * Reads a file into items whose bodies hold the cells as text, or refuses all of it.
     *
     * @param rowsBefore see {@link CsvSheet#read}
     */
    List<BulkRequest.Item> read(String file, int rowsBefore) {
        Map<String, BulkRequest.Item> items = new LinkedHashMap<>();
        for (CsvSheet.SheetRow row : CsvSheet.read(file, columns(), rowsBefore)) {
            ObjectNode cells = Json.object();
            row.cells().forEach(cells::put);
            String name =
                    DisplayNames.normalized(CsvSheet.stripped(cells.remove(NAME).asString()));
            FieldChecks.require(!name.isEmpty(), "csv", "has no name in row " + row.number() + ".");
            FieldChecks.require(
                    !items.containsKey(name), "csv", "repeats the name '%s' in row %d.".formatted(name, row.number()));
            items.put(name, new BulkRequest.Item(name, Optional.empty(), Optional.of(cells.without(shown))));
        }
        return List.copyOf(items.values());
    }

    /**
     * Returns the request for the cells that differ from a resource. An emptied cell usually restores the default.
     *
     * @param view empty for a new resource
     */
    ObjectNode request(ObjectNode cells, JsonNode view, Resources resources) {
        ObjectNode request = Json.object();
        cells.forEachEntry((column, cell) -> {
            String text = CsvSheet.stripped(cell.asString());
            String present = cell(view, column, resources);
            if (!text.equals(present)
                    && !cell.asString().equals(present)
                    && !(text.isEmpty() && keptIfEmpty.contains(column))) {
                request.set(
                        column,
                        field(column)
                                .findFirst()
                                .map(field -> value(field.component(), text))
                                .orElseGet(() -> labels(text, view.path(LABELS))));
            }
        });
        return request;
    }

    /** A flag that is none stays text, so that the write refuses it and names the field. */
    private static JsonNode value(RecordComponent field, String text) {
        ObjectNode nodes = Json.object();
        if (text.isEmpty()) {
            return nodes.nullNode();
        }
        try {
            return switch (typeName(field)) {
                case "List" ->
                    nodes.arrayNode()
                            .addAll(items(text.equals(NO_ITEMS) ? "" : text)
                                    .map(nodes::stringNode)
                                    .toList());
                case "boolean", "Boolean" ->
                    text.matches("(?i)true|yes|1|false|no|0")
                            ? nodes.booleanNode(text.matches("(?i)true|yes|1"))
                            : nodes.stringNode(text);
                case "int", "Integer", "long", "Long" -> nodes.numberNode(NumberText.field(field.getName(), text));
                case "Instant" ->
                    text.equalsIgnoreCase("never")
                            ? nodes.nullNode()
                            : nodes.stringNode(DateText.parse(text).toString());
                default -> nodes.stringNode(text);
            };
        } catch (UnreadableValueException e) {
            throw new ProblemException(new Problem.Invalid(field.getName(), e.reason()));
        }
    }

    private static JsonNode labels(String text, JsonNode before) {
        ObjectNode labels = Json.object();
        before.propertyNames().forEach(labels::putNull);
        items(text).map(label -> label.split("=", 2)).forEach(parts -> {
            FieldChecks.require(parts.length == 2, LABELS, "must be KEY=VALUE pairs with commas between them.");
            labels.put(parts[0], parts[1]);
        });
        return labels;
    }

    private static Stream<String> items(String cell) {
        return CsvText.read(cell, ',', BulkRequest.MAX_ITEMS).stream()
                .flatMap(List::stream)
                .map(CsvSheet::stripped)
                .filter(item -> !item.isEmpty());
    }
}
