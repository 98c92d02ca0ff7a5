package dev.covey.master.platform.api;

import dev.covey.model.FieldChecks;
import dev.covey.model.json.Json;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The order of a list by a field. Items without a value come last in both directions. Immutable. */
record ListOrder(ViewField field, boolean descending) implements Comparator<ListOrder.Rank> {

    static final QueryParameter PARAMETER =
            QueryParameter.text("sort", "The field to sort by, such as usedBytes. A leading minus reverses the order.");

    /** A place in the order. The position in the unsorted list orders equal values. */
    record Rank(@Nullable FieldValue value, String position) {

        private record Token(Optional<String> number, Optional<String> text, String position) {}

        String token() {
            Optional<FieldValue> known = Optional.ofNullable(value);
            return Json.text(new Token(
                    known.map(FieldValue::number).map(BigDecimal::toString), known.map(FieldValue::text), position));
        }

        /** Reads a token, or throws {@link IllegalArgumentException}. */
        static Rank parse(String text) {
            Token token = Json.read(Json.utf8(text), Token.class);
            BigDecimal number = token.number().map(BigDecimal::new).orElse(null);
            return new Rank(
                    token.text().map(shown -> new FieldValue(number, shown)).orElse(null), token.position());
        }
    }

    /** Reads the order that a call asks for, or refuses it. */
    static Optional<ListOrder> of(ApiCall call, Class<?> view) {
        return PARAMETER.of(call).map(sort -> {
            FieldChecks.require(!sort.contains(","), "sort", "takes one field.");
            return new ListOrder(ViewField.of(view, sort.replaceFirst("^-", "")), sort.startsWith("-"));
        });
    }

    Rank rank(Record view, String position) {
        return new Rank(field.find(view, _ -> true), position);
    }

    @Override
    public int compare(Rank one, Rank other) {
        FieldValue first = one.value();
        FieldValue second = other.value();
        int order = first == null || second == null
                ? Boolean.compare(first == null, second == null)
                : descending ? second.compareTo(first) : first.compareTo(second);
        return order != 0 ? order : one.position().compareTo(other.position());
    }
}
