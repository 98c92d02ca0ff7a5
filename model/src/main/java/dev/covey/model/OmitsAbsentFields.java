package dev.covey.model;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a stored record whose empty {@code Optional}s are left out of its JSON, so that unused fields take no space.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface OmitsAbsentFields {}
