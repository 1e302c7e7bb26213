package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.LongSince;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Retired;
import dev.seaworthy.typed.Since;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import dev.seaworthy.typed.codec.Kotlin;
import dev.seaworthy.typed.codec.Reflection;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the tables and topics of the rules, and the mistakes that their class shows. Stateless. */
final class RulesInspector {
    private static final Predicate<String> IS_IMMUTABLE =
            Pattern.compile("Immutable|Empty|Unmodifiable").asPredicate();

    private RulesInspector() {}

    /** An instance that cannot be called. */
    static Object sample(Function<Transaction, ?> factory) {
        return factory.apply((Transaction) Proxy.newProxyInstance(
                Transaction.class.getClassLoader(), new Class<?>[] {Transaction.class}, (proxy, method, arguments) -> {
                    throw new IllegalArgumentException("the constructor of the rules calls " + method.getName()
                            + ": use the transaction only in their methods");
                }));
    }

    static Stream<Declaration> declarationsOf(Object rules, Contract contract) {
        checkAnnotations(rules.getClass(), contract);
        return hierarchyOf(rules.getClass())
                .flatMap(it -> Stream.concat(Stream.of(it), Kotlin.companionOf(it)))
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> !it.isSynthetic())
                .flatMap(it -> inspect(it, rules).stream());
    }

    private static Stream<Class<?>> hierarchyOf(Class<?> type) {
        return type.getName().startsWith("java.")
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(type),
                        Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                                .flatMap(RulesInspector::hierarchyOf));
    }

    private static Optional<Declaration> inspect(Field field, Object rules) {
        String name = field.getDeclaringClass().getSimpleName() + "." + field.getName();
        Object value = Reflection.call(() -> Reflection.accessible(field).get(rules));
        boolean isVariable = !Modifier.isFinal(field.getModifiers())
                && !Modifier.isStatic(field.getModifiers())
                && !(value instanceof Transaction);
        boolean isEmpty =
                value instanceof Collection<?> all && all.isEmpty() || value instanceof Map<?, ?> map && map.isEmpty();
        if (isVariable || isEmpty && !IS_IMMUTABLE.test(value.getClass().getName())) {
            throw new IllegalArgumentException(name
                    + " can hold state, which would not be replicated:"
                    + " use a Table or a local variable, or make it final and unmodifiable");
        } else if (!Declaration.class.isAssignableFrom(field.getType())) {
            return Optional.empty();
        } else if (value == null) {
            throw new IllegalArgumentException(name + " is still null: call Service.of after it is initialized");
        } else if (field.isAnnotationPresent(Since.class)) {
            throw new IllegalArgumentException(name + " has @Since: call its method since instead");
        }
        return Optional.of((Declaration) value);
    }

    private static void checkAnnotations(Class<?> rules, Contract contract) {
        if (rules.getAnnotationsByType(Retired.class).length > 0) {
            throw new IllegalArgumentException(rules.getSimpleName() + " has @Retired: move that to the interface");
        } else if (rules.isAnnotationPresent(Version.class)) {
            throw new IllegalArgumentException(rules.getSimpleName() + " has @Version: move that to the interface");
        }
        for (Method method : rules.getDeclaredMethods()) {
            ServiceMethod declared = contract.methods().get(method.getName());
            for (var type : List.of(Query.class, OnTimer.class, Since.class, LongSince.class)) {
                if (declared != null
                        && method.isAnnotationPresent(type)
                        && !declared.method().isAnnotationPresent(type)) {
                    throw new IllegalArgumentException(rules.getSimpleName() + "." + method.getName() + " has @"
                            + type.getSimpleName() + ": move that to the interface");
                }
            }
        }
    }
}
