package dev.covey.master.cluster.addresses;

import dev.covey.model.Copyable;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * The DNS records last published for the cluster (row {@code e/dns-name}) or an elastic cluster
 * ({@code e/dns-name/ID}). The row is written both before and after an update is sent to the DNS server.
 *
 * @param name the DNS name; if the name or the server changes, publishing starts again
 * @param addresses the addresses that the name resolves to; empty if the name is to be deleted
 * @param epoch the epoch in which the row was last written
 * @param number the update's sequence number; it rises with every update, including failed ones
 * @param accepted whether the DNS server has accepted the update
 * @param problem why the DNS server has not accepted the update; empty if no error is known
 */
@Copyable
@StoredAt(PublishedName.ROW)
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
        return view.get(row).map(found -> found.decode(PublishedName.class));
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
