package dev.covey.model;

import java.text.Normalizer;

/**
 * The rules for names that people read: any printable text in any script. Code that puts a name into a URL, a command,
 * a host name or a file must escape or convert it (decision 40).
 */
public final class DisplayNames {

    /** What a list of names has in the place of a deleted resource. */
    public static final String DELETED = "(deleted)";

    /** The maximum length of a name, in code points. */
    public static final int MAX_LENGTH = 128;

    private DisplayNames() {}

    /** Returns the form in which names are stored and compared (Unicode NFC). */
    public static String normalized(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /** Returns the closest valid name to a text from another program. */
    public static String sanitized(String text) {
        int[] printable = normalized(text)
                .strip()
                .codePoints()
                .map(c -> isPrintable(c) ? c : '_')
                .toArray();
        String name = prefix(new String(printable, 0, printable.length), MAX_LENGTH);
        return name.codePoints().anyMatch(DisplayNames::isVisible) && !name.equals(".") && !name.equals("..")
                ? name
                : "unnamed";
    }

    /** Returns the start of a text: at most this many code points, without trailing blanks. */
    public static String prefix(String text, int codePoints) {
        return text.codePointCount(0, text.length()) <= codePoints
                ? text
                : text.substring(0, text.offsetByCodePoints(0, codePoints)).stripTrailing();
    }

    /** Returns a text of at most this many code points, with an ellipsis if it was longer. */
    public static String abbreviated(String text, int codePoints) {
        return text.codePointCount(0, text.length()) <= codePoints ? text : prefix(text, codePoints - 1) + "…";
    }

    /** Returns whether a character may be shown: it neither controls nor reorders other text. */
    static boolean isPrintable(int character) {
        int type = Character.getType(character);
        boolean overridesDirection =
                (character >= 0x202A && character <= 0x202E) || (character >= 0x2066 && character <= 0x2069);
        // YAML parsers refuse the first two. U+FFFD is what a decoder leaves of damaged input.
        boolean damaged = character == 0xFEFF || (character & 0xFFFE) == 0xFFFE || character == 0xFFFD;
        return type != Character.CONTROL
                && type != Character.SURROGATE
                && type != Character.LINE_SEPARATOR
                && type != Character.PARAGRAPH_SEPARATOR
                && !overridesDirection
                && !damaged;
    }

    /** Returns whether a character shows something by itself, unlike blanks and joiners. */
    static boolean isVisible(int character) {
        int type = Character.getType(character);
        return type != Character.SPACE_SEPARATOR && type != Character.FORMAT && type != Character.NON_SPACING_MARK;
    }
}
