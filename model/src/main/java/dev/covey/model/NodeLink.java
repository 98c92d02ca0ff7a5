package dev.covey.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One of up to eight addresses at which other nodes can reach a node.
 *
 * @param number 0-7
 * @param priority 0-255; the highest is preferred
 */
public record NodeLink(int number, String address, int priority) {

    /** The highest link number. */
    public static final int LAST = 7;

    private static final Pattern TEXT = Pattern.compile("([^,]+)(?:,priority=([0-9]{1,3}))?");

    public NodeLink {
        FieldChecks.range("link", number, 0, LAST);
        FieldChecks.host("link" + number, address);
        FieldChecks.range("link" + number + ".priority", priority, 0, 255);
    }

    /** Reads {@code ADDRESS[,priority=N]}. */
    public static NodeLink parse(int number, String text) {
        Matcher matcher = TEXT.matcher(text);
        FieldChecks.that(matcher.matches(), "link" + number, "ADDRESS[,priority=N]", text);
        String priority = matcher.group(2);
        return new NodeLink(
                number, matcher.group(1), priority == null ? 0 : Integer.parseInt(priority));
    }
}
