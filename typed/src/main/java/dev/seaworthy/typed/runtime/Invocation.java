package dev.seaworthy.typed.runtime;

import java.lang.reflect.InvocationTargetException;
import java.util.List;

/** A method with its arguments. */
public record Invocation(ServiceMethod method, List<Object> arguments) {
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
