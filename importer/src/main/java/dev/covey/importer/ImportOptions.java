package dev.covey.importer;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.Optional;

/**
 * What the operator decides about an import.
 *
 * @param name the panel's name in Covey
 * @param nodes the workers that get the inbounds, each as NODE or as NODE=ADDRESS with the address of a host; none for
 *     those of the last import, or else the only VPN worker
 * @param inbounds the panel's names of the inbounds to put on those workers; none for all
 * @param urls where imported subscription URLs are answered; none for what the panel's settings say
 * @param start whether inbounds and imported subscription URLs are on; if absent, a first import starts them and a
 *     later one leaves them
 * @param plan whether to change nothing
 */
public record ImportOptions(
        String name,
        List<String> nodes,
        List<String> inbounds,
        List<String> urls,
        Optional<Boolean> start,
        boolean plan) {
    public ImportOptions {
        // It becomes a label's value.
        FieldChecks.name("name", name);
        FieldChecks.text("name", name, 1, 63);
        name = DisplayNames.normalized(name);
    }
}
