package dev.covey.model;

import java.util.List;

/**
 * Narrows what a token's role allows.
 *
 * @param kinds Kinds of resources in the plural, such as users; none for all.
 * @param verbs What it may do with them; none for all. Actions such as a reset count as update.
 */
public record TokenScope(List<String> kinds, List<Verb> verbs) {

    /** Narrows nothing. */
    public static final TokenScope ALL = new TokenScope(List.of(), List.of());

    /** Stands for the requests that show resources of any kind, accounts included. */
    public static final String ALL_KINDS = "watch";

    /** What a request does. */
    public enum Verb {
        READ,
        CREATE,
        UPDATE,
        DELETE
    }

    /** The kind that covers only the metrics for Prometheus. */
    public static final String METRICS = "metrics";

    public TokenScope {
        kinds = kinds.stream().distinct().sorted().toList();
        verbs = verbs.stream().distinct().sorted().toList();
    }

    /**
     * Returns whether it covers a request. Only a full scope covers accounts, with which a token could widen its own.
     */
    public boolean covers(String kind, Verb verb) {
        return equals(ALL)
                || (!isAccounts(kind)
                        && !kind.equals(ALL_KINDS)
                        && (kinds.isEmpty() || kinds.contains(kind))
                        && (verbs.isEmpty() || verbs.contains(verb)));
    }

    /** Returns whether a kind in the plural is that of administrators or tokens. */
    public static boolean isAccounts(String kind) {
        return kind.equals(Kind.ADMIN.plural()) || kind.equals(Kind.TOKEN.plural());
    }
}
