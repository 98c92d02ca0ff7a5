package dev.covey.master.platform.api;

import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Selects resources by the fields of their views, as in {@code labels.plan=trial,usedBytes>1000}. All terms must hold.
 * For one thread.
 */
public final class ListFilter {

    static final QueryParameter PARAMETER = QueryParameter.text(
            "filter",
            "Terms that must all hold, separated by commas, such as labels.plan=trial,usedBytes>1000. Operators: =, !=,"
                    + " ~ (contains), and for numbers and dates <, <=, >, >=. A backslash escapes a comma.");

    private static final int MAX_TERMS = 16;
    private static final int MAX_LENGTH = 2000;
    private static final Pattern TERM = Pattern.compile("([^=!<>~]+)(!=|<=|>=|[=<>~])(.*)");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,19}(\\.\\d{1,9})?");

    private final List<Term> terms;

    private ListFilter(List<Term> terms) {
        this.terms = terms;
    }

    /** Reads a filter, or refuses it. An empty one is refused too, so that an unset variable selects nothing. */
    public static ListFilter parse(String text) {
        FieldChecks.text("filter", text, 1, MAX_LENGTH);
        List<String> terms = List.of(text.split("(?<!\\\\),", -1));
        FieldChecks.maxCount("filter", terms.size(), MAX_TERMS);
        return new ListFilter(terms.stream().map(ListFilter::term).toList());
    }

    private static Term term(String text) {
        Matcher parts = TERM.matcher(text);
        if (!parts.matches() || parts.group(3).startsWith("=")) {
            throw HttpErrors.malformed(
                    "malformed_filter",
                    "Write each term of the filter as a field, an operator and a value, such as labels.plan=trial.");
        }
        String value =
                DisplayNames.normalized(parts.group(3).replace("\\,", ",").strip());
        BigDecimal number = NUMBER.matcher(value).matches()
                ? new BigDecimal(value)
                : ViewField.number(Json.object().stringNode(value));
        if (number == null && parts.group(2).matches("[<>].?")) {
            throw HttpErrors.malformed(
                    "malformed_filter",
                    "'%s' in a filter needs a plain number, or a date such as 2031-01-31.".formatted(parts.group(2)));
        }
        return new Term(new ViewField(parts.group(1).strip()), parts.group(2), value, number);
    }

    /** Refuses fields that a type of views does not have, and values that its fields cannot have. */
    public void check(Class<?> view) {
        for (Term term : terms) {
            term.field().resolve(view);
            if (term.comparesExactly()) {
                term.field().checkValue(term.value());
            }
        }
    }

    /** Returns whether a view matches. A field that holds ids also matches the names of those resources. */
    public boolean matches(Record view, Resources resources) {
        terms.forEach(term -> term.field().resolve(view.getClass()));
        return matches(view, terms.stream().map(term -> term.withIds(resources)).toList());
    }

    /** Returns whether a view matches that refers to no stored resource. */
    boolean matches(Record view) {
        return matches(view, terms);
    }

    private static boolean matches(Record view, List<Term> terms) {
        JsonNode json = Json.tree(view);
        return terms.stream().allMatch(term -> term.holds(term.field().values(view, json)));
    }

    private record Term(
            ViewField field,
            String operator,
            String value,
            @Nullable BigDecimal number) {

        boolean comparesExactly() {
            return !value.isEmpty() && (operator.equals("=") || operator.equals("!="));
        }

        Term withIds(Resources resources) {
            return field.target()
                    .filter(_ -> comparesExactly())
                    .map(kind -> new Term(
                            field, operator, resources.find(kind.type(), value).id(), number))
                    .orElse(this);
        }

        boolean holds(List<JsonNode> values) {
            return switch (operator) {
                case "=" -> isAmong(values);
                case "!=" -> !isAmong(values);
                case "~" ->
                    values.stream().anyMatch(each -> lower(ViewField.text(each)).contains(lower(value)));
                default -> values.stream().anyMatch(this::isInRange);
            };
        }

        private boolean isAmong(List<JsonNode> values) {
            return values.isEmpty()
                    ? value.isEmpty()
                    : values.stream().anyMatch(each -> ViewField.text(each).equals(value));
        }

        private boolean isInRange(JsonNode found) {
            BigDecimal actual = ViewField.number(found);
            if (actual == null || number == null) {
                return false;
            }
            int order = actual.compareTo(number);
            return order == 0 ? operator.endsWith("=") : operator.startsWith(order < 0 ? "<" : ">");
        }

        private static String lower(String text) {
            return text.toLowerCase(Locale.ROOT);
        }
    }
}
