package dev.covey.master.platform.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.Destination;
import dev.covey.model.FlattenedFields;
import dev.covey.model.ProblemException;
import dev.covey.model.Setting;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads an untrusted JSON object into a request record. Unlike Jackson's binding, it coerces nothing, never quotes a
 * string that may be secret, and names the field in each refusal. A component is required unless it is an
 * {@code Optional}, a {@code Map} or a {@link Setting} with a default. Thread-safe.
 */
public final class RequestBinder {
    /** Reflection is done once for each record: a reader takes a constructor's argument from a request's fields. */
    private record Shape(List<Function<RequestFields, Object>> readers, Constructor<?> constructor) {}

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            List<RecordComponent> components = List.of(type.getRecordComponents());
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(
                        components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return new Shape(components.stream().map(RequestBinder::reader).toList(), constructor);
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("every record has a canonical constructor", e);
            }
        }
    };

    private RequestBinder() {}

    /** Reads the record and refuses unknown fields. */
    public static <R extends Record> R read(ObjectNode body, Class<R> type) {
        return bindAll(new RequestFields(body), type);
    }

    /** Reads the record and ignores unknown fields, also in nested records. */
    public static <R extends Record> R readIgnoringUnknown(ObjectNode body, Class<R> type) {
        return bind(RequestFields.allowingUnknown(body), type);
    }

    /** Reads the record from a body whose other fields the caller checks. */
    public static <R extends Record> R readPart(ObjectNode body, Class<R> type) {
        return bind(new RequestFields(body), type);
    }

    private static <R> R bindAll(RequestFields fields, Class<R> type) {
        R request = bind(fields, type);
        fields.rejectUnknown();
        return request;
    }

    private static <R> R bind(RequestFields fields, Class<R> type) {
        Shape shape = SHAPES.get(type);
        Object[] arguments = new Object[shape.readers().size()];
        Arrays.setAll(arguments, i -> shape.readers().get(i).apply(fields));
        try {
            return type.cast(shape.constructor().newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof ProblemException refusal ? refusal : new IllegalStateException(e);
        }
    }

    private static Function<RequestFields, Object> reader(RecordComponent component) {
        JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        String name = renamed == null ? component.getName() : renamed.value();
        if (component.getAccessor().isAnnotationPresent(FlattenedFields.class)) {
            return fields -> bind(fields, component.getType());
        }
        if (component.getType() == Map.class) {
            return fields -> fields.changes(name);
        }
        boolean optional = component.getType() == Optional.class;
        Type type = optional ? element(component.getGenericType()) : component.getGenericType();
        IntRange range = component.getAnnotation(IntRange.class);
        MaxItems most = component.getAnnotation(MaxItems.class);
        boolean isDestination = component.isAnnotationPresent(Destination.class);
        return fields -> {
            if (most != null) {
                fields.allowItems(most.value());
            }
            Optional<?> value =
                    range != null ? fields.number(name, range.min(), range.max()) : value(fields, name, type);
            if (isDestination) {
                value.stream()
                        .flatMap(given -> given instanceof List<?> list ? list.stream() : Stream.of(given))
                        .forEach(text -> OutboundPolicy.checkField(name, text.toString()));
            }
            if (optional) {
                return value;
            }
            return value.isPresent() ? value.get() : defaultOf(component, name).orElseThrow(() -> fields.missing(name));
        };
    }

    /** Returns the default of a setting that no patch has filled in, as in an item of a list. */
    private static Optional<?> defaultOf(RecordComponent component, String name) {
        Setting setting = component.getAnnotation(Setting.class);
        if (setting == null || setting.byDefault().isEmpty()) {
            return Optional.empty();
        }
        ObjectNode alone = Json.object().set(name, Json.readTree(Json.utf8(setting.byDefault())));
        return value(new RequestFields(alone), name, component.getGenericType());
    }

    @SuppressWarnings("unchecked") // The enum's type is known only at run time.
    private static Object constant(String name, String word, Class<?> type) {
        return EnumNames.parse(name, word, type.asSubclass(Enum.class));
    }

    private static Optional<?> value(RequestFields fields, String name, Type type) {
        if (!(type instanceof Class<?> raw)) {
            Class<?> item = (Class<?>) element(type);
            if (item.isEnum()) {
                return fields.texts(name)
                        .map(words -> words.stream()
                                .map(word -> constant(name, word, item))
                                .toList());
            }
            return item == String.class
                    ? fields.texts(name)
                    : fields.list(name)
                            .map(all -> all.stream()
                                    .map(each -> bindAll(each, item))
                                    .toList());
        }
        if (raw.isEnum()) {
            return fields.optionalText(name).map(word -> constant(name, word, raw));
        }
        return switch (raw.getSimpleName()) {
            case "String" -> fields.optionalText(name);
            case "boolean", "Boolean" -> fields.flag(name);
            case "int", "Integer" -> fields.number(name, 0, Integer.MAX_VALUE);
            case "long", "Long" -> fields.number(name);
            case "double", "Double" -> fields.decimal(name);
            case "Instant" -> fields.instant(name);
            case "ObjectNode" -> fields.tree(name);
            default -> fields.fields(name).map(each -> bindAll(each, raw));
        };
    }

    private static Type element(Type container) {
        return ((ParameterizedType) container).getActualTypeArguments()[0];
    }
}
