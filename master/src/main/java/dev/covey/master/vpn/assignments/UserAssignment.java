package dev.covey.master.vpn.assignments;

import dev.covey.model.Copyable;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.SetHash;
import dev.covey.wire.UserCredentials;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.UserItem;

/**
 * The data about a user that assignments and traffic accounting need.
 *
 * @param specRevision the revision of the user's specification row
 * @param credential the secret that its credentials are derived from; empty if it cannot be opened
 * @param keyVersion changes with that secret
 * @param expiresAtMillis cluster time; 0 for never
 * @param addressLimit 0 for none
 * @param speedLimitMbps 0 for none
 * @param allowed whether the user is sent to the workers
 * @param limit in weighted bytes of the counter, offset included; 0 for none
 * @param owner id of the administrator whose quota its traffic counts for; empty for none
 * @param hash the hash of the user's assignment item
 */
@Copyable
record UserAssignment(
        String id,
        long specRevision,
        long number,
        AccessGroupKey access,
        String credential,
        long keyVersion,
        long expiresAtMillis,
        int addressLimit,
        int speedLimitMbps,
        boolean allowed,
        long limit,
        String owner,
        SetHash hash)
        implements AccountAssignment, UserAssignmentBuilder.With {
    static String key(long number) {
        return AccountNumbers.ITEM_PREFIX + number;
    }

    static Item item(
            long number,
            AccessGroupKey access,
            String nodeKey,
            long keyVersion,
            long expiresAtMillis,
            int addressLimit,
            int speedLimitMbps) {
        return Item.newBuilder()
                .setKey(key(number))
                .setUser(UserItem.newBuilder()
                        .setNumber(number)
                        .setNodeKey(nodeKey)
                        .setKeyVersion(keyVersion)
                        .addAllRoutes(access.routes())
                        .setExpiresAtMillis(expiresAtMillis)
                        .setAddressLimit(addressLimit)
                        .setSpeedLimitMbps(speedLimitMbps))
                .build();
    }

    @Override
    public Item item(String node) {
        return item(
                number,
                access,
                UserCredentials.nodeKey(credential, node),
                keyVersion,
                expiresAtMillis,
                addressLimit,
                speedLimitMbps);
    }

    /** Returns whether the credential could be unsealed; otherwise the user cannot be assigned. */
    boolean hasCredential() {
        return !credential.isEmpty();
    }

    UserAssignment allowed(boolean now) {
        return withAllowed(now);
    }

    /** Omits the credential. */
    @Override
    public String toString() {
        return "Account[" + number + "]";
    }
}
