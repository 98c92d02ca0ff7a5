package dev.covey.model;

import java.util.List;

/**
 * What the command line knows about a kind of resource. {@code ./dev docs} writes it from the kind's declaration.
 *
 * @param summary one sentence about its commands
 * @param columns in the order in which they are printed
 * @param options its settings
 * @param verbs its writes
 * @param flags the query parameters of its writes, such as {@code force}
 * @param notes what to tell the user after a write
 * @param numerous whether its bulk requests can run as operations
 */
public record KindDescription(
        String summary,
        List<Column> columns,
        List<Option> options,
        List<Verb> verbs,
        List<Flag> flags,
        List<Note> notes,
        boolean numerous) {

    /**
     * A field of the resource, as it is printed.
     *
     * <p>In a template, {@code {path}} stands for a field, {@code {path:capacity}} for one in a {@link ValueFormat} or
     * in {@code percent}, {@code {path:words}} for a list with spaces, {@code {path:size}} for the limits in an object,
     * and {@code {path:on/off}} for one of two words. Text in square brackets is left out if a field in it is empty. A
     * template whose fields are all empty is empty, or stands for what follows a {@code |} in it.
     *
     * @param field its path, such as {@code status.state}; in a list, that field of each item; empty for the resource
     * @param template prints a field that is an object; empty for other fields
     * @param whenEmpty a template for the resource, printed for a missing or empty value, or 0; empty for none
     * @param inList false if only {@code show} prints it
     */
    public record Column(
            String heading, String field, ValueFormat format, String template, String whenEmpty, boolean inList) {

        /** Returns a column that prints a field as it is. */
        public static Column of(String heading, String field) {
            return of(heading, field, ValueFormat.PLAIN);
        }

        /** Returns a column that prints a field in a format. */
        public static Column of(String heading, String field, ValueFormat format) {
            return new Column(heading, field, format, "", "", true);
        }

        /** Returns a column that prints an object, or each object of a list, with a template. */
        public static Column of(String heading, String field, String template) {
            return new Column(heading, field, ValueFormat.PLAIN, template, "", true);
        }

        /** Returns a column that prints several fields of the resource with a template. */
        public static Column text(String heading, String template) {
            return of(heading, "", template);
        }

        /** Returns a copy that prints this word or template for a missing or empty value, or 0. */
        public Column orElse(String word) {
            return new Column(heading, field, format, template, word, inList);
        }

        /** Returns a copy that only {@code show} prints. */
        public Column detail() {
            return new Column(heading, field, format, template, whenEmpty, false);
        }
    }

    /**
     * A setting as an option; see {@link Setting}.
     *
     * @param label the placeholder of its value in help, such as {@code SIZE}
     * @param type its type in JSON Schema, such as {@code boolean} or {@code array}; or {@code csv} for an array that
     *     may be written with commas; or {@code switch} for a label that is either absent or {@code off}; or "labels"
     * @param whenOmitted the value that {@code create} uses; empty for none
     * @param verb the only write that has it; empty for both {@code create} and {@code update}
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
            String verb) {}

    /**
     * A write, such as {@code create} or {@code revoke}.
     *
     * @param done what is printed afterwards, such as {@code created}
     * @param hint a sentence that follows, with {@code %s} for the name, or a template for the resource; empty for none
     * @param destructive true if the command line always asks first; the API itself says which writes destroy data
     */
    public record Verb(String name, String summary, String done, String hint, boolean destructive) {}

    /** A query parameter of a write that is on or off. Its option has the same name. */
    public record Flag(String verb, String name, String description) {}

    /**
     * A sentence to print after a write that sets one of some fields.
     *
     * @param text a template for the request; see {@link Column}
     */
    public record Note(String verb, List<String> fields, String text) {}
}
