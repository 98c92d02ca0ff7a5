package dev.covey.cli.apply;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.ProblemException;
import dev.covey.model.ShellWords;
import java.nio.file.InvalidPathException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * One value of a Compose file. It replaces variables, and reports mistakes with their key and line. After a mistake it
 * returns an empty value, so that one run finds them all.
 *
 * @param key the path to it, such as {@code services.web.ports}
 * @param place the node whose line messages name
 */
record ComposeValue(Source source, String key, Node node, Node place) {
    private static final Pattern TIME = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)(us|ms|s|m|h)");
    private static final Map<String, Double> SECONDS = Map.of("us", 1e-6, "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3600.0);
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,15}(?:\\.[0-9]{1,9})?) ?([kmgt]?)i?b?");

    /** Bounds what aliases can expand a file to. */
    private static final int MAX_VISITS = 1_000_000;

    private static final int MAX_DEPTH = 16;

    /** What all values of one file share. A mistake is reported once, however often its value is read. */
    record Source(
            ManifestReader.YamlDocument document,
            ComposeVariables variables,
            ManifestErrors errors,
            Set<String> reported,
            AtomicInteger visits) {}

    static ComposeValue root(ManifestReader.YamlDocument document, ComposeVariables variables, ManifestErrors errors) {
        return new ComposeValue(
                new Source(document, variables, errors, new HashSet<>(), new AtomicInteger()),
                "",
                document.root(),
                document.root());
    }

    boolean isSet() {
        return !node.getTag().equals(Tag.NULL);
    }

    boolean isMapping() {
        return node instanceof MappingNode;
    }

    boolean isList() {
        return node instanceof SequenceNode;
    }

    /** Returns an entry of a mapping, which is not set if the mapping lacks it. */
    ComposeValue get(String name) {
        return entries().getOrDefault(name, child(name, new ScalarNode(Tag.NULL, "", ScalarStyle.PLAIN), place));
    }

    /** Returns an entry of the long syntax, or the value itself in the short one. */
    ComposeValue orEntry(String name) {
        return isMapping() ? get(name) : this;
    }

    Map<String, ComposeValue> entries() {
        Map<String, ComposeValue> entries = new LinkedHashMap<>();
        if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                String name = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
                ComposeValue value = child(name, entry.getValueNode(), entry.getKeyNode());
                if (entries.put(name, value) != null) {
                    value.refuse("is given twice.");
                }
            }
        } else if (isSet()) {
            refuse("must be a mapping.");
        }
        return entries;
    }

    /** Returns the items of a list. Any other value is a list of itself. */
    List<ComposeValue> items() {
        return node instanceof SequenceNode list
                ? list.getValue().stream().map(item -> child("", item, item)).toList()
                : Stream.of(this).filter(ComposeValue::isSet).toList();
    }

    /** Returns the keys of a mapping, or the items of a list. */
    List<String> names() {
        return isMapping()
                ? List.copyOf(entries().keySet())
                : items().stream().map(ComposeValue::text).toList();
    }

    private ComposeValue child(String name, Node value, Node at) {
        requireSmall(source.visits().incrementAndGet() <= MAX_VISITS);
        return new ComposeValue(source, key + (key.isEmpty() || name.isEmpty() ? "" : ".") + name, value, at);
    }

    private void requireSmall(boolean small) {
        if (!small) {
            throw new CliException(ExitCode.USAGE, source.document().place(place) + ": The file has too many values.");
        }
    }

    String text() {
        if (node instanceof ScalarNode scalar) {
            return isSet()
                    ? attempt(() -> source.variables().expand(scalar.getValue()))
                            .orElse("")
                    : "";
        }
        refuse("must be a single value.");
        return "";
    }

    String textOr(String otherwise) {
        return isSet() ? text() : otherwise;
    }

    boolean isTrue() {
        require(text().matches("(?i)|true|yes|false|no"), "must be true or false.");
        return text().matches("(?i)true|yes");
    }

    /** Returns a command, which is a list or a line that no shell reads. */
    List<String> words() {
        Optional<List<String>> words = isList() ? Optional.of(names()) : ShellWords.split(text());
        require(words.isPresent(), "has a quote that is not closed.");
        return words.orElse(List.of());
    }

    /** Returns a duration such as 1m30s, rounded up to seconds. */
    long seconds() {
        require(TIME.matcher(text()).replaceAll("").matches("0?"), "must be a duration such as 1m30s.");
        return (long) Math.ceil(TIME.matcher(text())
                .results()
                .mapToDouble(part -> Double.parseDouble(part.group(1)) * SECONDS.getOrDefault(part.group(2), 0.0))
                .sum());
    }

    /** Returns a size such as 512m in bytes. The units are powers of 1024. */
    long bytes() {
        Matcher size = SIZE.matcher(text().toLowerCase(Locale.ROOT));
        require(size.matches(), "must be a size such as 512m.");
        return size.matches()
                ? (long) (Double.parseDouble(size.group(1)) * Math.pow(1024, " kmgt".indexOf(size.group(2))))
                : 0;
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

    void unsupported() {
        refuse("is not supported. See docs/compose.md.");
    }

    void require(boolean condition, String otherwise) {
        if (!condition) {
            refuse(otherwise);
        }
    }

    void refuse(String why) {
        String at = source.document().place(place);
        if (source.reported().add(at + key)) {
            source.errors().add(at, "'%s' %s".formatted(key, why));
        }
    }

    /** Runs something that may refuse this value. */
    <T> Optional<T> attempt(Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (CliException | ProblemException | InvalidPathException e) {
            refuse(
                    e instanceof ProblemException invalid
                            ? "is refused: " + invalid.problem().message()
                            : "cannot be read. " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Converts maps, collections and single values to a part of a manifest that has this value's line. */
    Node toNode(Object value) {
        return toNode(value, 0);
    }

    private Node toNode(Object value, int depth) {
        requireSmall(depth <= MAX_DEPTH);
        var mark = place.getStartMark();
        return switch (value) {
            case Node ready -> ready;
            case ComposeValue other ->
                other.toNode(
                        other.isMapping() ? other.entries() : other.isList() ? other.items() : other.text(), depth + 1);
            case Map<?, ?> map ->
                new MappingNode(
                        Tag.MAP,
                        true,
                        map.entrySet().stream()
                                .map(entry -> entry(entry.getKey(), toNode(entry.getValue(), depth + 1)))
                                .toList(),
                        FlowStyle.AUTO,
                        mark,
                        mark);
            case Collection<?> list ->
                new SequenceNode(
                        Tag.SEQ,
                        true,
                        list.stream().map(item -> toNode(item, depth + 1)).toList(),
                        FlowStyle.AUTO,
                        mark,
                        mark);
            default -> new ScalarNode(Tag.STR, true, value.toString(), ScalarStyle.PLAIN, mark, mark);
        };
    }

    private static NodeTuple entry(Object name, Node value) {
        return new NodeTuple(
                new ScalarNode(
                        Tag.STR, true, name.toString(), ScalarStyle.PLAIN, value.getStartMark(), value.getEndMark()),
                value);
    }
}
