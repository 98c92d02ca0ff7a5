package dev.covey.master.platform.kinds;

import dev.covey.model.ValueFormat;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a component of a kind's request an option of the derived command. The description is the component's
 * {@code @param} tag. Kinds with {@link ResourceSettings} do not need it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface RequestOption {

    /** The option, such as {@code --allow-network}. Default: the component's name, with dashes. */
    String name() default "";

    /** The placeholder of its value in help. If it is the name of a kind, completion offers that kind's resources. */
    String label() default "";

    /** True if {@code create}, or the action, needs it. */
    boolean required() default false;

    /** How people write its value. */
    ValueFormat format() default ValueFormat.PLAIN;

    /** Replaces the {@code @param} tag in help, where that speaks of the API's units or values. */
    String description() default "";

    /** A sentence that follows the description in help. */
    String help() default "";
}
