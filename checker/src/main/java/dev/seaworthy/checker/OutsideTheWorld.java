package dev.seaworthy.checker;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jetbrains.annotations.ApiStatus;

/**
 * Marks a class that may use threads or processes because it lies outside the code that must behave the same in every
 * run, such as recorders of histories and clients of another checker.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
@ApiStatus.Internal
public @interface OutsideTheWorld {}
