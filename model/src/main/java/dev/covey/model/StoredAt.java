package dev.covey.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record that Covey keeps as JSON in a row or a file, where other releases read it. Only such records pass
 * {@code StoredJson}, and each has samples in the folder {@code compatibility}. Specifications and statuses need no
 * mark, because their {@link Kind} declares them.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface StoredAt {

    /**
     * Where it is kept: the key or key prefix of its rows, or a name that starts with {@code file/}, {@code sealed/} or
     * {@code parameters/}. It identifies the samples, so it is unique and never changes.
     */
    String value();
}
