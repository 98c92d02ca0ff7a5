package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.stream.Stream;

/** The numbers from which Xray picks one at random, including both ends. */
public record NumberRange(int min, int max) {
    /** Reads {@code 100} or {@code 100-200}, or refuses the field with a problem. */
    static NumberRange parse(String field, String text, int least, int most) {
        String allowed = "a number or an ascending range within %d-%d".formatted(least, most);
        FieldChecks.that(text.matches("[0-9]{1,9}(-[0-9]{1,9})?"), field, allowed, text);
        List<Integer> ends = Stream.of(text.split("-")).map(Integer::valueOf).toList();
        var range = new NumberRange(ends.getFirst(), ends.getLast());
        FieldChecks.that(least <= range.min && range.min <= range.max && range.max <= most, field, allowed, text);
        return range;
    }

    /** Returns the smallest range that contains both. */
    NumberRange union(NumberRange other) {
        return new NumberRange(Math.min(min, other.min), Math.max(max, other.max));
    }

    @Override
    public String toString() {
        return min == max ? Integer.toString(min) : min + "-" + max;
    }
}
