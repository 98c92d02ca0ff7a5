package dev.covey.master.cluster.certificates;

import dev.covey.model.json.Json;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.Map;

/**
 * Pending HTTP-01 challenge responses (RFC 8555, 8.3), in the row {@code e/acme-answers} so that any master can serve
 * them.
 *
 * @param byToken what each of the service's tokens is answered with; nothing of it is secret
 */
public record ChallengeAnswers(Map<String, String> byToken) {

    /** The key of the row. */
    public static final String ROW = "e/acme-answers";

    /** No pending challenges. */
    public static final ChallengeAnswers NONE = new ChallengeAnswers(Map.of());

    /** Copies the map. */
    public ChallengeAnswers {
        byToken = Map.copyOf(byToken);
    }

    /** Reads the challenge responses from the store. */
    public static ChallengeAnswers of(StoreView view) {
        return view.get(ROW)
                .map(row -> Json.read(row.value(), ChallengeAnswers.class))
                .orElse(NONE);
    }

    /** The change that writes them. */
    public RowMutation.Put put() {
        return new RowMutation.Put(ROW, Json.bytes(this));
    }
}
