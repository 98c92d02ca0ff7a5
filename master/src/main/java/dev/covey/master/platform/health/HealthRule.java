package dev.covey.master.platform.health;

import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds what is wrong with the resources of one kind. Every kind needs a rule, if only one from {@link #cannotFail}.
 * Rules run every few seconds, on the controllers' thread, so a resource that is in order must cost little.
 */
public record HealthRule(Kind kind, Function<HealthContext, Stream<HealthFinding>> findings) {
    /** Returns a rule that looks at each resource alone. One that needs an unreadable row is left out. */
    public static <S extends ResourceSpec, T extends ResourceStatus> HealthRule forEach(
            Type<S, T> type, BiFunction<Resource<S, T>, HealthContext, Stream<HealthFinding>> inspect) {
        return new HealthRule(
                type.kind(),
                context -> context.resources().list(type).stream()
                        .flatMap(resource -> context
                                .resources()
                                .faults()
                                .isolate(() -> inspect.apply(resource, context).toList())
                                .orElse(List.of())
                                .stream()));
    }

    /** Declares kinds that are only settings or records, so that nothing about them can stop working. */
    public static Stream<HealthRule> cannotFail(Kind... kinds) {
        return Stream.of(kinds).map(kind -> new HealthRule(kind, _ -> Stream.empty()));
    }
}
