package dev.covey.master.vpn.split;

import dev.covey.model.Sha256Digests;
import dev.covey.model.StoredAt;

/**
 * Domains and networks in the notation of {@code SplitEntries}. Each part is one text with spaces between its entries,
 * which takes a quarter of the memory of a list.
 */
@StoredAt("file/split-list")
public record DestinationSet(String domains, String networks) {

    /** No destinations. */
    public static final DestinationSet NONE = new DestinationSet("", "");

    /** Returns the destinations of both sets. */
    public DestinationSet plus(DestinationSet other) {
        return new DestinationSet((domains + " " + other.domains).strip(), (networks + " " + other.networks).strip());
    }

    /** Returns the size of its text. */
    public int bytes() {
        return domains.length() + networks.length();
    }

    /** Returns a SHA-256 of the content, in hex. */
    public String digest() {
        return Sha256Digests.hex(domains + "\n" + networks);
    }
}
