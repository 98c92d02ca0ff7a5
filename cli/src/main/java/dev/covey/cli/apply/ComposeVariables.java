package dev.covey.cli.apply;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The variables of a Compose file (Compose specification, "Interpolation" and "Env_file format"). Errors are
 * {@link CliException}s that quote no value.
 */
final class ComposeVariables {
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:(\\$)|([A-Za-z_]\\w*+)|\\{)");
    private static final Pattern EXPRESSION = Pattern.compile("([A-Za-z_]\\w*+)(?:(:?)([-?+])(.*))?", Pattern.DOTALL);
    private static final Pattern LINE = Pattern.compile(
            "\\s++|#.*+|(?:export\\h++)?(?<name>[\\w.-]++)\\h*+(?:[=:](?:\\h*+'(?<single>(?:[^'\\\\]++|\\\\'?)*+)'|\\h*+\"(?<double>(?:[^\"\\\\]++|\\\\[\\s\\S])*+)\"|(?!\\h*+['\"])(?<bare>.*+))|$)",
            Pattern.MULTILINE);
    static final int MAX_LENGTH = 64 << 10;
    private static final int MAX_DEPTH = 16;

    private final Map<String, String> values;
    private final Consumer<String> onRead;
    private final Set<String> used = new HashSet<>();

    ComposeVariables(Map<String, String> values) {
        this(values, _ -> {});
    }

    /** Tells {@code onRead} the name of each variable that is looked up. */
    ComposeVariables(Map<String, String> values, Consumer<String> onRead) {
        this.values = new HashMap<>(values);
        this.onRead = onRead;
    }

    /** Adds the variables of a file, such as {@code .env}. Those that are set already take precedence. */
    void load(Path file, String text) {
        parse(file, text).forEach(values::putIfAbsent);
    }

    Optional<String> get(String name) {
        onRead.accept(name);
        return Optional.ofNullable(values.get(name));
    }

    /** Returns whether a text contains the value of a variable that has been replaced. It may be a password. */
    boolean occurIn(String text) {
        return used.stream().anyMatch(text::contains);
    }

    /** Returns the variables of a file, whose values may refer to earlier ones. */
    Map<String, String> parse(Path file, String text) {
        ComposeVariables known = new ComposeVariables(values, onRead);
        Map<String, String> found = new LinkedHashMap<>();
        Matcher line = LINE.matcher(text);
        for (int at = 0; at < text.length(); at = line.end()) {
            if (!line.region(at, text.length()).lookingAt()) {
                throw new CliException(
                        ExitCode.USAGE,
                        "Line %d of '%s' is not NAME=VALUE."
                                .formatted(text.substring(0, at + 1).lines().count(), file));
            }
            String name = line.group("name");
            if (name != null) {
                known.valueOf(line).ifPresent(value -> {
                    found.put(name, value);
                    known.values.put(name, values.getOrDefault(name, value));
                });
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

    /** Replaces the references in a text. A variable that is not set and has no default is an error. */
    String expand(String text) {
        return expand(text, 0);
    }

    private String expand(String text, int depth) {
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        int at = 0;
        while (reference.find(at)) {
            if (depth > MAX_DEPTH || result.length() > MAX_LENGTH) {
                throw new CliException(ExitCode.USAGE, "The variables are too long or too deeply nested.");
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
        value.filter(text -> text.length() >= ExternalValues.MIN_REDACTED_LENGTH)
                .ifPresent(used::add);
        return switch (Objects.requireNonNullElse(parts.group(3), "?")) {
            case "-" -> value.orElseGet(() -> expand(parts.group(4), depth + 1));
            case "+" -> value.isPresent() ? expand(parts.group(4), depth + 1) : "";
            default ->
                value.orElseThrow(() -> new CliException(
                        ExitCode.USAGE,
                        "The variable %s has no value. Set it in the environment or in .env."
                                .formatted(parts.group(1))));
        };
    }

    private static CliException malformed() {
        return new CliException(
                ExitCode.USAGE, "A variable must look like ${NAME} or ${NAME:-default}. Write $$ for a dollar sign.");
    }
}
