package dev.covey.master.platform.api;

import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.runtime.resource.Resources;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Selects resources by the fields of their views, as in {@code labels.plan=trial,usedBytes>1000}. All terms must hold.
 * Immutable.
 */
public final class ListFilter implements Predicate<Record> {

    /** The filter in a query. */
    public static final QueryParameter PARAMETER = QueryParameter.text(
            "filter",
            "Terms that must all hold, separated by commas, such as labels.plan=trial,usedBytes>1000. Operators: =, !=,"
                    + " ~ (contains), and for numbers and dates <, <=, >, >=. A backslash escapes a comma."
                    + " number=1|2 is either of two whole numbers. any~TEXT"
                    + " searches the name, and a user's note, plan, owner and Telegram id.");

    /** Selects everything. */
    public static final ListFilter NONE = new ListFilter(List.of());

    private static final String ANY = "any";
    private static final int MAX_TERMS = 16;
    private static final int MAX_LENGTH = 2000;
    private static final Pattern TERM = Pattern.compile("([^=!<>~]+)(!=|<=|>=|[=<>~])(.*)");
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,19}(\\.\\d{1,9})?");

    private final List<Term> terms;

    private ListFilter(List<Term> terms) {
        this.terms = terms;
    }

    /**
     * Reads a filter for a type of views. It refuses fields that these do not have, and values that the fields cannot
     * have. An empty one is refused too, so that an unset variable selects nothing.
     */
    public static ListFilter parse(String text, Class<?> view) {
        FieldChecks.text("filter", text, 1, MAX_LENGTH);
        List<String> terms = List.of(text.split("(?<!\\\\),", -1));
        FieldChecks.maxCount("filter", terms.size(), MAX_TERMS);
        return new ListFilter(terms.stream().map(term -> term(term, view)).toList());
    }

    /** Reads the filter in a call's query, if it has one. */
    public static ListFilter of(ApiCall call, Class<?> view) {
        return PARAMETER.of(call).map(text -> parse(text, view)).orElse(NONE);
    }

    private static Term term(String text, Class<?> view) {
        Matcher parts = TERM.matcher(text);
        if (!parts.matches() || parts.group(3).startsWith("=")) {
            throw HttpErrors.malformed(
                    "malformed_filter",
                    "Write each term of the filter as a field, an operator and a value, such as labels.plan=trial.");
        }
        String operator = parts.group(2);
        String value =
                DisplayNames.normalized(parts.group(3).replace("\\,", ",").strip());
        BigDecimal number = NUMBER.matcher(value).matches()
                ? new BigDecimal(value)
                : FieldValue.of(value).number();
        if (number == null && operator.matches("[<>].?")) {
            throw HttpErrors.malformed(
                    "malformed_filter",
                    "'%s' in a filter needs a plain number, or a date such as 2031-01-31.".formatted(operator));
        }
        List<ViewField> fields = fields(parts.group(1).strip(), operator, view);
        var term = new Term(
                fields,
                operator,
                operator.equals("~") ? value.toLowerCase(Locale.ROOT) : value,
                number,
                fields.getFirst().isInteger() ? Set.copyOf(List.of(value.split("\\|", -1))) : Set.of(value));
        if (term.comparesExactly()) {
            term.fields().getFirst().checkValue(value);
        }
        return term;
    }

    private static List<ViewField> fields(String path, String operator, Class<?> view) {
        SearchedFields searched = view.getAnnotation(SearchedFields.class);
        List<String> paths = !path.equals(ANY) || !operator.equals("~")
                ? List.of(path)
                : searched == null ? List.of("name") : List.of(searched.value());
        return paths.stream().map(each -> ViewField.of(view, each)).toList();
    }

    /** Returns a filter in which a field that holds ids also matches the names of those resources. */
    public ListFilter withIds(Resources resources) {
        return new ListFilter(
                terms.stream().map(term -> term.withIds(resources)).toList());
    }

    @Override
    public boolean test(Record view) {
        for (Term term : terms) {
            if (!term.holds(view)) {
                return false;
            }
        }
        return true;
    }

    /**
     * A condition that one of the fields must meet.
     *
     * @param equal the texts that count as equal to the value
     */
    private record Term(
            List<ViewField> fields,
            String operator,
            String value,
            @Nullable BigDecimal number,
            Set<String> equal) {
        boolean comparesExactly() {
            return !value.isEmpty() && (operator.equals("=") || operator.equals("!="));
        }

        Term withIds(Resources resources) {
            return fields.getFirst()
                    .target()
                    .filter(_ -> comparesExactly())
                    .map(kind -> new Term(
                            fields,
                            operator,
                            value,
                            number,
                            Set.of(resources.find(kind.type(), value).id())))
                    .orElse(this);
        }

        boolean holds(Record view) {
            return switch (operator) {
                case "=" -> isAmong(view);
                case "!=" -> !isAmong(view);
                case "~" ->
                    has(view, each -> each.text().toLowerCase(Locale.ROOT).contains(value));
                default -> has(view, this::isInRange);
            };
        }

        private boolean isAmong(Record view) {
            return has(view, each -> equal.contains(each.text())) || (value.isEmpty() && !has(view, _ -> true));
        }

        private boolean has(Record view, Predicate<FieldValue> test) {
            for (ViewField field : fields) {
                if (field.find(view, test) != null) {
                    return true;
                }
            }
            return false;
        }

        private boolean isInRange(FieldValue found) {
            BigDecimal actual = found.number();
            if (actual == null || number == null) {
                return false;
            }
            int order = actual.compareTo(number);
            return order == 0 ? operator.endsWith("=") : operator.startsWith(order < 0 ? "<" : ">");
        }
    }
}
