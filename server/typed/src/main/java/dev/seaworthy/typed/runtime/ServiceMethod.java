package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.Key;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.codec.Codec;
import dev.seaworthy.typed.codec.Codecs;
import dev.seaworthy.typed.codec.Kotlin;
import dev.seaworthy.typed.codec.KotlinDefaults;
import dev.seaworthy.typed.codec.Reflection;
import dev.seaworthy.typed.codec.Schema;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A method of a service's interface.
 *
 * @param result null if it has none
 * @param errors by their names
 * @param markedKey the position of the parameter with {@link Key}; -1 if there is none
 */
public record ServiceMethod(
        Method method,
        Kind kind,
        int since,
        List<Argument> arguments,
        Codec result,
        Map<String, ErrorType> errors,
        int markedKey) {
    private static final Set<Class<?>> KEY_TYPES =
            Set.of(String.class, long.class, Long.class, int.class, Integer.class, UUID.class);

    public enum Kind {
        COMMAND,
        QUERY,
        TIMER;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param since 1 unless it was added after its method */
    record Argument(String name, Codec codec, int since) {
        boolean isEmpty(Object value) {
            return since > 1 && Objects.deepEquals(value, codec.empty());
        }
    }

    static ServiceMethod of(Method method) {
        Kotlin.checkFunction(method);
        String where = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        List<Argument> arguments = new ArrayList<>();
        for (Parameter parameter : method.getParameters()) {
            String name = "argument" + (arguments.size() + 1);
            Codec codec = Codecs.of(parameter.getParameterizedType(), parameter, name + " of " + where);
            int since = Reflection.since(parameter) > Reflection.since(method) ? Reflection.since(parameter) : 1;
            if (since > 1 && codec.empty() == null) {
                throw new IllegalArgumentException(name + " of " + where
                        + " is absent in older calls, and its type has no empty value: make it Optional");
            } else if (arguments.stream().anyMatch(it -> it.since() > since)) {
                throw new IllegalArgumentException(
                        name + " of " + where + " follows a newer argument: move that to the end");
            } else if (since > 1) {
                KotlinDefaults.requireEmpty(method, arguments.size(), name + " of " + where);
            }
            arguments.add(new Argument(name, codec, since));
        }
        Map<String, ErrorType> errors = new TreeMap<>();
        Stream.concat(Stream.of(RejectedException.class), Stream.of(method.getExceptionTypes()))
                .flatMap(it -> ErrorType.allOf(it, where))
                .forEach(it -> {
                    if (errors.computeIfAbsent(it.name(), name -> it).type() != it.type()) {
                        throw new IllegalArgumentException(
                                where + " has two exceptions named " + it.name() + ": rename one");
                    }
                });
        return new ServiceMethod(
                Reflection.accessible(method),
                method.isAnnotationPresent(OnTimer.class)
                        ? Kind.TIMER
                        : method.isAnnotationPresent(Query.class) ? Kind.QUERY : Kind.COMMAND,
                Reflection.since(method),
                List.copyOf(arguments),
                method.getReturnType() == void.class
                        ? null
                        : Codecs.of(method.getGenericReturnType(), method, "the result of " + where),
                errors,
                markedKeyOf(method, where));
    }

    private static int markedKeyOf(Method method, String where) {
        List<Parameter> all = List.of(method.getParameters());
        List<Parameter> marked =
                all.stream().filter(it -> it.isAnnotationPresent(Key.class)).toList();
        if (marked.size() > 1 || !marked.stream().allMatch(it -> KEY_TYPES.contains(it.getType()))) {
            throw new IllegalArgumentException(
                    where + " can have @Key on only one parameter, which must be a String, long, int or UUID");
        }
        return marked.isEmpty() ? -1 : all.indexOf(marked.getFirst());
    }

    boolean hasMarkedKey() {
        return markedKey >= 0;
    }

    public String name() {
        return method.getName();
    }

    /** Whether an exception reaches the caller only through a clause such as {@code throws RuntimeException}. */
    public boolean isUnforeseen(Exception thrown) {
        return errorOf(thrown)
                .map(ErrorType::type)
                .filter(it -> it.isAssignableFrom(RuntimeException.class) && it != thrown.getClass())
                .isPresent();
    }

    /** The most specific business error that an exception is. */
    Optional<ErrorType> errorOf(Exception thrown) {
        return errors.values().stream()
                .filter(it -> it.type().isInstance(thrown))
                .reduce((one, other) -> one.type().isAssignableFrom(other.type()) ? other : one);
    }

    void describe(Schema schema) {
        Schema.Place place = schema.root(kind.word() + " " + name(), since);
        place.add("("
                + arguments.stream()
                        .filter(it -> it.since() == 1)
                        .map(Argument::name)
                        .collect(Collectors.joining(", ")) + ")" + (result == null ? "" : " with a result"));
        arguments.forEach(it -> it.codec().describe(place.child(it.name(), it.since())));
        if (result != null) {
            result.describe(place.child("result", 1));
        }
    }
}
