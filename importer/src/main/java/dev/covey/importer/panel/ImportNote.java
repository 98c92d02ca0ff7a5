package dev.covey.importer.panel;

/**
 * One way in which Covey differs from the panel. A note about a user names no value, so that equal ones can be counted.
 *
 * @param lost whether something cannot come over, as opposed to coming in another form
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
