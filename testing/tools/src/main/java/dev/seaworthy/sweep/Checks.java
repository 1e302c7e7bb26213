package dev.seaworthy.sweep;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** The assertions of the sweeps. Each throws {@link AssertionError}, whether or not the JVM's assertions are on. */
final class Checks {
    interface Executable {
        void execute() throws Exception;
    }

    private Checks() {}

    static void assertTrue(boolean condition) {
        assertTrue(condition, "a condition does not hold");
    }

    static void assertTrue(boolean condition, String message) {
        assertTrue(condition, () -> message);
    }

    static void assertTrue(boolean condition, Supplier<String> message) {
        if (!condition) {
            throw new AssertionError(message.get());
        }
    }

    static void assertEquals(long expected, long actual, String message) {
        assertEquals((Object) expected, actual, message);
    }

    static void assertEquals(long expected, long actual) {
        assertEquals((Object) expected, actual);
    }

    static void assertEquals(Object expected, Object actual) {
        assertEquals(expected, actual, "wrong result");
    }

    static void assertEquals(Object expected, Object actual, String message) {
        assertTrue(Objects.equals(expected, actual), () -> message + ": expected " + expected + ", found " + actual);
    }

    static <T> T assertInstanceOf(Class<T> type, Object actual) {
        assertTrue(type.isInstance(actual), () -> "expected " + type.getSimpleName() + ", found " + actual);
        return type.cast(actual);
    }

    static <T extends Exception> T assertThrows(Class<T> type, Executable action, String message) {
        try {
            action.execute();
        } catch (Exception thrown) {
            if (type.isInstance(thrown)) {
                return type.cast(thrown);
            }
            throw new AssertionError(message + ": expected " + type.getSimpleName() + ", found " + thrown, thrown);
        }
        throw new AssertionError(message + ": expected " + type.getSimpleName() + ", but nothing was thrown");
    }

    static void assertCompletes(Executable action) {
        assertDoesNotThrow(() -> {
            action.execute();
            return null;
        });
    }

    static <T> T assertDoesNotThrow(Callable<T> action) {
        try {
            return action.call();
        } catch (Exception thrown) {
            throw new AssertionError("unexpected " + thrown, thrown);
        }
    }
}
