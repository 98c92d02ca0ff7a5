package dev.covey.agent.vpn.egress;

import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The accounts of the workers that use an inbound as their exit. Their numbers are negative, so readings leave them
 * out: the user's own worker has counted the bytes. {@code toString} omits the credentials.
 *
 * @param credentials by account number, from -999 to -2
 */
public record ExitPeers(SortedMap<Long, String> credentials) {
    private static final int SLOTS = 998;

    /** A number follows from its credential, so that a worker keeps its connections when another joins or leaves. */
    static ExitPeers of(List<String> all) {
        FieldChecks.maxCount("peers", all.size(), SLOTS);
        SortedMap<Long, String> numbered = new TreeMap<>();
        for (String credential : all) {
            long slot = credential.hashCode();
            while (numbered.putIfAbsent(-2L - Math.floorMod(slot, SLOTS), credential) != null) {
                slot++;
            }
        }
        return new ExitPeers(numbered);
    }

    @Override
    public String toString() {
        return "ExitPeers" + credentials.keySet();
    }
}
