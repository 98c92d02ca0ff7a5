package dev.covey.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Quotes and splits text for a POSIX shell, in scripts and in the commands that messages recommend. */
public final class ShellWords {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@+,-]+");
    private static final Pattern EXPANDED_IN_DOUBLE_QUOTES = Pattern.compile("[$`\\\\\"!]");

    /** One part of a word: in single quotes, in double quotes, escaped or bare (POSIX.1-2024, XCU 2.2). */
    private static final Pattern PART =
            Pattern.compile("'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\\\(.)|([^\\s'\"\\\\]++)|\\s++", Pattern.DOTALL);

    /** A command in which a shell would do nothing but split words and remove quotes. */
    private static final Pattern LITERAL =
            Pattern.compile("(?!\\w+=)(?:[\\w./:=,@%+ -]++|'[^']*+'|\"[^\"$`\\\\]*+\"|\\\\')++");

    private static final int MAX_WORDS = 64;

    private ShellWords() {}

    /**
     * Returns the text as one word. Double quotes are used where they are safe, because messages put single quotes
     * around a command.
     */
    public static String quote(String text) {
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        return EXPANDED_IN_DOUBLE_QUOTES.matcher(text).find()
                ? "'" + text.replace("'", "'\\''") + "'"
                : '"' + text + '"';
    }

    /** Returns a name as the last argument of a command, where it cannot pass for an option. */
    public static String lastArgument(String name) {
        return (name.startsWith("-") ? "-- " : "") + quote(name);
    }

    /** Splits a line into words and removes their quotes. It expands nothing. Empty if a quote is not closed. */
    public static Optional<List<String>> split(String line) {
        List<String> words = new ArrayList<>();
        Matcher part = PART.matcher(line);
        boolean inWord = false;
        for (int at = 0; at < line.length(); at = part.end()) {
            if (!part.region(at, line.length()).lookingAt()) {
                return Optional.empty();
            }
            Optional<String> text = Optional.ofNullable(part.group(2))
                    .map(quoted -> quoted.replaceAll("\\\\([$`\"\\\\])", "$1"))
                    .or(() -> Stream.of(part.group(1), part.group(3), part.group(4))
                            .filter(Objects::nonNull)
                            .findFirst());
            if (text.isPresent()) {
                words.add((inWord ? words.removeLast() : "") + text.get());
            }
            inWord = text.isPresent();
        }
        return Optional.of(words);
    }

    /**
     * Returns a command line as a program and arguments. It uses a shell only if it must, because an image may lack
     * one.
     */
    public static List<String> arguments(String line) {
        return Optional.of(line)
                .filter(LITERAL.asMatchPredicate())
                .flatMap(ShellWords::split)
                .filter(words -> words.size() <= MAX_WORDS)
                .orElse(List.of("/bin/sh", "-c", line));
    }
}
