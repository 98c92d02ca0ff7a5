package dev.covey.master.platform.auth;

import dev.covey.model.json.Json;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Finds a resource by the hash of its secret. A lookup takes no longer for a correct secret than for a wrong secret. A
 * caller that finds an id must still compare the hash with the hash stored in the resource.
 */
public enum SecretIndex {
    /** API tokens. */
    TOKEN("x/token/"),
    /** Users by the token of their subscription. */
    SUBSCRIPTION("x/sub/");

    private final String prefix;

    SecretIndex(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the prefix of this index's rows. */
    public String prefix() {
        return prefix;
    }

    /** The row of a hash. */
    public String row(String hash) {
        return prefix + hash;
    }

    /** Returns the change that maps a hash to an id. */
    public RowMutation.Put put(String hash, String id) {
        return new RowMutation.Put(row(hash), Json.utf8(id));
    }

    /** Looks up the id for a hash. */
    public Optional<String> id(StoreView view, String hash) {
        return view.get(row(hash)).map(row -> new String(row.value(), StandardCharsets.UTF_8));
    }
}
