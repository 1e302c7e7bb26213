package dev.seaworthy.sweep.fs;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/** Implements the few methods of a large interface that production calls. Any other one fails the test. */
final class Partial {
    private Partial() {}

    /** @param target has public methods with the same signatures */
    static <T> T implement(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                Partial.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return target.getClass()
                                .getMethod(method.getName(), method.getParameterTypes())
                                .invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    } catch (NoSuchMethodException e) {
                        throw new LinkageError("not simulated: " + method, e);
                    }
                }));
    }
}
