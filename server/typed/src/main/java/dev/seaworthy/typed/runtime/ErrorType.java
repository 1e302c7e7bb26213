package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.codec.Codec;
import dev.seaworthy.typed.codec.Codecs;
import dev.seaworthy.typed.codec.Reflection;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A business error. What reaches the caller is its only field, or else its message.
 *
 * @param field null if it has none
 */
public record ErrorType(Class<?> type, Constructor<?> constructor, Field field, Codec codec) {
    /** These lose their messages in compiled code, and replicas must give equal replies. */
    private static final Set<Class<?>> OF_THE_JVM = Set.of(
            NullPointerException.class,
            ArithmeticException.class,
            ArrayIndexOutOfBoundsException.class,
            ArrayStoreException.class,
            ClassCastException.class);

    /** A declared exception, after the subclasses that it permits. */
    static Stream<ErrorType> allOf(Class<?> type, String method) {
        Stream<ErrorType> permitted = type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(it -> allOf(it, method))
                : Stream.empty();
        return type.isSealed() && Modifier.isAbstract(type.getModifiers())
                ? permitted
                : Stream.concat(permitted, Stream.of(of(type, method)));
    }

    private static ErrorType of(Class<?> type, String method) {
        String where = type.getSimpleName() + ", which " + method + " throws,";
        List<Field> fields = Stream.<Class<?>>iterate(
                        type, it -> !it.getName().startsWith("java."), Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> !Modifier.isStatic(it.getModifiers()))
                .toList();
        Field field = fields.isEmpty() ? null : Reflection.accessible(fields.get(0));
        List<Class<?>> parameters = List.of(field == null ? String.class : field.getType());
        Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                .filter(it -> List.of(it.getParameterTypes()).equals(parameters)
                        || field == null && it.getParameterCount() == 0)
                .max(Comparator.comparingInt(Constructor::getParameterCount))
                .filter(any -> fields.size() <= 1
                        && Exception.class.isAssignableFrom(type)
                        && !Modifier.isAbstract(type.getModifiers()))
                .orElseThrow(() -> new IllegalArgumentException(
                        where + " must be a concrete exception with at most one field, which may be a record,"
                                + " and a constructor that takes only that field, or else its message or nothing"));
        return new ErrorType(
                type,
                Reflection.accessible(constructor),
                field,
                Codecs.of(field == null ? String.class : field.getGenericType(), where));
    }

    String name() {
        return type.getSimpleName();
    }

    Object contentOf(Exception error) {
        if (OF_THE_JVM.contains(error.getClass())) {
            return error.getClass().getSimpleName();
        }
        return field == null
                ? Objects.requireNonNullElse(error.getMessage(), "")
                : Reflection.call(() -> field.get(error));
    }

    Exception create(Object content) {
        if (field == null) {
            return construct(argumentFor((String) content));
        }
        Exception error = construct(content);
        // A constructor with a parameter of the field's type may take something else, such as the message.
        return Reflection.call(() -> {
            field.set(error, content);
            return error;
        });
    }

    /** A constructor such as {@code super("no account " + name)} must not add its text a second time. */
    private String argumentFor(String message) {
        String[] around = String.valueOf(construct("\0").getMessage()).split("\0", -1);
        boolean isAdded = around.length == 2
                && message.startsWith(around[0])
                && message.substring(around[0].length()).endsWith(around[1]);
        return isAdded ? message.substring(around[0].length(), message.length() - around[1].length()) : message;
    }

    private Exception construct(Object argument) {
        return (Exception) Reflection.call(() ->
                constructor.getParameterCount() == 0 ? constructor.newInstance() : constructor.newInstance(argument));
    }
}
