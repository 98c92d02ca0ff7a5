package dev.covey.cli.output;

import dev.covey.model.KindDescription.Column;
import dev.covey.model.ValueFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Fills a template with the fields of a JSON object. {@link Column} describes the syntax. */
public final class FieldTemplate {

    private static final Pattern FIELD = Pattern.compile("\\{([\\w.]+):?([^}]*)}");
    private static final Pattern PART = Pattern.compile(FIELD.pattern() + "|\\[([^]]*)]");

    private FieldTemplate() {}

    /** Returns the filled template, or an empty text if all fields of its last choice are empty. */
    public static String fill(String template, JsonNode object) {
        String[] choices = template.split("\\|", 2);
        List<String> fields = fields(choices[0], object);
        if (!fields.isEmpty() && fields.stream().allMatch(String::isEmpty)) {
            return choices.length > 1 ? fill(choices[1], object) : "";
        }
        return PART.matcher(choices[0]).replaceAll(part -> {
            String optional = part.group(3);
            if (optional == null) {
                return Matcher.quoteReplacement(field(part, object));
            }
            return fields(optional, object).contains("") ? "" : Matcher.quoteReplacement(fill(optional, object));
        });
    }

    /** Returns the values at a path such as {@code status.state}. A list on the way gives a value for each item. */
    static List<JsonNode> values(String path, JsonNode object) {
        List<JsonNode> values = List.of(object);
        for (String step : path.isEmpty() ? new String[0] : path.split("\\.", -1)) {
            values = values.stream()
                    .map(node -> node.path(step))
                    .flatMap(node -> node.isArray() ? node.valueStream() : Stream.of(node))
                    .filter(node -> !node.isMissingNode() && !node.isNull())
                    .toList();
        }
        return values;
    }

    private static List<String> fields(String template, JsonNode object) {
        return FIELD.matcher(template)
                .results()
                .map(each -> field(each, object))
                .toList();
    }

    private static String field(MatchResult field, JsonNode object) {
        String format = field.group(2);
        return values(field.group(1), object).stream()
                .map(value -> format(format, value))
                .collect(Collectors.joining(format.equals("words") ? " " : ", "));
    }

    private static String format(String format, JsonNode value) {
        if (format.contains("/")) {
            return format.split("/", -1)[value.asBoolean(false) ? 0 : 1];
        }
        return switch (format) {
            case "", "words" -> CellFormatter.text(value);
            case "size" -> size(value.path("cpuMillis"), value.path("memoryBytes"));
            case "percent" -> CellFormatter.percent(value);
            default -> CellFormatter.of(ValueFormat.valueOf(format.toUpperCase(Locale.ROOT)), value);
        };
    }

    private static String size(JsonNode cpuMillis, JsonNode memoryBytes) {
        String limits = Stream.of(
                        cpuMillis.asLong(0) == 0 ? "" : CellFormatter.cores(cpuMillis.asLong(0)) + " CPU",
                        CellFormatter.capacity(memoryBytes))
                .filter(limit -> !limit.isEmpty())
                .collect(Collectors.joining(", "));
        return limits.isEmpty() && cpuMillis.isNumber() ? "no limit" : limits;
    }
}
