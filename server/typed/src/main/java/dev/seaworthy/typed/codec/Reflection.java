package dev.seaworthy.typed.codec;

import dev.seaworthy.typed.Since;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;

/** Access to a user's classes. Stateless. */
public final class Reflection {
    /** A reflective operation. */
    public interface Access<T> {
        T run() throws ReflectiveOperationException;
    }

    private Reflection() {}

    /** Throws what the user's code has thrown, if that is unchecked. */
    public static <T> T call(Access<T> access) {
        try {
            return access.run();
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        }
    }

    public static <M extends AccessibleObject & Member> M accessible(M member) {
        if (!member.trySetAccessible()) {
            throw new IllegalArgumentException(member + " is not accessible: add \"opens "
                    + member.getDeclaringClass().getPackageName() + ";\" to its module-info.java");
        }
        return member;
    }

    /** The version that has added an element. */
    public static int since(AnnotatedElement element) {
        return element.isAnnotationPresent(Since.class)
                ? element.getAnnotation(Since.class).value()
                : 1;
    }
}
