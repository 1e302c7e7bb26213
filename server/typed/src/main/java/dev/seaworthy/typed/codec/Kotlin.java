package dev.seaworthy.typed.codec;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes compiled Kotlin by the members that its compiler generates, without any of Kotlin's libraries. Stateless.
 *
 * <p>A data class has a method {@code copy}, and for each property of its primary constructor a field and a method
 * {@code componentN}, in the same order. An object has a static field {@code INSTANCE}. The compiler appends a dollar
 * sign and the module to the name of an internal method, and a hyphen and a hash to that of a method with a value
 * class.
 */
public final class Kotlin {
    /** For older targets, the compiler does not record the subclasses of a sealed type. */
    static final String TYPE_REMEDY = "use a data class, a data object, an enum, or a sealed type of data classes and"
            + " objects that has no type parameters and is compiled for JVM target 17 or later";

    static final String VALUE_CLASS_REMEDY =
            "use its underlying type or a data class instead, and java.time.Duration for kotlin.time.Duration";

    private static final Pattern SUFFIX = Pattern.compile("[-$].*");

    private Kotlin() {}

    static boolean hasCompiled(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(it -> it.annotationType().getName().equals("kotlin.Metadata"));
    }

    /** Whether it is a data class or an object. */
    static boolean isData(Class<?> type) {
        return hasCompiled(type)
                && (instanceOf(type).isPresent()
                        || (methodOf(type, "copy").isPresent()
                                && methodOf(type, "component1").isPresent()));
    }

    static boolean isValueClass(Class<?> type) {
        return hasCompiled(type)
                && Stream.of(type.getDeclaredMethods())
                        .anyMatch(it -> it.getName().equals("box-impl"));
    }

    /** The class of the companion object, which has the static fields of an interface. */
    public static Stream<Class<?>> companionOf(Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                .filter(it -> hasCompiled(type) && it.getType().getName().equals(type.getName() + "$" + it.getName()))
                .map(Field::getType);
    }

    /** @throws IllegalArgumentException if a service cannot have this function */
    public static void checkFunction(Method method) {
        String where = method.getDeclaringClass().getSimpleName() + "." + sourceName(method.getName());
        if (Stream.of(method.getParameterTypes())
                .anyMatch(it -> it.getName().equals("kotlin.coroutines.Continuation"))) {
            throw new IllegalArgumentException(where + " is a suspend function, but rules cannot wait:"
                    + " remove suspend, and let clients await the future of callAsync");
        } else if (hasCompiled(method.getDeclaringClass()) && hasValueClass(method)) {
            throw new IllegalArgumentException(where + " takes or returns a value class: " + VALUE_CLASS_REMEDY);
        }
    }

    /** The parts of a class for which {@link #isData} holds. */
    static RecordType inspect(Class<?> type, String where) {
        List<Field> fields = Stream.of(type.getDeclaredFields())
                .filter(it -> !Modifier.isStatic(it.getModifiers()) && !it.isSynthetic())
                .toList();
        List<Method> accessors = new ArrayList<>();
        for (Field field : fields) {
            Method accessor = methodOf(type, "component" + (accessors.size() + 1))
                    .filter(it -> it.getReturnType() == field.getType())
                    .orElseThrow(() -> notStored(field, where));
            if (hasValueClass(accessor)) {
                throw new IllegalArgumentException(nameOf(field, where) + " is a value class: " + VALUE_CLASS_REMEDY);
            }
            accessors.add(Reflection.accessible(accessor));
        }
        Optional<Field> instance = instanceOf(type);
        // An inherited val is set by the constructor. The properties of an object are static.
        Stream.<Class<?>>iterate(
                        instance.isPresent() ? type : type.getSuperclass(), it -> it != null, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredFields()))
                .filter(it -> !Modifier.isFinal(it.getModifiers()) && !it.isSynthetic())
                .filter(it -> !Modifier.isStatic(it.getModifiers()) || it.getDeclaringClass() == type)
                .forEach(it -> {
                    throw notStored(it, where);
                });
        if (instance.isPresent()) {
            Field only = Reflection.accessible(instance.get());
            return new RecordType(type, List.of(), none -> only.get(null));
        }
        var constructor = RecordType.constructorOf(type, accessors.stream());
        List<RecordType.Component> components = new ArrayList<>();
        for (Field field : fields) {
            int i = components.size();
            // Without a use-site target, an annotation goes to the parameter.
            var places = Stream.concat(Stream.of(constructor.getParameters()[i], field), getterOf(field).stream());
            components.add(new RecordType.Component(
                    field.getName(),
                    field.getGenericType(),
                    accessors.get(i),
                    List.of(places.toArray(AnnotatedElement[]::new))));
        }
        return new RecordType(type, components, constructor::newInstance);
    }

    private static Optional<Field> instanceOf(Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                .filter(it -> it.getName().equals("INSTANCE") && it.getType() == type && !it.isEnumConstant())
                .filter(it -> Modifier.isStatic(it.getModifiers())
                        && Stream.of(type.getDeclaredConstructors())
                                .allMatch(constructor -> constructor.getParameterCount() == 0))
                .findFirst();
    }

    private static Optional<Method> getterOf(Field field) {
        String name = field.getName();
        Class<?> type = field.getDeclaringClass();
        return methodOf(type, "get" + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1))
                .or(() -> methodOf(type, name));
    }

    private static Optional<Method> methodOf(Class<?> type, String name) {
        return Stream.of(type.getDeclaredMethods())
                .filter(it -> !it.isSynthetic() && sourceName(it.getName()).equals(name))
                .findFirst();
    }

    private static boolean hasValueClass(Method method) {
        return method.getName().matches("[^$]*-.*");
    }

    private static String sourceName(String compiled) {
        return SUFFIX.matcher(compiled).replaceFirst("");
    }

    private static String nameOf(Field field, String where) {
        return field.getDeclaringClass().getSimpleName() + "." + sourceName(field.getName()) + " in " + where;
    }

    private static IllegalArgumentException notStored(Field field, String where) {
        return new IllegalArgumentException(nameOf(field, where) + " would not be stored:"
                + " move it to the primary constructor of a data class, or compute it in a getter");
    }
}
