package dev.covey.master.platform.http;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Lets a list of objects in a request have more than the usual 1,000 items. It appears in the OpenAPI document. */
@Retention(RetentionPolicy.RUNTIME)
public @interface MaxItems {
    /** The largest number of items. */
    int value();
}
