package dev.covey.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the API field that an option or parameter sets, so that a refusal of the field names the option. It is
 * needed only where the names differ: {@code --tls-port} stands for {@code tlsPort} without it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.PARAMETER})
public @interface ApiField {

    /** Returns the names of the fields, as a problem response gives them. */
    String[] value();
}
