package dev.covey.cli.output;

import dev.covey.model.json.Json;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Prints CLI results to standard output and all other messages to standard error, so that scripts can parse the
 * results.
 */
public final class OutputPrinter {

    private final OutputFormat format;
    private final PrintWriter out;
    private final PrintWriter err;

    /** Prints in a format. */
    public OutputPrinter(OutputFormat format, PrintWriter out, PrintWriter err) {
        this.format = format;
        this.out = out;
        this.err = err;
    }

    /** Returns whether the format is JSON or YAML. */
    public boolean isMachineReadable() {
        return format != OutputFormat.TABLE;
    }

    /** Prints a list: a table of its items, or the whole answer. */
    public void list(JsonNode answer, TextTable table, String whenEmpty) {
        if (isMachineReadable()) {
            document(answer);
            return;
        }
        JsonNode items = answer.isArray() ? answer : answer.path("items");
        if (items.isEmpty()) {
            note(whenEmpty);
        } else {
            table.lines(items).forEach(out::println);
        }
        out.flush();
    }

    /** Prints one resource, field by field or as a document. */
    public void show(JsonNode answer) {
        if (isMachineReadable()) {
            document(answer);
        } else {
            fields("", answer);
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

    /** Prints the answer to a dry run. */
    public void plan(JsonNode plan) {
        if (isMachineReadable()) {
            document(plan);
            return;
        }
        PlanEntry.of(plan).forEach(entry -> lines(entry.lines()));
        plan.path("effects").forEach(effect -> out.println(CellFormatter.text(effect)));
        PlanEntry.losses(CellFormatter.texts(plan.path("destroys"))).forEach(out::println);
        plan.path("refusal")
                .asOptional()
                .ifPresent(
                        refusal -> out.println("It would be refused: " + CellFormatter.text(refusal.path("detail"))));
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
