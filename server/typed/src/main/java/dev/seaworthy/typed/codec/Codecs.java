package dev.seaworthy.typed.codec;

import dev.seaworthy.typed.LongSince;
import dev.seaworthy.typed.Retired;
import dev.seaworthy.typed.Since;
import dev.seaworthy.typed.StoredAs;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives codecs from declared types. Not thread safe. */
public final class Codecs {
    /** By class and type arguments, also those that are still being derived. */
    private final Map<List<Object>, Codec> known = new HashMap<>();

    private Codecs() {}

    /**
     * @param where names the use of the type, for errors
     * @throws IllegalArgumentException if the type or a part of it is not supported
     */
    public static Codec of(Type type, String where) {
        return new Codecs().derive(type, Map.of(), where);
    }

    /** The same for the type of an argument or a result, with its annotations. */
    public static Codec of(Type type, AnnotatedElement element, String where) {
        return widened(of(type, where), element, where);
    }

    private static Codec widened(Codec codec, AnnotatedElement element, String where) {
        LongSince since = element.getAnnotation(LongSince.class);
        if (since == null) {
            return codec;
        } else if (codec instanceof OptionalCodec optional) {
            return new OptionalCodec(widened(optional.present(), element, where));
        } else if (codec instanceof CollectionCodec all && all.values() == null) {
            return new CollectionCodec(all.type(), widened(all.elements(), element, where), null);
        } else if (codec instanceof ScalarCodec scalar && scalar.type() == Long.class && since.value() > 1) {
            return new WidenedCodec(since.value());
        }
        throw new IllegalArgumentException(where + " has @LongSince, which needs a long and a version from 2 on");
    }

    private Codec derive(Type type, Map<Type, Codec> variables, String where) {
        if (type instanceof Class<?> plain && plain.getTypeParameters().length == 0) {
            return derive(plain, List.of(), where);
        } else if (type instanceof ParameterizedType generic) {
            List<Codec> arguments = Stream.of(generic.getActualTypeArguments())
                    .map(it -> derive(it, variables, where))
                    .toList();
            return derive((Class<?>) generic.getRawType(), arguments, where);
        } else if (variables.containsKey(type)) {
            return variables.get(type);
        } else if (type instanceof WildcardType wildcard && wildcard.getLowerBounds().length == 0) {
            // Kotlin compiles List<Sealed> to List<? extends Sealed>.
            return derive(wildcard.getUpperBounds()[0], variables, where);
        }
        throw unsupported(where, type, "name concrete type arguments, if need be as the component of a record");
    }

    private Codec derive(Class<?> type, List<Codec> arguments, String where) {
        if (known.containsKey(List.of(type, arguments))) {
            return known.get(List.of(type, arguments));
        } else if (type == List.class || type == Set.class || type == Map.class) {
            return new CollectionCodec(type, arguments.get(0), type == Map.class ? arguments.get(1) : null);
        } else if (type == Optional.class && !(arguments.get(0) instanceof OptionalCodec)) {
            return new OptionalCodec(arguments.get(0));
        } else if (type == Json.class) {
            return Json.CODEC;
        } else if (type.isEnum()) {
            return ofEnum(type);
        } else if (RecordType.isRecord(type)) {
            return ofRecord(type, arguments, where);
        } else if (isSealed(type) && arguments.isEmpty()) {
            SealedCodec codec = new SealedCodec();
            known.put(List.of(type, arguments), codec);
            addVariants(codec, type, 1, where);
            return codec;
        } else if (Kotlin.isValueClass(type)) {
            throw unsupported(where, type, "it is a value class; " + Kotlin.VALUE_CLASS_REMEDY);
        } else if (Kotlin.hasCompiled(type)) {
            throw unsupported(where, type, Kotlin.TYPE_REMEDY);
        }
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        return ScalarCodec.ALL.stream()
                .filter(it -> it.type() == boxed)
                .findFirst()
                .orElseThrow(() -> unsupported(
                        where,
                        type,
                        "use a record, an enum, a sealed interface without"
                                + " type parameters, one Optional, List, Set, Map, "
                                + ScalarCodec.ALL.stream()
                                        .map(it -> it.type().getSimpleName())
                                        .collect(Collectors.joining(", "))));
    }

