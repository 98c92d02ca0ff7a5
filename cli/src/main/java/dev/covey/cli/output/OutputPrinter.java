package dev.covey.cli.output;

import dev.covey.cli.api.Api;
import dev.covey.cli.json.JsonSource;
import dev.covey.model.json.Json;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prints CLI results to standard output and all other messages to standard error, so that scripts can parse the
 * results.
 */
public final class OutputPrinter {

    private final OutputFormat format;
    private final PrintWriter out;
    private final PrintWriter err;
    private final BooleanSupplier stale;

    /** Prints in a format. */
    public OutputPrinter(OutputFormat format, PrintWriter out, PrintWriter err) {
        this(format, out, err, () -> false);
    }

    /** Creates a printer that warns above a table if {@code stale} says that no quorum has confirmed its data. */
    public OutputPrinter(OutputFormat format, PrintWriter out, PrintWriter err, BooleanSupplier stale) {
        this.stale = stale;
        this.format = format;
        this.out = out;
        this.err = err;
    }

    /** Returns a document that lists these items, as the API's lists do. */
    public static ObjectNode items(JsonNode items) {
        return Json.object().set(Api.ResourceList.ITEMS, items);
    }

    /** Returns whether the format is JSON or YAML. */
    public boolean isMachineReadable() {
        return format != OutputFormat.TABLE;
    }

    /** Prints a list: a table of its items, or the whole answer. */
    public void list(JsonSource answer, TextTable<?> table, String whenEmpty) {
        list(answer.json(), table, whenEmpty);
    }

    /** Prints a list, which is an array or an object with items. */
    public void list(JsonNode answer, TextTable<?> table, String whenEmpty) {
        warnIfStale();
        if (Api.ResourceList.of(answer).incomplete()) {
            note("This list leaves out what has an unreadable row. See 'covey repair list'.");
        }
        if (isMachineReadable()) {
            document(answer);
            return;
        }
        JsonNode items = answer.isArray() ? answer : Api.ResourceList.of(answer).itemsJson();
        if (items.isEmpty()) {
            note(whenEmpty);
        } else {
            table.lines(items).forEach(out::println);
        }
        out.flush();
    }

    /** Prints a list that the command has made itself: its rows, or its document. */
    public void list(JsonNode document, List<TableRow> rows, String whenEmpty) {
        warnIfStale();
        if (isMachineReadable()) {
            document(document);
        } else if (rows.isEmpty()) {
            note(whenEmpty);
        } else {
            lines(TextTable.aligned(rows.getFirst().headings, rows));
        }
    }

    private void warnIfStale() {
        if (stale.getAsBoolean()) {
            note("This may be outdated, because no majority of the masters has confirmed it.");
        }
    }

    /** Prints one resource, field by field or as a document. */
    public void show(JsonSource answer) {
        warnIfStale();
        if (isMachineReadable()) {
            document(answer);
        } else {
            fields("", answer.json());
        }
        out.flush();
    }

    /** Reports a successful change, as a sentence or as a document. */
    public void done(JsonNode answer, String sentence) {
        if (isMachineReadable()) {
            document(answer);
        } else {
            note(sentence);
        }
    }

    /** Reports a successful change, as a sentence or as the API's answer. */
    public void done(JsonSource answer, String sentence) {
        done(answer.json(), sentence);
    }

    /** Prints the answer to a dry run. */
    public void plan(JsonSource answer) {
        Api.Plan plan = Api.Plan.of(answer);
        if (isMachineReadable()) {
            document(plan);
            return;
        }
        PlanEntry.losses(CellFormatter.texts(plan.destroys())).forEach(out::println);
        PlanEntry.of(plan).forEach(entry -> lines(entry.lines()));
        plan.effects().forEach(effect -> out.println(CellFormatter.text(effect)));
        if (plan.hasRefusal()) {
            out.println(
                    "It would be refused: " + CellFormatter.text(plan.refusal().detail()));
        }
        out.flush();
        note("This is a plan. Nothing was changed.");
    }

    /** Tells the user which data a write destroys, before they are asked to confirm it. */
    public void warnOfLosses(List<String> losses) {
        PlanEntry.losses(losses).forEach(this::note);
    }

    /** Reports a successful deletion. */
    public void deleted(String name, String sentence) {
        done(Json.object().put("name", name).put("deleted", true), sentence);
    }

    /** Prints a part of a file as it is. */
    public void raw(String text) {
        out.print(text);
        out.flush();
    }

    /** Prints lines of an answer. */
    public void lines(List<String> lines) {
        lines.forEach(out::println);
        out.flush();
    }

    /** Prints the bare value that a script wants as the last line of standard output. */
    public void value(String value) {
        out.println(value);
        out.flush();
    }

    /** Prints a message for the user to standard error. */
    public void note(String text) {
        err.println(text);
        err.flush();
    }

    /** Prints an answer of the API in the chosen format. */
    public void document(JsonSource answer) {
        document(answer.json());
    }

    /** Prints a document in the chosen format. */
    public void document(JsonNode answer) {
        out.println(format == OutputFormat.YAML ? String.join("\n", YamlWriter.lines(answer)) : Json.text(answer));
        out.flush();
    }

    private void fields(String prefix, JsonNode node) {
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            String name = prefix + field.getKey();
            JsonNode value = field.getValue();
            if (value.isObject()) {
                fields(name + ".", value);
            } else {
                out.printf("%-28s %s%n", name, CellFormatter.text(value));
            }
        }
    }
}
