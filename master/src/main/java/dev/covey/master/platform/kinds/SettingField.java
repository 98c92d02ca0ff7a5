package dev.covey.master.platform.kinds;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Kind;
import dev.covey.model.Setting;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.json.Json;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One field of a record of {@link Setting}s, as requests name it.
 *
 * @param name its name in JSON
 * @param byDefault its default value; a missing node if it has none. Callers must not change it.
 * @param nested the fields of a setting that is itself an object of settings; empty for all others
 */
public record SettingField(
        String name, RecordComponent component, Setting setting, JsonNode byDefault, List<SettingField> nested) {
    /** Returns a record's fields in their order, with the fields of each unwrapped part in its place. */
    public static List<SettingField> of(Class<?> record) {
        List<String> omitted = omittedBy(record);
        return Stream.of(record.getRecordComponents())
                .flatMap(component -> component.getAccessor().isAnnotationPresent(FlattenedFields.class)
                        ? of(component.getType()).stream()
                        : Stream.of(of(component)))
                .filter(field -> !omitted.contains(field.name()))
                .toList();
    }

    /** Returns the names that a record's {@link OmitsSettings} leaves out; none if it has no such mark. */
    public static List<String> omittedBy(Class<?> record) {
        OmitsSettings omits = record.getAnnotation(OmitsSettings.class);
        return omits == null
                ? List.of()
                : Stream.concat(
                                Stream.of(omits.names()),
                                Stream.of(omits.parts())
                                        .flatMap(part -> of(part).stream())
                                        .map(SettingField::name))
                        .toList();
    }

    private static SettingField of(RecordComponent component) {
        Setting setting = component.getAnnotation(Setting.class);
        JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
        return new SettingField(
                renamed == null ? component.getName() : renamed.value(),
                component,
                setting,
                Json.readTree(Json.utf8(setting.byDefault())),
                component.getType().isRecord() ? of(component.getType()) : List.of());
    }

    /** Returns the kind whose ids the field holds, if any. */
    public Optional<Kind> target() {
        return KindCatalog.targetOf(setting);
    }
}
