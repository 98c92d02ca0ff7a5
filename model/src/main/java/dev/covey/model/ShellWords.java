package dev.covey.model;

import java.util.regex.Pattern;

/** Quotes text for a POSIX shell, in scripts and in the commands that messages recommend. */
public final class ShellWords {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@+,-]+");
    private static final Pattern EXPANDED_IN_DOUBLE_QUOTES = Pattern.compile("[$`\\\\\"!]");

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
}
