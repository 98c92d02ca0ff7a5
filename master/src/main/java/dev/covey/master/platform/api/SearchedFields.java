package dev.covey.master.platform.api;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Names the fields of a view in which a filter's term {@code any~TEXT} looks. Without it, that is the name. */
@Retention(RetentionPolicy.RUNTIME)
public @interface SearchedFields {

    /** The paths of the fields. */
    String[] value();
}
