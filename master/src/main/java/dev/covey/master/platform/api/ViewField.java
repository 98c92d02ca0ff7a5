package dev.covey.master.platform.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Kind;
import dev.covey.model.Setting;
import dev.covey.model.catalog.KindCatalog;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The path of a field in the API's views, such as {@code status.state} or {@code labels.plan}. If the path passes
 * through a list, it refers to that field in each item. Immutable.
 */
final class ViewField {

    /** A field of a record, and the accessors that lead to it through flattened records. */
    private record Member(RecordComponent component, List<Method> accessors) {

        @Nullable
        Object read(Object record) {
            Object value = record;
            try {
                for (Method accessor : accessors) {
                    value = value == null ? null : accessor.invoke(value);
                    value = value instanceof Optional<?> optional ? optional.orElse(null) : value;
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
            return value;
        }
    }

    private static final ClassValue<Map<String, Member>> MEMBERS = new ClassValue<>() {
        @Override
        protected Map<String, Member> computeValue(Class<?> type) {
            return members(type, List.of());
        }
    };

    private final List<String> steps;
    private final RecordComponent last;

    private ViewField(List<String> steps, RecordComponent last) {
        this.steps = steps;
        this.last = last;
    }

    /** Finds a field in a type of views, or refuses it. */
    static ViewField of(Class<?> view, String path) {
        return resolve(view, List.of(), path);
    }

    private static ViewField resolve(Class<?> type, List<String> before, String rest) {
        List<String> parts = List.of(rest.split("\\.", 2));
        List<String> steps =
                Stream.concat(before.stream(), Stream.of(parts.getFirst())).toList();
        Member member = MEMBERS.get(type).get(parts.getFirst());
        if (member == null) {
            String prefix = before.stream().map(step -> step + ".").collect(Collectors.joining());
            throw HttpErrors.unknownName(
                    "field",
                    prefix + parts.getFirst(),
                    MEMBERS.get(type).keySet().stream()
                            .sorted()
                            .map(prefix::concat)
                            .toList());
        }
        if (parts.size() == 1) {
            return new ViewField(steps, member.component());
        }
        // A label's key may hold dots.
        return itemType(member.component()) instanceof Class<?> inner
                ? resolve(inner, steps, parts.getLast())
                : new ViewField(
                        Stream.concat(steps.stream(), Stream.of(parts.getLast()))
                                .toList(),
                        member.component());
    }

    /** Returns the type within optionals and lists: a class, or else a map. */
    private static Type itemType(RecordComponent component) {
        Type type = component.getGenericType();
        while (type instanceof ParameterizedType container && container.getRawType() != Map.class) {
            type = container.getActualTypeArguments()[0];
        }
        return type;
    }

    private static Map<String, Member> members(Class<?> type, List<Method> outer) {
        Map<String, Member> members = new HashMap<>();
        for (RecordComponent component : type.isRecord() ? type.getRecordComponents() : new RecordComponent[0]) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            List<Method> accessors =
                    Stream.concat(outer.stream(), Stream.of(accessor)).toList();
            JsonProperty renamed = accessor.getAnnotation(JsonProperty.class);
            if (accessor.isAnnotationPresent(FlattenedFields.class)) {
                members.putAll(members((Class<?>) itemType(component), accessors));
            } else {
                members.put(renamed == null ? component.getName() : renamed.value(), new Member(component, accessors));
            }
        }
        return members;
    }

    /** Refuses a value that the field can never have, such as a mistyped state. */
    void checkValue(String value) {
        Type type = itemType(last);
        List<String> valid = List.of();
        if (type == boolean.class || type == Boolean.class) {
            valid = List.of("true", "false");
        } else if (type instanceof Class<?> raw && raw.isEnum()) {
            valid = Stream.of(raw.getEnumConstants())
                    .map(each -> FieldValue.of(each).text())
                    .toList();
        }
        if (!valid.isEmpty() && !valid.contains(value)) {
            throw HttpErrors.unknownName("value", value, valid);
        }
    }

    boolean isInteger() {
        return List.<Type>of(int.class, long.class, Integer.class, Long.class).contains(itemType(last));
    }

    /** Returns the kind whose ids the field holds, if it is a setting that writes take by name. */
    Optional<Kind> target() {
        return Optional.ofNullable(last.getAnnotation(Setting.class)).flatMap(KindCatalog::targetOf);
    }

    /** Returns its first value in a view that passes a test; null if there is none, or the field is missing. */
    @Nullable
    FieldValue find(Record view, Predicate<FieldValue> test) {
        return find(view, 0, test);
    }

    private @Nullable FieldValue find(@Nullable Object value, int depth, Predicate<FieldValue> test) {
        if (value == null) {
            return null;
        }
        if (value instanceof Record && depth < steps.size()) {
            // The views of a kind's variants may lack each other's fields.
            Member member = MEMBERS.get(value.getClass()).get(steps.get(depth));
            return member == null ? null : find(member.read(value), depth + 1, test);
        }
        if (value instanceof Collection<?> items) {
            for (Object item : items) {
                FieldValue found = find(item, depth, test);
                if (found != null) {
                    return found;
                }
            }
            return null;
        }
        if (depth < steps.size()) {
            return value instanceof Map<?, ?> map ? find(map.get(steps.get(depth)), depth + 1, test) : null;
        }
        FieldValue found = FieldValue.of(value);
        return test.test(found) ? found : null;
    }
}
