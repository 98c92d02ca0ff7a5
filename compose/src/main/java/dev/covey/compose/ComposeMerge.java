package dev.covey.compose;

import dev.covey.compose.ComposeValue.Absent;
import dev.covey.compose.ComposeValue.Entries;
import dev.covey.compose.ComposeValue.Items;
import dev.covey.compose.ComposeValue.MergeTag;
import dev.covey.compose.ComposeValue.Text;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Merges the values of several files, or of a service and the one that it extends (Compose specification, "Merge"). */
final class ComposeMerge {

    /** These lists are one value each. All other lists are appended. */
    private static final Set<String> REPLACED = Set.of("command", "entrypoint", "test");

    private ComposeMerge() {}

    /** Returns a service in which each key that has several forms has the one that can be merged. */
    static ComposeValue normalized(ComposeValue service) {
        Map<String, ComposeValue> entries = new LinkedHashMap<>(service.entries());
        entries.replaceAll((key, value) -> switch (value.isSet() ? key : "") {
            case "environment", "labels", "networks", "sysctls" -> asMapping(value);
            case "depends_on" -> value.isList() ? asDependencies(value) : value;
            case "env_file", "tmpfs" -> value.with(new Items(value.items()));
            case "build" -> normalizedBuild(value.isMapping() ? value : value.under("context"));
            default -> value;
        });
        return service.with(new Entries(entries));
    }

    private static ComposeValue normalizedBuild(ComposeValue build) {
        Map<String, ComposeValue> entries = new LinkedHashMap<>(build.entries());
        entries.computeIfPresent("args", (_, arguments) -> asMapping(arguments));
        return build.with(new Entries(entries));
    }

    /** The short form has a condition too, which replaces that of an earlier file. */
    private static ComposeValue asDependencies(ComposeValue list) {
        Map<String, ComposeValue> entries = new LinkedHashMap<>();
        for (ComposeValue item : list.items()) {
            Map<String, ComposeValue> need = new TreeMap<>(Map.of(
                    "condition", item.with(new Text("service_started")), "required", item.with(new Text("true"))));
            entries.put(item.text(), item.with(new Entries(need)));
        }
        return list.with(new Entries(entries));
    }

    /** Turns a list of NAME or NAME=VALUE into a mapping. */
    private static ComposeValue asMapping(ComposeValue list) {
        if (!list.isList()) {
            return list;
        }
        Map<String, ComposeValue> entries = new LinkedHashMap<>();
        for (ComposeValue item : list.items()) {
            String[] parts = item.text().split("=", 2);
            entries.put(parts[0], item.with(parts.length > 1 ? new Text(parts[1]) : new Absent()));
        }
        return list.with(new Entries(entries));
    }

    /** Returns a mapping with the entries of a later one. */
    static ComposeValue merge(ComposeValue base, ComposeValue later) {
        Map<String, ComposeValue> entries = new LinkedHashMap<>(base.entries());
        later.entries().forEach((key, value) -> {
            if (value.merge() == MergeTag.RESET) {
                entries.remove(key);
            } else {
                entries.put(key, mergeEntry(key, base.get(key), value));
            }
        });
        return base.with(new Entries(entries));
    }

    private static ComposeValue mergeEntry(String key, ComposeValue old, ComposeValue later) {
        if (later.merge() == MergeTag.OVERRIDE) {
            return later;
        }
        if (later.isMapping()) {
            return merge(old.isMapping() ? old : later.with(new Entries(Map.of())), later);
        }
        if (old.isList() && later.isList() && !REPLACED.contains(key)) {
            return later.with(new Items(
                    Stream.concat(old.items().stream(), later.items().stream()).toList()));
        }
        return later.isSet() || !old.isMapping() ? later : old;
    }
}
