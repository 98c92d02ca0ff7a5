package dev.covey.compose;

import dev.covey.compose.ComposeValue.Absent;
import dev.covey.compose.ComposeValue.Entries;
import dev.covey.compose.ComposeValue.FileScope;
import dev.covey.compose.ComposeValue.Items;
import dev.covey.compose.ComposeValue.MergeTag;
import dev.covey.compose.ComposeValue.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Parses the YAML of one project. It builds no objects from tags, and bounds size, depth and aliases. Used once. */
final class ComposeYaml {

    static final int MAX_BYTES = 1 << 20;

    private static final Pattern COMMAND =
            Pattern.compile("^services\\.[^.]+\\.(command|entrypoint|healthcheck\\.test)");
    private static final Pattern SECRET_VARIABLE = Pattern.compile("(?i)\\$\\{?\\w{0,99}(PASS|SECRET|TOKEN|KEY)");
    private static final int MAX_DEPTH = 16;

    /** These bound what aliases, variables and includes can expand a project to. */
    private static final int MAX_VALUES = 100_000;

    private static final int MAX_CHARACTERS = 8 << 20;

    private int values;
    private long characters;

    /**
     * Returns the documents of a file.
     *
     * @param file its name in messages
     * @throws ComposeException if it is not YAML
     */
    List<ComposeValue> parse(String file, String text, FileScope scope) {
        List<ComposeValue> documents = new ArrayList<>();
        new YamlText(file, text).checked().documents(root -> {
            var empty =
                    new ComposeValue("", YamlText.place(file, root.getStartMark()), scope, new Absent(), MergeTag.NONE);
            return documents.add(read(file, root, empty, 0));
        });
        return documents;
    }

    /** Counts a copy of a value against the project's bounds, and throws if that exceeds them. */
    void count(ComposeValue copy) {
        count(copy.content() instanceof Text(String text) ? text : "");
        switch (copy.content()) {
            case Items(var items) -> items.forEach(this::count);
            case Entries(var entries) -> entries.values().forEach(this::count);
            case Text _, Absent _ -> {}
        }
    }

    /** Counts a text against the project's bounds, and throws if that exceeds them. */
    void count(String text) {
        characters += text.length();
        if (++values > MAX_VALUES || characters > MAX_CHARACTERS) {
            throw new ComposeException("The project has too many values.");
        }
    }

    /** Returns {@code empty} with the content of a node. */
    private ComposeValue read(String file, Node node, ComposeValue empty, int depth) {
        if (++values > MAX_VALUES || characters > MAX_CHARACTERS || depth > MAX_DEPTH) {
            throw new ComposeException(empty.place() + ": The file has too many values.");
        }
        if (empty.merge() == MergeTag.RESET) {
            return empty;
        }
        if (node instanceof SequenceNode list) {
            return empty.with(new Items(list.getValue().stream()
                    .map(item -> read(file, item, at(file, empty.key(), item, item, empty.scope()), depth + 1))
                    .toList()));
        }
        if (node instanceof MappingNode mapping) {
            Map<String, ComposeValue> entries = new LinkedHashMap<>();
            for (NodeTuple entry : mapping.getValue()) {
                String name = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
                ComposeValue child = at(
                        file,
                        ComposeValue.childKey(empty.key(), name),
                        entry.getKeyNode(),
                        entry.getValueNode(),
                        empty.scope());
                child.require(
                        entries.put(name, read(file, entry.getValueNode(), child, depth + 1)) == null,
                        "is given twice.");
            }
            return empty.with(new Entries(entries));
        }
        return node instanceof ScalarNode scalar && !node.getTag().equals(Tag.NULL)
                ? empty.with(new Text(expand(scalar, empty)))
                : empty;
    }

    private String expand(ScalarNode scalar, ComposeValue at) {
        String text = at.attempt(() -> at.scope().variables().expand(scalar.getValue()))
                .orElse("");
        characters += text.length();
        if (COMMAND.matcher(at.key()).find()
                && SECRET_VARIABLE.matcher(scalar.getValue().replace("$$", "")).find()) {
            at.warn(
                    "has a variable that looks like a secret, and viewers can read commands. Pass it in 'environment', and write $$NAME in a shell command.");
        }
        return text;
    }

    private static ComposeValue at(String file, String key, Node line, Node value, FileScope scope) {
        MergeTag merge = switch (value.getTag().getValue()) {
            case "!reset" -> MergeTag.RESET;
            case "!override" -> MergeTag.OVERRIDE;
            default -> MergeTag.NONE;
        };
        return new ComposeValue(key, YamlText.place(file, line.getStartMark()), scope, new Absent(), merge);
    }
}
