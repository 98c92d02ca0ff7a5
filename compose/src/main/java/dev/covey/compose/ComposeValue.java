package dev.covey.compose;

import dev.covey.model.ProblemException;
import dev.covey.model.ShellWords;
import dev.covey.model.units.ByteSizes;
import dev.covey.model.units.DurationText;
import dev.covey.model.units.UnreadableValueException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One value of a Compose file, with its variables replaced. It reports mistakes with their key and line. After a
 * mistake it returns an empty value, so that one run finds them all.
 *
 * @param key the path to it, such as {@code services.web.ports}
 * @param place the file and the line that messages name
 * @param scope what the values of its file share
 * @param merge what it does to the same key of an earlier file
 */
record ComposeValue(String key, String place, FileScope scope, ValueContent content, MergeTag merge) {

    /** The directory that relative paths start from, the variables, and where mistakes go. */
    record FileScope(Path directory, ComposeVariables variables, ComposeFindings findings) {}

    /** The forms of a YAML value. */
    sealed interface ValueContent {}

    record Absent() implements ValueContent {}

    record Text(String text) implements ValueContent {}

    record Items(List<ComposeValue> items) implements ValueContent {}

    record Entries(Map<String, ComposeValue> entries) implements ValueContent {}

    /** The YAML tags {@code !reset} and {@code !override} (Compose specification, "Merge"). */
    enum MergeTag {
        NONE,
        RESET,
        OVERRIDE
    }

    /** Returns a value at the same place with other content. */
    ComposeValue with(ValueContent other) {
        return new ComposeValue(key, place, scope, other, merge);
    }

    /** Returns a mapping at the same place that has this value as its one entry. */
    ComposeValue under(String name) {
        return with(new Entries(Map.of(name, this)));
    }

    boolean isSet() {
        return !(content instanceof Absent);
    }

    boolean isMapping() {
        return content instanceof Entries;
    }

    boolean isList() {
        return content instanceof Items;
    }

    /** Returns an entry of a mapping, which is not set if the mapping lacks it. */
    ComposeValue get(String name) {
        ComposeValue entry = entries().get(name);
        return entry != null ? entry : new ComposeValue(childKey(key, name), place, scope, new Absent(), MergeTag.NONE);
    }

    static String childKey(String parent, String name) {
        return parent.isEmpty() ? name : parent + "." + name;
    }

    /** Returns an entry of the long syntax, or the value itself in the short one. */
    ComposeValue orEntry(String name) {
        return isMapping() ? get(name) : this;
    }

    /** Returns the entries of a mapping in their order. The caller must not change them. */
    Map<String, ComposeValue> entries() {
        require(isMapping() || !isSet(), "must be a mapping.");
        return content instanceof Entries(var entries) ? entries : Map.of();
    }

    /** Returns the items of a list. Any other value is a list of itself. */
    List<ComposeValue> items() {
        return content instanceof Items(var items)
                ? items
                : Stream.of(this).filter(ComposeValue::isSet).toList();
    }

    /** Returns the keys of a mapping, or the items of a list. */
    List<String> names() {
        return isMapping()
                ? List.copyOf(entries().keySet())
                : items().stream().map(ComposeValue::text).toList();
    }

    String text() {
        require(!isMapping() && !isList(), "must be a single value.");
        return content instanceof Text(String text) ? text : "";
    }

    String textOr(String otherwise) {
        return isSet() ? text() : otherwise;
    }

    boolean isTrue() {
        require(text().matches("(?i)|true|yes|false|no"), "must be true or false.");
        return text().matches("(?i)true|yes");
    }

    /** Returns the absolute form of a path that this value holds. */
    Optional<Path> path(String text) {
        return attempt(() -> scope.directory()
                .resolve(
                        text.matches("~(/.*)?")
                                ? scope.variables().get("HOME").orElse("/root") + text.substring(1)
                                : text)
                .normalize());
    }

    /** Returns a command, which is a list or a line that no shell reads. */
    List<String> words() {
        Optional<List<String>> words = isList() ? Optional.of(names()) : ShellWords.split(text());
        require(words.isPresent(), "has a quote that is not closed.");
        return words.orElse(List.of());
    }

    /** Returns a duration such as 1m30s in seconds, rounded up. */
    long seconds() {
        return number(() -> DurationText.parse(text()).plusNanos(999_999_999).toSeconds());
    }

    /** Returns what a parser makes of this value, or reports why it fails and returns 0. */
    long number(LongSupplier parser) {
        try {
            return parser.getAsLong();
        } catch (UnreadableValueException e) {
            require(false, e.reason());
            return 0;
        }
    }

    /** Returns a size such as 512m in bytes. The units are powers of 1024. */
    long bytes() {
        return number(() -> ByteSizes.parse(text(), ByteSizes.Measure.FOREIGN));
    }

    /** Returns a number such as 0.5 in thousandths. */
    long thousandths() {
        boolean valid = text().matches("[0-9]{0,6}\\.?[0-9]{1,6}");
        require(valid, "must be a number.");
        return valid ? Math.round(Double.parseDouble(text()) * 1000) : 0;
    }

    /** Refuses the other keys of a mapping, except extensions. */
    ComposeValue allowing(String... keys) {
        entries().forEach((name, value) -> {
            if (!List.of(keys).contains(name) && !name.startsWith("x-")) {
                value.unsupported();
            }
        });
        return this;
    }

    /** Warns of those keys of a mapping that are set, and returns the mapping without them. */
    ComposeValue ignoring(String... keys) {
        Map<String, ComposeValue> others = new LinkedHashMap<>(entries());
        Stream.of(keys)
                .flatMap(name -> Stream.ofNullable(others.remove(name)))
                .filter(ComposeValue::isSet)
                .forEach(ComposeValue::ignore);
        return with(new Entries(others));
    }

    void ignore() {
        warn("is ignored.");
    }

    void unsupported() {
        refuse("is not supported. See docs/compose.md.");
    }

    /** Refuses a value that asks for a part of the machine. */
    void needsHost(String part) {
        refuse("needs the host: Covey gives a container no access to %s.".formatted(part));
    }

    void require(boolean condition, String otherwise) {
        if (!condition) {
            refuse(otherwise);
        }
    }

    void refuse(String why) {
        scope.findings().error(place + key, "%s: '%s' %s".formatted(place, key, why));
    }

    /** Reports a difference from Docker. */
    void warn(String difference) {
        scope.findings().warn(place + difference, "%s: '%s' %s".formatted(place, key, difference));
    }

    /** Runs something that may refuse this value. */
    <T> Optional<T> attempt(Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (ProblemException e) {
            refuse("is refused: " + e.problem().message());
        } catch (ComposeException | InvalidPathException e) {
            refuse("cannot be read. " + e.getMessage());
        }
        return Optional.empty();
    }

    /** Omits the content, which may be secret. */
    @Override
    public String toString() {
        return place + ": " + key;
    }
}
