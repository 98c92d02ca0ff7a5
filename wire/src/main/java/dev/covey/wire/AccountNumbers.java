package dev.covey.wire;

/**
 * Numbers the accounts in VPN cores. A user's own account has the user's number. Each imported secret is an account of
 * its own, so that it can be assigned, disconnected and recognised separately (decision 73).
 */
public final class AccountNumbers {
    /** The key of an account's assignment is this, followed by its number. */
    public static final String ITEM_PREFIX = "user/";

    private static final int USER_BITS = 40;

    /** Keeps every number below 10^18. */
    private static final int SLOTS = 1 << 19;

    private AccountNumbers() {}

    /** Returns the account of one of a user's imported secrets. Slots count from 0, and wrap around. */
    public static long imported(long user, long slot) {
        return user + ((1 + slot % SLOTS) << USER_BITS);
    }

    /** Returns whether an account is that of an imported secret. */
    public static boolean isImported(long account) {
        return account >> USER_BITS > 0;
    }

    /** Returns the number of the user who has an account. */
    public static long user(long account) {
        return isImported(account) ? account & ((1L << USER_BITS) - 1) : account;
    }
}
