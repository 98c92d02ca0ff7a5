package dev.covey.master.vpn.subscription.format;

import tools.jackson.databind.util.RawValue;

/**
 * Writes a part of a {@code DestinationSet} as a JSON array, without creating a JSON node for each of its many entries.
 */
final class EntryArrays {

    private EntryArrays() {}

    /** Returns the array, with a prefix before each entry. There must be an entry; none has a character to escape. */
    static RawValue of(String prefix, String entries) {
        return new RawValue("[\"" + prefix + entries.replace(" ", "\",\"" + prefix) + "\"]");
    }
}
