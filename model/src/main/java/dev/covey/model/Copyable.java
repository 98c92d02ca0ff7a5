package dev.covey.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Has the build generate the methods that copy a record. A record {@code Foo} implements {@code FooBuilder.With}, and
 * so gets {@code withName(value)} for each component. To change several components at once, write
 * {@code with().name(value).size(value).build()}. Every copy passes the record's own validation.
 */
@RecordBuilder.Template(
        options =
                @RecordBuilder.Options(
                        enableGetters = false,
                        addStaticBuilder = false,
                        inheritComponentAnnotations = false))
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface Copyable {}
