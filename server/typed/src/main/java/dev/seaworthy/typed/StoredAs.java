package dev.seaworthy.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Keeps the stored name of a record component that was renamed in the code. Stored rows and clients see no change, so
 * this needs no new {@link Version}. In Kotlin, it marks a property in the primary constructor of a data class. The
 * arguments of a method are stored by position, so it has no effect on them.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.PARAMETER})
public @interface StoredAs {
    /** The name that the component had first. */
    String value();
}
