package dev.covey.model;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a record component that users set. The API's requests, its document and the command line's options are derived
 * from it. The description is the component's {@code @param} tag, without the unit.
 *
 * <p>A record of settings can be a part of another one. With {@link FlattenedFields} its fields appear among those of
 * the outer record. As a setting with the default <code>{}</code>, it is a nested object that is patched field by
 * field.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface Setting {
    /** The {@link #option} of a setting whose option, if it has one, is written by hand. */
    String NO_OPTION = "none";

    /**
     * The default value, as JSON. Without one the setting is required, unless it is optional or computed. A stored row
     * that lacks the field is read with this value, even if it is computed.
     */
    String byDefault() default "";

    /** True if the master chooses a value when the resource is created without one. */
    boolean computed() default false;

    /** True if it cannot change once the resource exists. */
    boolean fixed() default false;

    /** The sentence that follows the refusal to change a fixed setting. Default: to create another resource. */
    String fixedAdvice() default "";

    /** True for an optional input, such as a key, that the kind takes out of the settings before they are stored. */
    boolean writeOnly() default false;

    /**
     * The specification of the kind whose ids it holds, if any. Users may give names instead. They must exist when it
     * is set.
     */
    Class<? extends ResourceSpec>[] refersTo() default {};

    /** The smallest number that the record's constructor accepts, for the API's document. */
    long min() default Long.MIN_VALUE;

    /** The largest number that the record's constructor accepts, for the API's document. */
    long max() default Long.MAX_VALUE;

    /** How people read and write it. */
    ValueFormat format() default ValueFormat.PLAIN;

    /** Its option on the command line, such as {@code --limit}. Default: its name, with dashes. */
    String option() default "";

    /** The placeholder of its value in help, such as {@code CIDR}. Default: a word for its type. */
    String label() default "";

    /** The option's value if the user leaves it out. */
    String optionDefault() default "";

    /** Follows the description in the option's help, in place of the sentence about its format or default. */
    String optionHelp() default "";

    /** True for a list whose items may contain commas, so that its option takes one item at a time. */
    boolean itemsHaveCommas() default false;
}
