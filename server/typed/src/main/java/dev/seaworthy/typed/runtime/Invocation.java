package dev.seaworthy.typed.runtime;

import java.lang.reflect.InvocationTargetException;
import java.util.List;

/** A method with its arguments. */
public record Invocation(ServiceMethod method, List<Object> arguments) {
    /** The text by which it is routed: that of its marked argument, or of its first; null if that is no key. */
    public String key() {
        return arguments.isEmpty() ? null : Route.textOf(arguments.get(Math.max(0, method.markedKey())));
    }

    /** @throws IllegalArgumentException if it has no {@link #key} */
    String requireKey() {
        if (key() == null) {
            throw new IllegalArgumentException(method.name() + " has no String, long, int or UUID as its first"
                    + " argument, so its group is unknown: mark a parameter with @Key, or choose the group");
        }
        return key();
    }

    /** Calls the method, and throws what it throws. */
    public Object on(Object rules) throws Exception {
        try {
            return method.method().invoke(rules, arguments.toArray());
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception thrown ? thrown : e;
        }
    }
}
