package dev.seaworthy.junit.typed;

import dev.seaworthy.junit.typed.CompiledMethod.Call;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Looks up the user's code: the classes in the folder or jar of the rules, and those of their data, which may be in
 * another. Not thread safe.
 */
final class OwnCode {
    private final Class<?> rules;
    private final Set<Class<?>> dataTypes = new HashSet<>();

    OwnCode(Class<?> rules) {
        this.rules = rules;
    }

    void include(Set<Class<?>> types) {
        dataTypes.addAll(types);
    }

    boolean contains(Class<?> type) {
        return dataTypes.contains(type)
                || Objects.equals(
                        type.getProtectionDomain().getCodeSource(),
                        rules.getProtectionDomain().getCodeSource());
    }

    /** Empty for the class of a library. */
    Optional<Class<?>> classOf(Call call) {
        return load(call).filter(this::contains);
    }

    /** The static field that is read, in any class. */
    Optional<Field> fieldOf(Call read) {
        try {
            return load(read).stream()
                    .flatMap(OwnCode::hierarchyOf)
                    .flatMap(it -> Stream.of(it.getDeclaredFields()))
                    .filter(it -> it.getName().equals(read.name()))
                    .findFirst();
        } catch (LinkageError fieldOfOptionalDependency) {
            return Optional.empty();
        }
    }

    private Optional<Class<?>> load(Call call) {
        try {
            return Optional.of(Class.forName(call.className(), false, rules.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError arrayOrOptionalDependency) {
            return Optional.empty();
        }
    }

    private static Stream<Class<?>> hierarchyOf(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                        .flatMap(OwnCode::hierarchyOf));
    }

    /** Whether a method is presumably called through a supertype, where the call cannot be followed. */
    boolean isCallback(CompiledMethod method) {
        Class<?> owner = method.owner();
        return (owner.isAnonymousClass() && owner != rules && !Enum.class.isAssignableFrom(owner))
                || Stream.of(owner.getInterfaces())
                        .flatMap(it -> Stream.of(it.getMethods()))
                        .anyMatch(it -> !contains(it.getDeclaringClass())
                                && it.getName().equals(method.name()));
    }

    Optional<CompiledMethod> resolve(Call call, Class<?> type) {
        return methodsOf(type)
                .filter(it -> it.name().equals(call.name()) && it.descriptor().equals(call.descriptor()))
                .findFirst();
    }

    /** Declared and inherited ones; a method precedes those that it overrides. */
    Stream<CompiledMethod> methodsOf(Class<?> type) {
        return Stream.concat(
                Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                        .flatMap(this::declaredBy),
                Stream.of(type.getMethods()).filter(Method::isDefault).flatMap(this::compiledOf));
    }

    private Stream<CompiledMethod> compiledOf(Method method) {
        return declaredBy(method.getDeclaringClass()).filter(it -> it.name().equals(method.getName()));
    }

    Stream<CompiledMethod> declaredBy(Class<?> type) {
        return contains(type) ? CompiledMethod.allOf(type).stream() : Stream.empty();
    }
}
