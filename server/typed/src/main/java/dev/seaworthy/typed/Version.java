package dev.seaworthy.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * States the version of a service on its interface; 1 without it. Raise it for every change of the schema: a new
 * method, component, table, index or topic. The {@linkplain Transaction#version cluster's version} follows once all
 * replicas run the new code.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Version {
    /** At least 1. */
    int value();

    /**
     * The lowest version at which commands and timers may run; at most {@link #value}. A new group has version 1 until
     * all its replicas have started. Raise this after an upgrade, so that it refuses commands meanwhile instead of
     * using the old rules.
     */
    int minimum() default 1;
}
