package dev.covey.importer.panel;

import dev.covey.model.Sha256Digests;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that an import takes from a panel.
 *
 * @param installation a digest that tells this installation from others of the same software
 * @param notes those that concern no single user or inbound
 */
public record PanelData(
        String installation,
        List<PanelInbound> inbounds,
        List<PanelUser> users,
        PanelLinks links,
        List<ImportNote> notes) {
    /** Returns the digest of a value that the panel has generated at its first start. */
    static String installationOf(Stream<String> values) {
        return Sha256Digests.hex(values.collect(Collectors.joining(" ", "installation ", ".")))
                .substring(0, 16);
    }
}
