package dev.covey.model.json;

import dev.covey.model.Setting;
import java.io.Serial;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.deser.std.StdValueInstantiator;

/**
 * Gives a field its default when the JSON was written before the field existed. That is the default of its
 * {@link Setting}, or else the empty value of its type. An enum and a date have no empty value.
 */
public final class FieldDefaults extends ValueDeserializerModifier {

    @Serial
    private static final long serialVersionUID = 1;

    FieldDefaults() {}

    /** Returns whether a field of a record has the value that it gets when it is missing. Thread-safe. */
    public static boolean isDefault(RecordComponent field, Object value) {
        return of(field.getAnnotation(Setting.class), field.getType())
                .filter(json -> value.equals(Json.readGeneric(json, field.getGenericType())))
                .isPresent();
    }

    private static Optional<JsonNode> of(@Nullable Setting setting, Class<?> type) {
        String json = setting != null && !setting.byDefault().isEmpty() ? setting.byDefault() : empty(type);
        return json.isEmpty() ? Optional.empty() : Optional.of(Json.readTree(Json.utf8(json)));
    }

    private static String empty(Class<?> type) {
        if (type.isPrimitive()) {
            return type == boolean.class ? "false" : "0";
        }
        if (type.isRecord() || Map.class.isAssignableFrom(type)) {
            return "{}";
        }
        if (Collection.class.isAssignableFrom(type)) {
            return "[]";
        }
        if (type == Optional.class) {
            return "null";
        }
        return type == String.class ? "\"\"" : "";
    }

    @Override
    public BeanDeserializerBuilder updateBuilder(
            DeserializationConfig config, BeanDescription.Supplier type, BeanDeserializerBuilder builder) {
        if (type.getBeanClass().isRecord() && builder.getValueInstantiator() instanceof StdValueInstantiator plain) {
            builder.setValueInstantiator(new DefaultingInstantiator(plain));
        }
        return builder;
    }

    private static final class DefaultingInstantiator extends StdValueInstantiator {

        DefaultingInstantiator(StdValueInstantiator plain) {
            super(plain);
        }

        @Override
        public Object createFromObjectWith(
                DeserializationContext context, SettableBeanProperty[] fields, PropertyValueBuffer values) {
            for (SettableBeanProperty field : fields) {
                if (!values.hasParameter(field)) {
                    assignDefault(context, field, values);
                }
            }
            Object[] arguments = values.getParameters(context, fields);
            for (int i = 0; i < arguments.length; i++) {
                if (arguments[i] == null) {
                    throw Json.badField(fields[i].getName());
                }
                if (arguments[i] instanceof Collection<?> items
                        && fields[i].getType().getContentType().isEnumType()) {
                    items.removeIf(Objects::isNull); // see UnknownConstants
                }
            }
            return createFromObjectWith(context, arguments);
        }

        private static void assignDefault(
                DeserializationContext context, SettableBeanProperty field, PropertyValueBuffer values) {
            Setting setting = field.getAnnotation(Setting.class);
            Class<?> type = field.getType().getRawClass();
            // Most rows omit several optional fields, which Jackson makes empty much faster.
            if (type != Optional.class
                    || (setting != null && !setting.byDefault().isEmpty())) {
                of(setting, type)
                        .ifPresent(
                                json -> values.assignParameter(field, context.readTreeAsValue(json, field.getType())));
            }
        }
    }
}