    private static Codec ofEnum(Class<?> type) {
        Map<String, EnumCodec.Constant> constants = new LinkedHashMap<>();
        for (Enum<?> value : (Enum<?>[]) type.getEnumConstants()) {
            int since = Reflection.since(Reflection.call(() -> type.getField(value.name())));
            constants.put(value.name(), new EnumCodec.Constant(value, since));
        }
        return new EnumCodec(constants);
    }

    private Codec ofRecord(Class<?> type, List<Codec> arguments, String where) {
        Map<Type, Codec> variables = new HashMap<>();
        arguments.forEach(it -> variables.put(type.getTypeParameters()[variables.size()], it));
        RecordType shape = RecordType.of(type, where);
        RecordCodec codec = new RecordCodec(shape);
        known.put(List.of(type, arguments), codec);
        List<RecordCodec.Component> components = new ArrayList<>();
        for (RecordType.Component component : shape.components()) {
            String field = type.getSimpleName() + "." + component.name() + " in " + where;
            Codec ofComponent =
                    widened(derive(component.type(), variables, field), component.placeOf(LongSince.class), field);
            int since = Reflection.since(component.placeOf(Since.class));
            if (since > 1 && ofComponent.empty() == null) {
                throw new IllegalArgumentException(
                        field + " is absent in older data, and its type has no empty value: make it Optional");
            } else if (since > 1) {
                KotlinDefaults.requireEmpty(shape.constructor(), components.size(), field);
            }
            StoredAs stored = component.placeOf(StoredAs.class).getAnnotation(StoredAs.class);
            String name = stored == null ? component.name() : stored.value();
            if (!isIdentifier(name)
                    || components.stream().anyMatch(it -> it.name().equals(name))) {
                throw new IllegalArgumentException(field + " cannot be stored as '" + name + "': correct @StoredAs");
            }
            components.add(
                    new RecordCodec.Component(name, components.size(), component.accessor(), ofComponent, since));
        }
        for (Retired retired : type.getAnnotationsByType(Retired.class)) {
            String record = type.getSimpleName() + " in " + where;
            if (!isIdentifier(retired.name())
                    || components.stream().anyMatch(it -> it.name().equals(retired.name()))) {
                throw new IllegalArgumentException(
                        record + " cannot retire '" + retired.name() + "': name a component that was removed");
            }
            components.add(new RecordCodec.Component(
                    retired.name(), components.size(), null, RetiredCodec.of(retired, record), 1));
        }
        codec.define(components);
        return codec;
    }

    /** Other names would be ambiguous in the schema. */
    private static boolean isIdentifier(String name) {
        return !name.isEmpty() && name.chars().noneMatch(it -> it == '.' || Character.isISOControl(it));
    }

    /** Whether all its instances belong to the classes that it permits. */
    private static boolean isSealed(Class<?> type) {
        return type.isSealed() && (type.isInterface() || (Kotlin.hasCompiled(type) && !type.isEnum()));
    }

    private void addVariants(SealedCodec codec, Class<?> type, int since, String where) {
        if (isSealed(type)) {
            Stream.of(type.getPermittedSubclasses())
                    .forEach(it -> addVariants(codec, it, Math.max(since, Reflection.since(it)), where));
            return;
        } else if (!RecordType.isRecord(type)) {
            throw unsupported(
                    where, type, "a sealed interface may permit only records, or in Kotlin data classes and objects");
        }
        SealedCodec.Variant variant = new SealedCodec.Variant(derive(type, Map.of(), where), since);
        if (!codec.variants
                .computeIfAbsent(type.getSimpleName(), name -> variant)
                .equals(variant)) {
            throw unsupported(where, type, "the records of a sealed interface need different simple names");
        }
    }

    private static IllegalArgumentException unsupported(String where, Type type, String remedy) {
        return new IllegalArgumentException(where + " has the unsupported type " + type.getTypeName() + ": " + remedy);
    }
}
