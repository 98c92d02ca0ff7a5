package dev.covey.master.platform.version;

import dev.covey.model.SinceLevel;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.FieldDefaults;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses a planned command that stores what is marked with a {@link SinceLevel} above the cluster's. It reads only the
 * planned rows, so it applies to every command. Thread-safe.
 */
public final class FeatureGuard {

    private FeatureGuard() {}

    /** Throws a conflict that names the first field, constant or kind which is too new. */
    public static void check(StoreView view, List<RowMutation> changes) {
        FeatureLevel level = FeatureLevel.of(view);
        if (level.number() >= FeatureLevel.latest().number()) {
            return;
        }
        for (RowMutation change : changes) {
            if (change instanceof RowMutation.Put put) {
                put.content().ifPresent(content -> check(level, "this change", content));
                KindCatalog.keyOfSpecRow(put.key())
                        .map(key -> RowCodec.read(key.kind(), put.value(), 0, _ -> {}))
                        .ifPresent(resource -> check(level, "this " + resource.kind(), resource.spec()));
            }
        }
    }

    private static void check(FeatureLevel level, String name, Object value) {
        switch (value) {
            case Optional<?> optional -> optional.ifPresent(each -> check(level, name, each));
            case Collection<?> items -> items.forEach(each -> check(level, name, each));
            case Map<?, ?> map -> check(level, name, List.of(map.keySet(), map.values()));
            case Enum<?> constant ->
                require(level, declaration(constant), "'%s' for %s".formatted(EnumNames.of(constant), name));
            case Record record -> checkFields(level, name, record);
            default -> {}
        }
    }

    private static void checkFields(FeatureLevel level, String name, Record record) {
        require(level, record.getClass(), name);
        for (RecordComponent field : record.getClass().getRecordComponents()) {
            Object value = valueOf(field, record);
            if (field.isAnnotationPresent(SinceLevel.class) && !FieldDefaults.isDefault(field, value)) {
                require(level, field, field.getName());
            }
            check(level, field.getName(), value);
        }
    }

    private static void require(FeatureLevel level, AnnotatedElement element, String what) {
        SinceLevel since = element.getAnnotation(SinceLevel.class);
        if (since != null) {
            level.require(since.value(), "Using " + what);
        }
    }

    private static Object valueOf(RecordComponent field, Record record) {
        try {
            field.getAccessor().setAccessible(true);
            return field.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }

    private static AnnotatedElement declaration(Enum<?> constant) {
        try {
            return constant.getDeclaringClass().getField(constant.name());
        } catch (NoSuchFieldException e) {
            throw new LinkageError("cannot find " + constant, e);
        }
    }
}
