package dev.covey.master.cluster.certificates;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.List;

/**
 * Warnings about one node's certificates, in the row {@code w/certificate/ID}, which exists only while there are
 * warnings.
 *
 * @param warnings one sentence or two each
 */
@StoredAt(CertificateWarnings.PREFIX)
public record CertificateWarnings(List<String> warnings) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "w/certificate/";

    private static final int MOST = 20;

    /** Copies the list. */
    public CertificateWarnings {
        warnings = List.copyOf(warnings);
    }

    /** The key of a node's row. */
    public static String row(String node) {
        return PREFIX + node;
    }

    /** Returns the distinct warnings of all nodes. */
    public static List<String> all(StoreView view) {
        return view.list(PREFIX).stream()
                .map(row -> row.decode(CertificateWarnings.class))
                .flatMap(each -> each.warnings().stream())
                .distinct()
                .limit(MOST)
                .toList();
    }

    /** The change that writes it. */
    public RowMutation.Put put(String node) {
        return new RowMutation.Put(row(node), this);
    }
}
