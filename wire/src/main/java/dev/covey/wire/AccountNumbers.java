package dev.covey.wire;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    private static final Pattern MENTION = Pattern.compile("user number ([0-9]{1,18})");

    private AccountNumbers() {}

    /** Returns how a worker, which knows no names, refers to the user of an account in a message. */
    public static String mention(long account) {
        return "user number " + user(account);
    }

    /** Replaces the first {@link #mention} in a message with the user's name, if the function knows that. */
    public static String replaceMention(String message, Function<Long, Optional<String>> names) {
        return MENTION.matcher(message)
                .replaceFirst(found -> Matcher.quoteReplacement(names.apply(Long.valueOf(found.group(1)))
                        .map("user '%s'"::formatted)
                        .orElse(found.group())));
    }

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
