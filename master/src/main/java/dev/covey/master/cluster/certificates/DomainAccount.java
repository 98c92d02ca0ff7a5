package dev.covey.master.cluster.certificates;

import dev.covey.model.SealedSecret;
import dev.covey.model.json.Json;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * The ACME account key for domain certificates, in the row {@code a/domain-account}. Load balancers answer for it
 * without being told of each question (RFC 8555, 8.3).
 *
 * @param key in PEM
 * @param thumbprint of its public half (RFC 7638)
 */
public record DomainAccount(SealedSecret key, String thumbprint) {

    /** The key of the row. */
    public static final String ROW = "a/domain-account";

    /** Reads the account; empty if none was created. */
    public static Optional<DomainAccount> of(StoreView view) {
        return view.get(ROW).map(row -> Json.read(row.value(), DomainAccount.class));
    }

    /** The change that writes it. */
    public RowMutation.Put put() {
        return new RowMutation.Put(ROW, Json.bytes(this));
    }
}
