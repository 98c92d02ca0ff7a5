package dev.covey.model.json;

import dev.covey.model.FieldChecks;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Converts enum constants to and from the names used in JSON, paths, options and messages. */
public final class EnumNames {

    private EnumNames() {}

    /** Returns the JSON name of a constant. */
    public static String of(Enum<?> value) {
        return ModelIntrospector.word(value);
    }

    /** Parses a name, ignoring case. The error for an unknown name lists the valid ones. */
    public static <E extends Enum<E>> E parse(String field, String word, Class<E> type) {
        E[] all = type.getEnumConstants();
        return Arrays.stream(all)
                .filter(e -> of(e).equalsIgnoreCase(word.replace("-", "")))
                .findFirst()
                .orElseGet(() -> {
                    FieldChecks.that(false, field, "one of " + all(all), word);
                    throw new IllegalStateException();
                });
    }

    static String all(Enum<?>[] values) {
        return Arrays.stream(values).map(EnumNames::of).collect(Collectors.joining(", "));
    }
}
