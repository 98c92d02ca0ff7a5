package dev.covey.importer.panel;

/**
 * Describes one difference between Covey and the panel. A note about a user contains no user-specific value, so that
 * equal notes can be counted.
 *
 * @param lost whether something cannot be imported at all, as opposed to being imported in another form
 * @param text one or two sentences without secrets
 */
public record ImportNote(boolean lost, String text) {
    /** Notes something that comes over in another form. */
    public static ImportNote changed(String text) {
        return new ImportNote(false, text);
    }

    /** Notes something that cannot come over. */
    public static ImportNote dropped(String text) {
        return new ImportNote(true, text);
    }
}
