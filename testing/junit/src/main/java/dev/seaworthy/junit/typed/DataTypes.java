package dev.seaworthy.junit.typed;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the user's classes of which a stored or transmitted value can consist. Stateless. */
final class DataTypes {
    private DataTypes() {}

    /** Records, enums, sealed interfaces and exceptions, in the order of their declarations. */
    static Set<Class<?>> within(Type... types) {
        Set<Class<?>> found = new LinkedHashSet<>();
        Stream.of(types).forEach(it -> add(it, found));
        return found;
    }

    private static boolean isOfUser(Class<?> type) {
        return !type.getPackageName().startsWith("java.");
    }

    private static void add(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType generic) {
            add(generic.getRawType(), found);
            Stream.of(generic.getActualTypeArguments()).forEach(it -> add(it, found));
        } else if (type instanceof WildcardType wildcard) {
            add(wildcard.getUpperBounds()[0], found);
        } else if (type instanceof Class<?> plain && isOfUser(plain) && found.add(plain)) {
            if (plain.isSealed()) {
                Stream.of(plain.getPermittedSubclasses()).forEach(it -> add(it, found));
            }
            // An enum is stored as its name.
            if (!Enum.class.isAssignableFrom(plain)) {
                Stream.<Class<?>>iterate(plain, it -> it != null && isOfUser(it), Class::getSuperclass)
                        .flatMap(it -> Stream.of(it.getDeclaredFields()))
                        .filter(it -> !Modifier.isStatic(it.getModifiers()))
                        .map(Field::getGenericType)
                        .forEach(it -> add(it, found));
            }
        }
    }
}
