package dev.covey.simulation.trace;

import dev.covey.model.SealedSecret;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the components of records say, for people. */
public final class RecordFormatter {

    private RecordFormatter() {}

    /** What differs between two of one type, such as {@code dataLimitBytes 0 → 1000}; secrets without their content. */
    static List<String> changed(Record before, Record after) {
        List<String> changes = new ArrayList<>();
        for (RecordComponent field : before.getClass().getRecordComponents()) {
            Object was = value(before, field);
            Object is = value(after, field);
            if (was.equals(is)) {
                continue;
            }
            if (field.getName().equals("settings") && was instanceof Record old && is instanceof Record next) {
                changes.addAll(changed(old, next));
                continue;
            }
            boolean secret = was instanceof SealedSecret || field.getName().endsWith("Hash");
            changes.add(field.getName() + (secret ? " renewed" : " " + shown(was) + " → " + shown(is)));
        }
        return changes;
    }

    /** What one component of a record or of its settings says; empty if there is none of that name. */
    public static Optional<String> read(Record of, String name) {
        return component(of, name)
                .or(() -> component(of, "settings").flatMap(settings -> component((Record) settings, name)))
                .map(RecordFormatter::shown);
    }

    private static Optional<Object> component(Record of, String name) {
        return Arrays.stream(of.getClass().getRecordComponents())
                .filter(field -> field.getName().equals(name))
                .findFirst()
                .map(field -> value(of, field));
    }

    private static Object value(Record of, RecordComponent field) {
        try {
            return field.getAccessor().invoke(of);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String shown(Object value) {
        Object bare = value instanceof Optional<?> maybe
                ? maybe.map(Object.class::cast).orElse("")
                : value;
        // A set has another order each time.
        String text = bare instanceof Set<?> set
                ? set.stream().map(String::valueOf).sorted().toList().toString()
                : String.valueOf(bare);
        return text.isEmpty() ? "none" : text;
    }
}
