package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.SealedSecret;
import java.util.Optional;

/**
 * What a VPN user keeps from another panel.
 *
 * @param panel the panel's id
 * @param id identifies the user in the panel
 * @param upBytes as the panel had counted at the last import
 * @param downBytes likewise
 * @param digests a digest of each setting and device as it was last imported; the next import compares them to find
 *     what the panel changed
 * @param link the sealed identity that imported subscription URLs name
 */
@Copyable
public record ImportedAccount(
        String panel, String id, long upBytes, long downBytes, String digests, Part link, Part secrets)
        implements ImportedAccountBuilder.With {
    /**
     * Something that gives access until it is retired. No later import changes a retired part.
     *
     * @param sealed JSON; absent once it is retired
     * @param count how many subscription URLs or secrets it holds
     * @param version rises when an import changes it
     */
    public record Part(Optional<SealedSecret> sealed, int count, int version) {
        static final Part RETIRED = new Part(Optional.empty(), 0, 0);
    }

    /** Returns a copy whose imported subscription URLs are refused for good. */
    public ImportedAccount withoutLink() {
        return withLink(Part.RETIRED);
    }

    /** Returns a copy whose imported secrets are refused for good. */
    public ImportedAccount withoutSecrets() {
        return withSecrets(Part.RETIRED);
    }
}
