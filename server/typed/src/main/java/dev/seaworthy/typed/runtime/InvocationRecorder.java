package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.ServiceAction;
import dev.seaworthy.typed.ServiceCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds out which call a function names, by running it on a proxy. Thread-safe. */
public final class InvocationRecorder {
    /** Unlike zero, these are changed by arithmetic, which shows that a function has used its result. */
    private static final Map<Class<?>, Object> PLACEHOLDERS =
            Map.of(int.class, -1_234_567_891, long.class, -1_234_567_891_234L, double.class, -1.234567891);

    /**
     * By function, how often it has run. Its placeholder for a boolean alternates, because neither value exposes both
     * {@code &&} and {@code ||}, and a second run would repeat the side effects of its arguments.
     */
    private static final ClassValue<AtomicInteger> USES = new ClassValue<>() {
        @Override
        protected AtomicInteger computeValue(Class<?> function) {
            return new AtomicInteger();
        }
    };

    private static final String RULE = "the function must make exactly one call of the service, and not use its result";

    private InvocationRecorder() {}

    /** @throws IllegalArgumentException if the function breaks the rule */
    public static <S> Invocation recordCall(Class<S> type, ServiceCall<S, ?> call) {
        Object[] returned = new Object[1];
        boolean truth = USES.get(call.getClass()).getAndIncrement() % 2 == 0;
        Invocation invocation = recordAction(type, service -> returned[0] = call.on(service), truth);
        if (!Objects.equals(returned[0], placeholderOf(invocation, truth))) {
            // In Kotlin, a call without a result is an expression, too.
            throw new IllegalArgumentException(
                    invocation.method().result() == null
                            ? invocation.method().name() + " has no result: use runAsync"
                            : RULE + ": use thenApply on the future");
        }
        return invocation;
    }

    /** @throws IllegalArgumentException if the method has a result, on which the function could have branched */
    public static <S> Invocation recordVoidCall(Class<S> type, ServiceAction<S> action) {
        Invocation invocation = recordAction(type, action);
        if (invocation.method().method().getReturnType() != void.class) {
            throw new IllegalArgumentException(
                    invocation.method().name() + " has a result: use callAsync, and thenApply on its future");
        }
        return invocation;
    }

    /** @throws IllegalArgumentException if the function breaks the rule */
    public static <S> Invocation recordAction(Class<S> type, ServiceAction<S> action) {
        return recordAction(type, action, /* truth= */ true);
    }

    private static <S> Invocation recordAction(Class<S> type, ServiceAction<S> action, boolean truth) {
        List<Invocation> calls = new ArrayList<>(1);
        try {
            action.on(type.cast(Contract.of(type).proxy(invocation -> {
                calls.add(invocation);
                return placeholderOf(invocation, truth);
            })));
        } catch (Exception e) {
            throw calls.isEmpty() && e instanceof RuntimeException ofArguments
                    ? ofArguments
                    : new IllegalArgumentException(RULE + ", but it threw " + e, e);
        }
        if (calls.size() != 1) {
            throw new IllegalArgumentException(RULE + ", but it made " + calls.size());
        }
        return calls.get(0);
    }

    private static Object placeholderOf(Invocation invocation, boolean truth) {
        Class<?> result = invocation.method().method().getReturnType();
        return result == boolean.class ? truth : PLACEHOLDERS.get(result);
    }
}
