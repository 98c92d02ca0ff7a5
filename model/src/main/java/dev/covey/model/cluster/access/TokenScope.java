package dev.covey.model.cluster.access;

import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Narrows what a token's role allows.
 *
 * @param kinds Kinds of resources in the plural, such as users; none for all.
 * @param verbs What it may do with them; none for all. Actions such as a reset count as update.
 * @param project The name of the only project that it can see and change; empty for no such limit.
 */
public record TokenScope(List<String> kinds, List<Verb> verbs, String project) {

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

    /** Creates a scope that is not limited to a project. */
    public TokenScope(List<String> kinds, List<Verb> verbs) {
        this(kinds, verbs, "");
    }

    public TokenScope {
        FieldChecks.that(project.matches("([a-z0-9][a-z0-9_-]{0,39})?"), "project", "the name of a project", project);
        kinds = kinds.stream().distinct().sorted().toList();
        verbs = verbs.stream().distinct().sorted().toList();
    }

    /**
     * Returns whether it covers a request. Only a full scope covers accounts, with which a token could widen its own. A
     * token for clusters covers projects, because it could apply Compose files before those existed.
     */
    public boolean covers(String kind, Verb verb) {
        return equals(ALL)
                || (!isAccounts(kind)
                        && !kind.equals(ALL_KINDS)
                        && (kinds.isEmpty()
                                || kinds.contains(kind)
                                || (kind.equals("projects") && kinds.contains("clusters")))
                        && (verbs.isEmpty() || verbs.contains(verb)));
    }

    /** Returns the form for an HTTP header, such as {@code plans,users/read,update}. */
    public String header() {
        return String.join(",", kinds) + "/"
                + verbs.stream()
                        .map(Verb::name)
                        .collect(Collectors.joining(","))
                        .toLowerCase(Locale.ROOT) + (project.isEmpty() ? "" : "/" + project);
    }

    /** Reads what {@link #header} returns, or refuses it with a problem. */
    public static TokenScope ofHeader(String text) {
        String verb = "(read|create|update|delete)";
        FieldChecks.text("scope", text, 1, 1000);
        FieldChecks.that(
                text.matches("[a-z,-]*/(%1$s(,%1$s)*)?(/[^/]+)?".formatted(verb)),
                "scope",
                "like users/read,update",
                text);
        String[] parts = text.split("/", 3);
        return new TokenScope(
                words(parts[0]).toList(),
                words(parts[1].toUpperCase(Locale.ROOT)).map(Verb::valueOf).toList(),
                parts.length > 2 ? parts[2] : "");
    }

    private static Stream<String> words(String list) {
        return Stream.of(list.split(",", -1)).filter(word -> !word.isEmpty());
    }

    /** Returns whether a kind in the plural is that of administrators or tokens. */
    public static boolean isAccounts(String kind) {
        return kind.equals("admins") || kind.equals("tokens");
    }
}
