package dev.seaworthy.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the parameter that chooses the group of a call, in a service that is divided by key. Without it, that is the
 * first parameter. Its type is {@code String}, {@code long}, {@code int} or {@code UUID}.
 *
 * <p>A group refuses a call whose marked key belongs to another group, whichever client has sent it. The mark is not
 * stored, so adding it needs no new {@link Version}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface Key {}
