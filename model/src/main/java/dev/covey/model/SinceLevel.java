package dev.covey.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field, an enum constant or a record that the releases below a feature level cannot handle. Until the cluster
 * has that level, every command that would store it is refused. A field may always have its default.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.TYPE})
public @interface SinceLevel {

    /** The number of the feature level. */
    int value();

    /** A record whose fields the older releases know, but not with all their values. */
    interface ByValue {
        /** Returns the feature level that its values need; 0 for any. */
        int neededLevel();
    }
}
