package dev.covey.compose;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The variables of a Compose file (Compose specification, "Interpolation" and "Env_file format"). Errors are
 * {@link ComposeException}s that quote no value.
 */
final class ComposeVariables {
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:(\\$)|([A-Za-z_]\\w*+)|\\{)");
    private static final Pattern EXPRESSION = Pattern.compile("([A-Za-z_]\\w*+)(?:(:?)([-?+])(.*))?", Pattern.DOTALL);
    private static final Pattern LINE = Pattern.compile(
            "\\s++|#.*+|(?:export\\h++)?(?<name>[\\w.-]++)\\h*+(?:[=:](?:\\h*+'(?<single>(?:[^'\\\\]++|\\\\'?)*+)'|\\h*+\"(?<double>(?:[^\"\\\\]++|\\\\[\\s\\S])*+)\"|(?!\\h*+['\"])(?<bare>.*+))|$)",
            Pattern.MULTILINE);
    static final int MAX_LENGTH = 64 << 10;
    /** Bounds what references expand the values of one file to. */
    private static final int MAX_FILE_LENGTH = 4 * MAX_LENGTH;

    private static final int MAX_DEPTH = 16;

    private final Function<String, Optional<String>> values;
    private final BiConsumer<String, Optional<String>> onReplace;

    /**
     * Creates the variables.
     *
     * @param onReplace is told the name and the value of each variable that is replaced. It gets no value for a
     *     variable that is not set and has no default
     */
    ComposeVariables(Function<String, Optional<String>> values, BiConsumer<String, Optional<String>> onReplace) {
        this.values = values;
        this.onReplace = onReplace;
    }

    /** Returns these variables with more. Those that are set already take precedence. */
    ComposeVariables withDefaults(Map<String, String> defaults) {
        return new ComposeVariables(name -> get(name).or(() -> Optional.ofNullable(defaults.get(name))), onReplace);
    }

    Optional<String> get(String name) {
        return values.apply(name);
    }

    /** Returns the names that stand alone on a line of a file. */
    static Set<String> namesWithoutValue(String text) {
        return LINE.matcher(text)
                .results()
                .filter(line -> line.group("name") != null
                        && Stream.of("single", "double", "bare").allMatch(form -> line.group(form) == null))
                .map(line -> line.group("name"))
                .collect(Collectors.toSet());
    }

    /** Returns the variables of a file, whose values may refer to earlier ones. */
    Map<String, String> parse(Path file, String text) {
        return parse(file, text, Map.of());
    }

    /** Returns the variables of a file, whose values may also refer to those of earlier files. */
    Map<String, String> parse(Path file, String text, Map<String, String> earlier) {
        Map<String, String> found = new LinkedHashMap<>();
        ComposeVariables known = withDefaults(found).withDefaults(earlier);
        long length = 0;
        Matcher line = LINE.matcher(text);
        for (int at = 0; at < text.length(); at = line.end()) {
            if (!line.region(at, text.length()).lookingAt()) {
                throw new ComposeException("Line %d of '%s' is not NAME=VALUE."
                        .formatted(text.substring(0, at + 1).lines().count(), file.getFileName()));
            }
            String name = line.group("name");
            if (name != null) {
                known.valueOf(line).ifPresent(value -> found.put(name, value));
                length += found.getOrDefault(name, "").length();
            }
            if (length > MAX_FILE_LENGTH) {
                throw new ComposeException("The variables of '%s' are too long.".formatted(file.getFileName()));
            }
        }
        return found;
    }

    private Optional<String> valueOf(Matcher line) {
        return Optional.ofNullable(line.group("single"))
                .map(text -> text.replace("\\'", "'"))
                .or(() -> Optional.ofNullable(line.group("double")).map(text -> expand(unescaped(text))))
                .or(() -> Optional.ofNullable(line.group("bare"))
                        .map(text -> expand(text.replaceFirst("\\h#.*", "").strip())))
                .or(() -> get(line.group("name")));
    }

    private static String unescaped(String text) {
        return Pattern.compile("\\\\([nrt$\"\\\\])")
                .matcher(text)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1).equals("$") ? "$$" : escape.group().translateEscapes()));
    }

    /** Replaces the references in a text. A variable that is not set and has no default is empty. */
    String expand(String text) {
        return expand(text, 0);
    }

    private String expand(String text, int depth) {
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        int at = 0;
        while (reference.find(at)) {
            if (depth > MAX_DEPTH || result.length() > MAX_LENGTH) {
                throw new ComposeException("The variables are too long or too deeply nested.");
            }
            result.append(text, at, reference.start());
            at = reference.end();
            if (reference.group(1) != null) {
                result.append('$');
            } else if (reference.group(2) != null) {
                result.append(evaluate(reference.group(2), depth));
            } else {
                at = afterClosingBrace(text, at);
                result.append(evaluate(text.substring(reference.end(), at - 1), depth));
            }
        }
        return result.append(text, at, text.length()).toString();
    }

    private static int afterClosingBrace(String text, int from) {
        int open = 1;
        for (int at = from; at < text.length(); at++) {
            open += switch (text.charAt(at)) {
                case '{' -> 1;
                case '}' -> -1;
                default -> 0;
            };
            if (open == 0) {
                return at + 1;
            }
        }
        throw malformed();
    }

    private String evaluate(String expression, int depth) {
        Matcher parts = EXPRESSION.matcher(expression);
        if (!parts.matches()) {
            throw malformed();
        }
        Optional<String> value = get(parts.group(1)).filter(text -> !text.isEmpty() || !":".equals(parts.group(2)));
        if (value.isPresent() || parts.group(3) == null) {
            onReplace.accept(parts.group(1), value);
        }
        return switch (Objects.requireNonNullElse(parts.group(3), "")) {
            case "" -> value.orElse("");
            case "-" -> value.orElseGet(() -> expand(parts.group(4), depth + 1));
            case "+" -> value.isPresent() ? expand(parts.group(4), depth + 1) : "";
            default ->
                value.orElseThrow(
                        () -> new ComposeException("The variable %s has no value. Set it in the environment or in .env."
                                .formatted(parts.group(1))));
        };
    }

    private static ComposeException malformed() {
        return new ComposeException(
                "A variable must look like ${NAME} or ${NAME:-default}. Write $$ for a dollar sign.");
    }
}
