package dev.seaworthy.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@code long} that was an {@code int} before a {@link Version}: a record component, an argument, or the result
 * of a method. It may also be the element of one {@code Optional}, {@code List} or {@code Set}. Until the cluster has
 * that version, a call with a value beyond the range of {@code int} is refused. Upgrade the clients that will get one.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.PARAMETER, ElementType.METHOD})
public @interface LongSince {
    /** From 2 to the version of the service. */
    int value();
}
