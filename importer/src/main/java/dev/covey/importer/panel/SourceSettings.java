package dev.covey.importer.panel;

import dev.covey.model.DisplayNames;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * A panel's settings, from which the importer takes those that it understands. The plan names the rest, so a setting
 * that Covey has never heard of is not lost silently. For one thread.
 */
public final class SourceSettings {
    /** The values with which panels say that a setting is off. */
    private static final Pattern UNSET = Pattern.compile("(?i)|0|f|false|none|null|default|inbound_default|same|off");

    private final Map<String, String> remaining = new TreeMap<>();

    /** Names each nested field by its path, such as {@code tlsSettings.alpn}, and joins lists by commas. */
    public SourceSettings(JsonNode settings) {
        add("", settings);
    }

    private void add(String path, JsonNode value) {
        if (value.isObject()) {
            value.forEachEntry((name, inner) -> add(path.isEmpty() ? name : path + "." + name, inner));
            return;
        }
        String text = value.isArray()
                ? value.valueStream()
                        .map(item -> item.isValueNode() ? item.asString("") : item.toString())
                        .collect(Collectors.joining(","))
                : value.asString("");
        if (!UNSET.matcher(text).matches()) {
            remaining.put(path, text);
        }
    }

    /**
     * Removes the settings whose paths match a regular expression, and returns the first value; empty if none is set.
     */
    public String take(String paths) {
        return takeAll(paths).values().stream().findFirst().orElse("");
    }

    /** Removes the settings whose paths match a regular expression, and returns them in the order of their paths. */
    public Map<String, String> takeAll(String paths) {
        Map<String, String> taken = new TreeMap<>(remaining);
        taken.keySet().removeIf(Pattern.compile(paths).asMatchPredicate().negate());
        remaining.keySet().removeAll(taken.keySet());
        return taken;
    }

    /**
     * Removes the settings whose {@code PATH=VALUE} matches a regular expression, because Covey behaves that way too.
     */
    public void dropDefaults(String pairs) {
        remaining.entrySet().removeIf(each -> (each.getKey() + "=" + each.getValue()).matches(pairs));
    }

    /** Names the settings that nobody has taken. It shows no values, which may be secret. */
    public Optional<ImportNote> rest(String owner) {
        return Optional.of(String.join(", ", remaining.keySet()))
                .filter(names -> !names.isEmpty())
                .map(names -> ImportNote.dropped("These settings of %s stay behind: %s."
                        .formatted(owner, DisplayNames.abbreviated(names, 2000))));
    }
}
