package dev.covey.cli.output;

import dev.covey.cli.api.Api;
import dev.covey.cli.json.JsonSource;
import dev.covey.model.KindDescription.Column;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Prints resources by their columns: many as a table for {@code list}, one as a summary for {@code show}. */
public record ResourceColumns(List<Column> columns) {

    /** In a summary, values that are longer than this together get a line each. */
    private static final int MAX_JOINED = 60;

    /** Returns a copy with further columns at the end. */
    public ResourceColumns and(List<Column> more) {
        return new ResourceColumns(
                Stream.concat(columns.stream(), more.stream()).toList());
    }

    /** Returns the table for {@code list}. */
    public TextTable<Api.Resource> table() {
        return new TextTable<>(Api.Resource::of, this::row);
    }

    private TableRow row(Api.Resource item) {
        TableRow row = new TableRow();
        for (Column column : columns) {
            if (column.inList()) {
                row.text(column.heading().toUpperCase(Locale.ROOT), String.join(", ", cells(column, item.json())));
            }
        }
        return row;
    }

    /** Prints a line for each column that has a value, then labels, age and id; or the document, if that is wanted. */
    public void show(OutputPrinter output, JsonSource answer) {
        Api.Resource item = Api.Resource.of(answer);
        if (output.isMachineReadable()) {
            output.document(item);
            return;
        }
        Map<String, List<String>> facts = new LinkedHashMap<>();
        columns.forEach(column -> facts.put(column.heading(), cells(column, item.json())));
        facts.put(
                "Labels",
                item.labels()
                        .propertyStream()
                        .map(label -> CellFormatter.safe(label.getKey()) + "=" + CellFormatter.text(label.getValue()))
                        .toList());
        facts.putIfAbsent("Created", List.of(CellFormatter.time(item.createdAt())));
        facts.putIfAbsent("Id", List.of(CellFormatter.text(item.id())));
        facts.values().removeIf(values -> String.join("", values).isEmpty());
        int width = facts.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
        List<String> lines = new ArrayList<>();
        facts.forEach((heading, values) -> {
            String joined = String.join(", ", values);
            String start = heading;
            for (String value : joined.length() > MAX_JOINED ? values : List.of(joined)) {
                lines.add(start + " ".repeat(width - start.length()) + value);
                start = "";
            }
        });
        output.lines(lines);
    }

    private static List<String> cells(Column column, JsonNode item) {
        List<JsonNode> values = FieldTemplate.values(column.field(), item);
        List<String> cells = values.stream()
                .map(value -> cell(column, value))
                .filter(cell -> !cell.isEmpty())
                .toList();
        boolean empty = cells.isEmpty() || values.stream().allMatch(value -> value.isNumber() && value.asDouble() == 0);
        return empty && !column.whenEmpty().isEmpty() ? List.of(FieldTemplate.fill(column.whenEmpty(), item)) : cells;
    }

    private static String cell(Column column, JsonNode value) {
        if (!column.template().isEmpty()) {
            return FieldTemplate.fill(column.template(), value);
        }
        if (value.isBoolean()) {
            return value.asBoolean() ? "yes" : "no";
        }
        return CellFormatter.of(column.format(), value);
    }
}
