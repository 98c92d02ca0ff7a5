package dev.covey.master.platform.http;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The inclusive bounds of a request field; they are enforced and appear in the OpenAPI document. */
@Retention(RetentionPolicy.RUNTIME)
public @interface IntRange {
    int min();

    int max();
}
