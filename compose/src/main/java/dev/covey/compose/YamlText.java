package dev.covey.compose;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * The YAML of a Compose file or of manifests. It builds no objects from tags, and bounds depth and aliases. Its methods
 * throw a {@link ComposeException} that names the place.
 *
 * @param file how messages name it
 */
public record YamlText(String file, String text) {

    private static final int MAX_DEPTH = 16;
    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setSchema(new CoreSchema())
            .setCodePointLimit(Integer.MAX_VALUE) // Callers bound the file.
            .setMaxAliasesForCollections(1000)
            .build();

    /** Text from a web page may have these where YAML needs spaces: before a key, or after a dash or a colon. */
    private static final Pattern NO_BREAK_SPACE =
            Pattern.compile("(?m)^(?:[ \\t]*+(?:- ++)?(?:-|[\\w./-]++: *+)?)[\\u00a0\\u2007\\u202f]");

    /** Refuses what is no YAML, and what would keep {@link #documents} from ending. */
    public YamlText checked() {
        Matcher space = NO_BREAK_SPACE.matcher(text);
        if (space.find()) {
            throw new ComposeException(
                    "%s:%d: This line has a no-break space where YAML needs an ordinary one. Replace it."
                            .formatted(
                                    file, text.substring(0, space.end()).lines().count()));
        }
        parsing(this::checkDepth);
        return this;
    }

    /** Builds the tree of one document after another, until the action returns false. */
    public void documents(Predicate<Node> action) {
        parsing(() -> {
            for (Node root : new Compose(SETTINGS).composeAllFromString(text)) {
                if (!action.test(root)) {
                    return;
                }
            }
        });
    }

    /** Returns the file and the line. */
    public static String place(String file, Optional<Mark> mark) {
        return file + mark.map(at -> ":" + (at.getLine() + 1)).orElse("");
    }

    private void parsing(Runnable parser) {
        try {
            parser.run();
        } catch (MarkedYamlEngineException e) {
            // The exception's own message quotes the line, which may hold a secret.
            throw new ComposeException(
                    "%s: This is not valid YAML: %s.".formatted(place(file, e.getProblemMark()), e.getProblem()));
        } catch (YamlEngineException e) {
            throw new ComposeException("%s: This is not valid YAML: %s.".formatted(file, e.getMessage()));
        }
    }

    /** The parser does not recurse, but the composer does. It also never finishes a mapping that merges itself. */
    private void checkDepth() {
        Deque<Optional<Anchor>> open = new ArrayDeque<>();
        for (Event event : new Parse(SETTINGS).parseString(text)) {
            if (event instanceof CollectionStartEvent start) {
                open.push(start.getAnchor());
            } else if (event instanceof CollectionEndEvent) {
                open.pop();
            } else if (event instanceof AliasEvent alias && open.contains(alias.getAnchor())) {
                throw new ComposeException("%s: An alias cannot be a part of the value that it names."
                        .formatted(place(file, event.getStartMark())));
            }
            if (open.size() > MAX_DEPTH) {
                throw new ComposeException("%s: The document has more than %d levels of nesting."
                        .formatted(place(file, event.getStartMark()), MAX_DEPTH));
            }
        }
    }
}
