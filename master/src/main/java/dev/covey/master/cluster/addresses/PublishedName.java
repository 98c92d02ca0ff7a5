package dev.covey.master.cluster.addresses;

import dev.covey.model.Copyable;
import dev.covey.model.json.Json;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * The DNS records last published for the cluster (row {@code e/dns-name}) or an elastic cluster
 * ({@code e/dns-name/ID}). It is written before the server is told, and after.
 *
 * @param name that was told of, and the server; another one begins again
 * @param addresses that it leads to; none once it is to be forgotten
 * @param epoch in which it was last written
 * @param number of the update; rises with each, also with one that failed
 * @param accepted whether the server has taken it
 * @param problem why it has not; empty if nothing is known to be wrong
 */
@Copyable
public record PublishedName(
        String name, String server, List<String> addresses, String epoch, long number, boolean accepted, String problem)
        implements PublishedNameBuilder.With {

    /** The key of the cluster's own row, and the prefix of the others. */
    public static final String ROW = "e/dns-name";

    /** Copies the list. */
    public PublishedName {
        addresses = List.copyOf(addresses);
    }

    /** Reads the row of the cluster's own name. */
    public static Optional<PublishedName> of(StoreView view) {
        return of(view, ROW);
    }

    /** Reads the row with this key. */
    public static Optional<PublishedName> of(StoreView view, String row) {
        return view.get(row).map(found -> Json.read(found.value(), PublishedName.class));
    }

    /** Returns a copy marked as accepted by the DNS server. */
    public PublishedName taken() {
        return with().accepted(true).problem("").build();
    }

    /** Returns a copy that records a failed update. */
    public PublishedName failed(String why) {
        return with().number(number + 1).accepted(false).problem(why).build();
    }
}
