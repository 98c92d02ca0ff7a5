package dev.covey.model;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a record component that is itself a record, and whose fields appear in JSON among those of the outer record. It
 * groups related fields in the code, while users see one flat object. The field names must not collide.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface FlattenedFields {}
