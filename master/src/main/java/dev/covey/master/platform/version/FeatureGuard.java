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

    /**
     * Throws a conflict that names the first field, constant or kind which is too new. If the level's row is
     * unreadable, the changes that need no level still pass. The repair of that row is one of them.
     */
    public static void check(StoreView view, List<RowMutation> changes) {
        if (FeatureLevel.isKnownToReach(view, FeatureLevel.latest().number())) {
            return;
        }
        for (RowMutation change : changes) {
            if (change instanceof RowMutation.Put put) {
                put.content().ifPresent(content -> check(view, "this change", content));
                KindCatalog.keyOfSpecRow(put.key())
                        .map(key -> RowCodec.read(key.kind(), put.value(), 0, _ -> {}))
                        .ifPresent(resource -> check(view, "this " + resource.kind(), resource.spec()));
            }
        }
    }

    private static void check(StoreView view, String name, Object value) {
        switch (value) {
            case Optional<?> optional -> optional.ifPresent(each -> check(view, name, each));
            case Collection<?> items -> items.forEach(each -> check(view, name, each));
            case Map<?, ?> map -> check(view, name, List.of(map.keySet(), map.values()));
            case Enum<?> constant ->
                require(view, declaration(constant), "'%s' for %s".formatted(EnumNames.of(constant), name));
            case Record record -> checkFields(view, name, record);
            default -> {}
        }
    }

    private static void checkFields(StoreView view, String name, Record record) {
        require(view, record.getClass(), name);
        if (record instanceof SinceLevel.ByValue values && values.neededLevel() > 0) {
            FeatureLevel.of(view).require(values.neededLevel(), "This value of " + name);
        }

        for (RecordComponent field : record.getClass().getRecordComponents()) {
            Object value = valueOf(field, record);
            if (field.isAnnotationPresent(SinceLevel.class) && !FieldDefaults.isDefault(field, value)) {
                require(view, field, field.getName());
            }
            check(view, field.getName(), value);
        }
    }

    private static void require(StoreView view, AnnotatedElement element, String what) {
        SinceLevel since = element.getAnnotation(SinceLevel.class);
        if (since != null) {
            FeatureLevel.of(view).require(since.value(), "Using " + what);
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
