package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.SealedSecret;
import dev.covey.model.StoredAt;
import dev.covey.pki.x509.P256Key;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * The cluster's ACME account, in the row {@code a/acme-account}. Masters and load balancers need only the thumbprint to
 * answer the account's challenges, so they are not told about each challenge (RFC 8555, 8.3).
 *
 * @param key the account's key, in PEM
 * @param thumbprint the thumbprint of the public key (RFC 7638)
 */
@StoredAt(AcmeAccount.ROW)
public record AcmeAccount(SealedSecret key, String thumbprint) {

    /** The key of the row. */
    public static final String ROW = "a/acme-account";

    /** Creates an account with a new key. */
    public static AcmeAccount generate(StoreSealer seals) {
        P256Key key = P256Key.generate();
        return new AcmeAccount(seals.seal(ROW, key.pem()), AcmeClient.thumbprint(key));
    }

    /** Reads the account; empty if none was created. */
    public static Optional<AcmeAccount> of(StoreView view) {
        return view.get(ROW).map(row -> row.decode(AcmeAccount.class));
    }

    /** Stores this account unless the cluster has one. */
    public void putIfAbsent(StoreView view, TransactionBuilder builder) {
        if (view.get(ROW).isEmpty()) {
            builder.expect(ROW, 0).put(new RowMutation.Put(ROW, this));
        }
    }
}
