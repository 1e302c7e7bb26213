package dev.seaworthy.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names a part that a {@link Version} has removed from the code, so that it is not taken for a mistake. Keep the
 * annotation for good: the name cannot be used again.
 *
 * <p>On a record, it names a component. On the service's interface, it names a {@code command}, {@code timer},
 * {@code table}, {@code index}, {@code topic} or {@code outbox}, as in {@code "table coupons"} or {@code "index
 * bookings.bySeat"}. The rows of a table or index are deleted in the background when the cluster has that version. The
 * messages in an outbox are still delivered, so the {@link Relay} needs its handler until it is empty.
 *
 * <p>Members with the new code stop writing the part at once, so retire only what the running code no longer needs.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(Retired.List.class)
public @interface Retired {
    /** The stored name. */
    String name();

    /** The version that has removed it; from 2 to that of the service. */
    int since();

    /**
     * For a component, the JSON that older members and clients get in its place, such as {@code "0"}, {@code "[]"} or
     * {@code "\"\""}. Their code must accept it. Otherwise empty.
     */
    String placeholder() default "";

    /** What the compiler makes of several annotations. */
    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface List {
        /** The annotations. */
        Retired[] value();
    }
}
