package dev.covey.model.json;

import dev.covey.model.OpenEnum;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/** Reads an unknown constant of an {@link OpenEnum} as its fallback, or as null if it has none. */
final class UnknownConstants extends DeserializationProblemHandler {

    private static final ScopedValue<Set<String>> SEEN = ScopedValue.newInstance();

    /** Decodes on this thread, and adds the unknown constants to a set. */
    static <T> T collecting(Set<String> constants, Supplier<T> decoding) {
        return ScopedValue.where(SEEN, constants).call(decoding::get);
    }

    @Override
    public @Nullable Object handleWeirdStringValue(
            DeserializationContext context, Class<?> type, String value, String failure) {
        OpenEnum open = type.getAnnotation(OpenEnum.class);
        if (!type.isEnum()) {
            return NOT_HANDLED;
        }
        if (open == null) {
            throw new ProblemException(new Problem.Malformed(
                    "malformed_json",
                    "This version of Covey does not know the value of '%s'. It knows: %s."
                            .formatted(
                                    Objects.requireNonNullElse(
                                            context.getParser().currentName(), type.getSimpleName()),
                                    EnumNames.all((Enum<?>[]) type.getEnumConstants()))));
        }
        if (SEEN.isBound()) {
            SEEN.get().add(value);
        }
        return Stream.of(type.getEnumConstants())
                .filter(constant -> ((Enum<?>) constant).name().equals(open.fallback()))
                .findFirst()
                .orElse(null);
    }
}
