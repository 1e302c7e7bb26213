package dev.seaworthy.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method, trailing argument, record component, enum constant or permitted record that a later {@link Version}
 * has added. Commands that use it are refused until the cluster has that version.
 *
 * <p>That includes a call whose rules would store or return it. Where a component or argument is absent, it is zero,
 * false or empty; a type without such a value must be {@link java.util.Optional}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.PARAMETER, ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.TYPE})
public @interface Since {
    /** From 1 to the version of the service. */
    int value();
}
