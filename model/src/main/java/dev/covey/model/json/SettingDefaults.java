package dev.covey.model.json;

import dev.covey.model.Setting;
import java.io.Serial;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.PropertyValueBuffer;
import tools.jackson.databind.deser.std.StdValueInstantiator;

/** Gives a {@link Setting} its default when a row was stored before the setting existed. */
final class SettingDefaults extends ValueDeserializerModifier {

    @Serial
    private static final long serialVersionUID = 1;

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
                Setting setting = values.hasParameter(field) ? null : field.getAnnotation(Setting.class);
                if (setting != null && !setting.byDefault().isEmpty()) {
                    JsonNode value = Json.readTree(Json.utf8(setting.byDefault()));
                    values.assignParameter(field, context.readTreeAsValue(value, field.getType()));
                }
            }
            return super.createFromObjectWith(context, fields, values);
        }
    }
}
