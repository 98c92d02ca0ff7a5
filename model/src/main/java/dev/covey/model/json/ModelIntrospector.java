package dev.covey.model.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.covey.model.FlattenedFields;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.Setting;
import dev.covey.model.StateEnum;
import java.io.Serial;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.util.NameTransformer;

/**
 * Tells Jackson what the model's annotations mean. It also names states in upper camel case, and other enum constants
 * in lower camel case.
 */
final class ModelIntrospector extends JacksonAnnotationIntrospector {

    @Serial
    private static final long serialVersionUID = 1;

    @Override
    public String[] findEnumValues(MapperConfig<?> config, AnnotatedClass type, Enum<?>[] values, String[] names) {
        for (int i = 0; i < values.length; i++) {
            names[i] = word(values[i]);
        }
        return names;
    }

    /** Leaves out a setting that has no value, instead of writing null. */
    @Override
    public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated member) {
        return member.hasAnnotation(Setting.class) || member.hasAnnotation(OmitsAbsentFields.class)
                ? JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_ABSENT)
                : super.findPropertyInclusion(config, member);
    }

    @Override
    public @Nullable NameTransformer findUnwrappingNameTransformer(MapperConfig<?> config, AnnotatedMember member) {
        return member.hasAnnotation(FlattenedFields.class) ? NameTransformer.NOP : null;
    }

    static String word(Enum<?> value) {
        StringBuilder word = new StringBuilder();
        boolean capital = value instanceof StateEnum;
        for (char c : value.name().toLowerCase(Locale.ROOT).toCharArray()) {
            if (c == '_') {
                capital = true;
            } else {
                word.append(capital ? Character.toUpperCase(c) : c);
                capital = false;
            }
        }
        return word.toString();
    }
}
