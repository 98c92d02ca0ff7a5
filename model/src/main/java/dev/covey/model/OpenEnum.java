package dev.covey.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an enum to which a later release may add constants without a feature level. This release reads such a constant
 * as the fallback, and keeps it when it rewrites the data.
 *
 * <p>Leave the mark off if a wrong guess could do harm, as with a role or a protocol. Data with an unknown constant of
 * such an enum is unreadable, so nothing acts on it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface OpenEnum {

    /** The Java name of a constant. Without one, an unknown constant is left out of its list, set or optional. */
    String fallback() default "";
}
