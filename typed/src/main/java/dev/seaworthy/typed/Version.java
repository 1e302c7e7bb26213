package dev.seaworthy.typed;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * States the version of a service on its interface; 1 without it. Raise it for every change of what commands do or
 * store. The {@linkplain Transaction#version cluster's version} follows once all replicas run the new code.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Version {
    /** At least 1. */
    int value();
}
