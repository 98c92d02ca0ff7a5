package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.runtime.ids.IdGenerator;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Placeholder accounts of Shadowsocks 2022 that belong to no user. During a handshake, the core remembers the user's
 * position in its list of users. When a user is removed, the core moves the last user into the gap. A client that
 * stalls its handshake could therefore be billed as another user, or crash the core with a position that no longer
 * exists. To prevent this, a vacant account takes the place of each removed user, so that no user changes position.
 */
record VacantAccounts(IdGenerator ids) {

    /** Matches their names in a routing rule. */
    static final String PATTERN = "regexp:^-\\d{4}";

    /**
     * The number of the one that every listener starts with. Without users, the server key alone would admit anybody.
     */
    static final long FIRST = -1000;

    private static final int MAX_VACANT = 2000;

    /** Each change makes the core compute the keys of all users again. This many take about half a second. */
    private static final long MAX_KEYS = 200_000;

    static boolean isVacant(long number) {
        return number <= FIRST;
    }

    /** Returns a credential that nobody knows. */
    String credential() {
        return HexFormat.of().formatHex(ids.secret(16));
    }

    /** Whether a new listener is better than so many changes to one that has so many users. */
    static boolean needsNewListener(CoreApi api, CoreTag tag, int users, int changes) throws DriverException {
        if (tag.stack().keyBytes() == 0) {
            return false;
        }
        long accounts = api.accountCount(tag.toString());
        return accounts - users > MAX_VACANT || (accounts + changes) * changes > MAX_KEYS;
    }

    /** Removes users from a listener of any protocol. */
    void remove(CoreApi api, CoreTag tag, Collection<Long> users) throws DriverException {
        if (tag.stack().keyBytes() == 0) {
            api.removeUsers(tag.toString(), users);
            return;
        }
        for (Long user : users) {
            long number = FIRST - 1 - (ByteBuffer.wrap(ids.secret(Long.BYTES)).getLong() >>> 2);
            api.addUsers(tag.toString(), Map.of(number, credential()));
            api.removeUsers(tag.toString(), List.of(user));
        }
    }
}
