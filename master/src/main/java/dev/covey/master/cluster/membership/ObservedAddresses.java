package dev.covey.master.cluster.membership;

import dev.covey.model.StoredAt;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.net.InetAddress;
import java.util.List;

/**
 * The addresses that an agent found on its machine when it last registered, in the row {@code o/addresses/ID}. They
 * include addresses that are in none of the node's network links.
 */
@StoredAt(ObservedAddresses.PREFIX)
public record ObservedAddresses(List<String> addresses) {
    static final String PREFIX = "o/addresses/";

    private static final int MAX_ADDRESSES = 64;

    /** Returns the key of a node's row. */
    public static String row(String node) {
        return PREFIX + node;
    }

    /** Returns a node's addresses; none if it has not reported any. */
    public static List<String> of(StoreView view, String node) {
        return view.get(row(node))
                .map(row -> row.decode(ObservedAddresses.class).addresses())
                .orElse(List.of());
    }

    /** Returns the change that stores what an agent reports, without anything malformed. */
    public static RowMutation update(String node, List<String> reported) {
        List<String> addresses = reported.stream()
                .filter(HostLiterals::isAddress)
                .map(InetAddress::ofLiteral)
                .limit(MAX_ADDRESSES)
                .map(InetAddress::getHostAddress)
                .sorted()
                .toList();
        return addresses.isEmpty()
                ? new RowMutation.Delete(row(node))
                : new RowMutation.Put(row(node), new ObservedAddresses(addresses));
    }
}
