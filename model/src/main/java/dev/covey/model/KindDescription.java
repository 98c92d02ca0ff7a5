package dev.covey.model;

import java.util.List;

/**
 * What the command line knows about a kind of resource. {@code ./dev docs} writes it from the kind's declaration.
 *
 * @param summary one sentence about its commands
 * @param columns in the order in which they are printed
 * @param options its settings
 * @param verbs its writes
 */
public record KindDescription(String summary, List<Column> columns, List<Option> options, List<Verb> verbs) {

    /**
     * A field of the resource, as it is printed.
     *
     * @param field its path, such as {@code status.state}; in a list, that field of each item
     * @param whenEmpty stands for a missing or empty value, or 0; empty to print those as they are
     * @param inList false if only {@code show} prints it
     */
    public record Column(String heading, String field, ValueFormat format, String whenEmpty, boolean inList) {

        /** Returns a column that prints a field as it is. */
        public static Column of(String heading, String field) {
            return of(heading, field, ValueFormat.PLAIN);
        }

        /** Returns a column that prints a field in a format. */
        public static Column of(String heading, String field, ValueFormat format) {
            return new Column(heading, field, format, "", true);
        }

        /** Returns a copy that prints this word for a missing or empty value, or 0. */
        public Column orElse(String word) {
            return new Column(heading, field, format, word, inList);
        }

        /** Returns a copy that only {@code show} prints. */
        public Column detail() {
            return new Column(heading, field, format, whenEmpty, false);
        }
    }

    /**
     * A setting as an option; see {@link Setting}.
     *
     * @param label the placeholder of its value in help, such as {@code SIZE}
     * @param type its type in JSON Schema, such as {@code boolean} or {@code array}
     * @param whenOmitted the value that {@code create} uses; empty for none
     */
    public record Option(
            String name,
            String field,
            String label,
            String description,
            String type,
            ValueFormat format,
            String whenOmitted,
            boolean required,
            boolean fixed) {}

    /**
     * A write, such as {@code create} or {@code revoke}.
     *
     * @param done what is printed afterwards, such as {@code created}
     * @param hint a sentence that follows, with {@code %s} for the name; empty for none
     * @param destructive true if it needs a confirmation
     */
    public record Verb(String name, String summary, String done, String hint, boolean destructive) {}
}
