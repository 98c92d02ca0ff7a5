package dev.covey.e2e.rules.compatibility;

import com.tngtech.archunit.core.domain.JavaClass;
import dev.covey.e2e.rules.CompiledClasses;
import dev.covey.model.FieldChecks;
import dev.covey.model.OpenEnum;
import dev.covey.model.SinceLevel;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fills every field of a record with a value that is derived from its name, as the API test data of Kubernetes does.
 * Most such values are invalid as input, so the samples also show that decoding applies no checks. For one thread.
 */
final class SampleGenerator {

    /** Ends every generated text. */
    static final String TEXT = "-value";

    /** The JSON names of the fields and constants that an older release may meet, by the level that protects it. */
    final Map<String, Integer> levels = new HashMap<>();

    /** The JSON names of the constants that make a row unreadable to a release which does not know them. */
    final Set<String> closedConstants = new HashSet<>();

    private final Map<List<?>, Integer> uses = new HashMap<>();

    /** Returns a value. Each call takes the next constant of each enum and the next variant of each interface. */
    <T> T next(Class<T> type) {
        return type.cast(FieldChecks.tolerating(_ -> true, () -> value(type, "")));
    }

    boolean hasUnusedChoices() {
        return uses.entrySet().stream()
                .anyMatch(use -> use.getValue() < use.getKey().size());
    }

    private <T> T choose(T[] choices) {
        return choices[(uses.merge(List.of(choices), 1, Integer::sum) - 1) % choices.length];
    }

    private Object value(Type generic, String name) {
        if (generic instanceof ParameterizedType container) {
            Type[] arguments = container.getActualTypeArguments();
            Object first = value(arguments[0], name);
            return switch (((Class<?>) container.getRawType()).getSimpleName()) {
                case "Optional" -> Optional.of(first);
                case "List" -> List.of(first);
                case "Set" -> Set.of(first);
                default -> new TreeMap<>(Map.of(first, value(arguments[1], name)));
            };
        }
        Class<?> type = (Class<?>) generic;
        if (type.isEnum()) {
            return constant((Enum<?>) choose(type.getEnumConstants()));
        }
        if (type.isRecord()) {
            return record(type);
        }
        return type.getName().startsWith("dev.covey.") ? variant(type) : scalar(type, name);
    }

    private static Object scalar(Class<?> type, String name) {
        int number = 2 + Math.floorMod(name.hashCode(), 90);
        return switch (type.getSimpleName()) {
            case "String" -> text(name);
            case "boolean", "Boolean" -> true;
            case "int", "Integer" -> number;
            case "long", "Long" -> (long) number;
            case "double", "Double" -> number + 0.5;
            case "Instant" -> Instant.parse("2001-01-01T01:01:01.001Z").plusSeconds(number);
            case "OptionalLong" -> OptionalLong.of(number);
            case "ZoneId" -> ZoneId.of("Europe/Berlin");
            case "LocalDate" -> LocalDate.of(2001, 1, 1);
            case "OptionalInt" -> OptionalInt.of(number);
            case "Duration" -> Duration.ofSeconds(number);
            case "ObjectNode", "JsonNode" -> Json.object().put(name, number);
            default ->
                throw new IllegalArgumentException("Add a sample for %s, the type of '%s'.".formatted(type, name));
        };
    }

    /** The reports of workers drop these values if they are malformed. */
    private static String text(String name) {
        return switch (name) {
            case "addresses" -> "192.0.2.1";
            case "tunnelKey" -> "A".repeat(43) + "=";
            case "networks" -> "192.0.2.0/24";
            default -> name.toLowerCase(Locale.ROOT) + TEXT;
        };
    }

    private Object constant(Enum<?> constant) {
        Class<?> type = constant.getDeclaringClass();
        if (!type.isAnnotationPresent(OpenEnum.class)) {
            closedConstants.add(EnumNames.of(constant));
        }
        Stream.of(type.getFields())
                .filter(field -> field.getName().equals(constant.name()))
                .forEach(field -> noteLevel(EnumNames.of(constant), field.getAnnotation(SinceLevel.class)));
        return constant;
    }

    private Object variant(Class<?> type) {
        Class<?> variant = choose(CompiledClasses.written()
                .filter(each -> each.isRecord() && each.isAssignableTo(type))
                .sorted(Comparator.comparing(JavaClass::getSimpleName))
                .map(JavaClass::reflect)
                .toArray(Class<?>[]::new));
        Object value = record(variant);
        String name = Json.tree(value).path("type").asString();
        closedConstants.add(name);
        noteLevel(name, variant.getAnnotation(SinceLevel.class));
        return value;
    }

    private Object record(Class<?> type) {
        RecordComponent[] fields = type.getRecordComponents();
        for (RecordComponent field : fields) {
            noteLevel(field.getName(), type.getAnnotation(SinceLevel.class));
            noteLevel(field.getName(), field.getAnnotation(SinceLevel.class));
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(Stream.of(fields)
                    .map(field -> value(field.getGenericType(), field.getName()))
                    .toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "%s must accept any stored value. Check with FieldChecks alone, and wrap a parser in FieldChecks.asOne."
                            .formatted(type),
                    e);
        }
    }

    private void noteLevel(String name, @Nullable SinceLevel since) {
        if (since != null) {
            levels.merge(name, since.value(), Math::max);
        }
    }
}
