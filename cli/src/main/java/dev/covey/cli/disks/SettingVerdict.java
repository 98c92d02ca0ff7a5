package dev.covey.cli.disks;

/**
 * What an import does with one setting of its source.
 *
 * @param note what becomes of it, or why it cannot come; may be empty for one that is kept
 */
public record SettingVerdict(String setting, String value, Outcome outcome, String note) {

    /** The fate of a setting. */
    public enum Outcome {
        KEPT,
        /** The machine gets something else, with which it is expected to run. */
        CHANGED,
        /** The machine will lack it. */
        REFUSED
    }
}
