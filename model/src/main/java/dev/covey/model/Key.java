package dev.covey.model;

/**
 * The identity of one resource. Its specification is in the row {@code r/KIND/ID}, and its status is in
 * {@code s/KIND/ID}. The row {@code n/KIND/NAME} keeps its name unique.
 *
 * @param id never reused; at most 64 characters of {@code [a-z0-9-]}
 */
public record Key(Kind kind, String id) implements Comparable<Key> {

    /** The prefix of the specification rows of all kinds. */
    public static final String SPECS = "r/";

    /** The store key of the row with meta and specification. */
    public String specRow() {
        return specPrefix(kind) + id;
    }

    /** The store key of the row with the status. */
    public String statusRow() {
        return statusPrefix(kind) + id;
    }

    /** The prefix of all specification rows of a kind. */
    public static String specPrefix(Kind kind) {
        return kind.specPrefix();
    }

    /** The prefix of all status rows of a kind. */
    public static String statusPrefix(Kind kind) {
        return kind.statusPrefix();
    }

    /** The store key of the row that holds the id of the resource with this name. */
    public static String nameRow(Kind kind, String name) {
        return "n/" + kind.word() + "/" + DisplayNames.normalized(name);
    }

    @Override
    public int compareTo(Key other) {
        int byKind = kind.compareTo(other.kind);
        return byKind != 0 ? byKind : id.compareTo(other.id);
    }

    @Override
    public String toString() {
        return kind.word() + "/" + id;
    }
}
