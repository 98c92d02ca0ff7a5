package dev.covey.master.platform.api;

import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Type;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Knows how the API shows each kind of resource. It is filled while the API is built, and is thread-safe. */
public final class ResourceViews {
    /** Builds the record that the API returns for a resource. */
    @FunctionalInterface
    public interface ViewBuilder<S extends ResourceSpec> {
        /** Returns the view. {@code spec} is the resource's own specification. */
        Record build(Resource<?, ?> resource, S spec, ViewContext context);
    }

    private final Map<Class<?>, BiFunction<Resource<?, ?>, ViewContext, Record>> bySpec = new ConcurrentHashMap<>();

    /** Sets the view of a kind, or of one variant of a kind. A variant's view is preferred to that of its kind. */
    public <S extends ResourceSpec> void add(Type<S, ?> type, ViewBuilder<S> builder) {
        bySpec.put(
                type.spec(),
                (resource, context) -> builder.build(resource, type.spec().cast(resource.spec()), context));
    }

    /** Returns whether the API can show the resources of a kind. */
    public boolean has(Kind kind) {
        return bySpec.containsKey(kind.specType());
    }

    Record view(Resource<?, ?> resource, ViewContext context) {
        var builder = bySpec.getOrDefault(
                resource.spec().getClass(), bySpec.get(resource.kind().specType()));
        return Objects.requireNonNull(builder, () -> "no view of " + resource.kind())
                .apply(resource, context);
    }
}
