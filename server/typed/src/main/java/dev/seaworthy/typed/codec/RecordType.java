package dev.seaworthy.typed.codec;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A class that is stored as a record: a Java record, or a data class or an object of {@link Kotlin}. Immutable.
 *
 * @param components in their declared order
 */
public record RecordType(Class<?> type, List<Component> components, Factory factory) {
    /** Creates an instance from the values of its components. */
    public interface Factory {
        Object create(Object[] values) throws ReflectiveOperationException;
    }

    /** @param places where the compiler may have put its annotations */
    public record Component(String name, Type type, Method accessor, List<AnnotatedElement> places) {
        public Object of(Object record) {
            return Reflection.call(() -> accessor.invoke(record));
        }

        /** The place that has this annotation, if any has. */
        AnnotatedElement placeOf(Class<? extends Annotation> annotation) {
            return places.stream()
                    .filter(it -> it.isAnnotationPresent(annotation))
                    .findFirst()
                    .orElse(places.get(0));
        }
    }

    public static boolean isRecord(Class<?> type) {
        return type.isRecord() || Kotlin.isData(type);
    }

    /** For a class that a service has accepted. */
    public static RecordType of(Class<?> type) {
        return of(type, "a service");
    }

    /** @throws IllegalArgumentException if the class is not accessible, or has a property that cannot be stored */
    static RecordType of(Class<?> type, String where) {
        if (!type.isRecord()) {
            return Kotlin.inspect(type, where);
        }
        Constructor<?> constructor =
                constructorOf(type, Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor));
        List<Component> components = new ArrayList<>();
        for (RecordComponent it : type.getRecordComponents()) {
            components.add(new Component(
                    it.getName(), it.getGenericType(), Reflection.accessible(it.getAccessor()), List.of(it)));
        }
        return new RecordType(type, components, constructor::newInstance);
    }

    static Constructor<?> constructorOf(Class<?> type, Stream<Method> accessors) {
        Class<?>[] parameters = accessors.map(Method::getReturnType).toArray(Class<?>[]::new);
        return Reflection.accessible(Reflection.call(() -> type.getDeclaredConstructor(parameters)));
    }

    /** Not for an object of Kotlin. */
    Constructor<?> constructor() {
        return constructorOf(type, components.stream().map(Component::accessor));
    }

    /** Throws what the constructor throws. */
    public Object create(Object[] values) {
        return Reflection.call(() -> factory.create(values));
    }
}
