package dev.covey.master.platform.kinds;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a record that wraps a record of settings, and offers only some of them. {@link SettingField#of} leaves the
 * others out, and so do the API's document and the command line. A setting that is added later is offered unless it is
 * named here.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface OmitsSettings {

    /** The names of single settings. */
    String[] names() default {};

    /** The records whose settings are all left out. */
    Class<?>[] parts() default {};
}
