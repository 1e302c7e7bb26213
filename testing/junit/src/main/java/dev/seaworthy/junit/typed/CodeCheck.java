package dev.seaworthy.junit.typed;

import dev.seaworthy.junit.typed.CompiledMethod.Call;
import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.codec.RecordType;
import dev.seaworthy.typed.codec.Reflection;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Looks for {@linkplain Hazard calls} that give each replica its own value, or have side effects. Runs would miss many:
 * all simulated replicas share one process, and agree on whether a deadline is before {@code Instant.now()}.
 *
 * <p>It starts at the commands, callbacks and initializers of the rules, and at what the codecs call for their data. It
 * follows calls within the {@link OwnCode}, and reads of static fields to their initializers. An {@link Hazard#INPUT}
 * is an error if a command certainly reaches it, or if its value flows into a number or enum in such a field. Any other
 * finding is a warning. For a single use.
 */
final class CodeCheck {

    /** Collections and codecs call these. */
    private static final Set<String> IMPLICIT_METHODS = Set.of("equals", "hashCode", "getMessage");

    /** The descriptor of the constructor of an enum whose constants take only numbers. */
    private static final Pattern TAKES_NUMBERS = Pattern.compile("\\(Ljava/lang/String;I[BSIJFD]*\\)V");

    record Warning(Hazard hazard, String message) {}

    /** How code is reached. It is not certain if the origin may never run the code, or may not use its result. */
    private record Route(String origin, boolean isCertain) {
        Route certainIf(boolean condition) {
            return new Route(origin, isCertain && condition);
        }
    }

    private final Class<?> rules;
    private final OwnCode code;

    /** Whether each was reached by a certain route. */
    private final Map<CompiledMethod, Boolean> visited = new LinkedHashMap<>();

    private final Set<CompiledMethod> traced = new HashSet<>();
    private final Set<Class<?>> instantiated = new LinkedHashSet<>();
    private final Map<Call, Route> virtualCalls = new LinkedHashMap<>();
    private final Map<String, Warning> warnings = new LinkedHashMap<>();

    private CodeCheck(Class<?> rules) {
        this.rules = rules;
        code = new OwnCode(rules);
    }

    /** @throws IllegalStateException with the first error */
    static List<Warning> run(Definition definition) {
        CodeCheck check = new CodeCheck(definition.rulesClass());
        Map<String, ServiceMethod> declared = definition.contract().methods();
        declared.values().stream()
                .filter(it -> it.kind() != ServiceMethod.Kind.QUERY)
                .forEach(it -> check.visitSignature(it.method()));
        check.visitRules(declared);
        check.visitImplementations();
        return List.copyOf(check.warnings.values());
    }

    private void visitSignature(Method method) {
        Route route = new Route(method.getDeclaringClass().getSimpleName() + "." + method.getName(), true);
        visitData(route, true, method.getGenericParameterTypes());
        visitData(route, false, method.getGenericReturnType());
        visitData(route, false, method.getGenericExceptionTypes());
    }

    private void visitRules(Map<String, ServiceMethod> declared) {
        Set<String> signatures = new HashSet<>();
        for (CompiledMethod method : code.methodsOf(rules).toList()) {
            ServiceMethod known = declared.get(method.name());
            boolean isRoot = known == null ? code.isCallback(method) : known.kind() != ServiceMethod.Kind.QUERY;
            if (method.name().startsWith("<") || (isRoot && signatures.add(method.name() + method.descriptor()))) {
                visit(method, new Route(method.describe(), true));
            }
        }
    }

    /** A call through a supertype may reach every class that is instantiated, and those can instantiate more. */
    private void visitImplementations() {
        for (int before = -1; before < visited.size(); ) {
            before = visited.size();
            new LinkedHashMap<>(virtualCalls)
                    .forEach((call, route) -> List.copyOf(instantiated).stream()
                            .filter(code.classOf(call).orElseThrow()::isAssignableFrom)
                            .flatMap(type -> code.resolve(call, type).stream())
                            .forEach(it -> visit(it, route.certainIf(false))));
        }
    }

    /** @param isDecoded whether replicas construct such values from bytes, as opposed to only encoding them */
    private void visitData(Route route, boolean isDecoded, Type... roots) {
        Set<Class<?>> types = DataTypes.within(roots);
        code.include(types);
        instantiated.addAll(types);
        for (Class<?> type : types) {
            RecordType record = RecordType.isRecord(type) ? RecordType.of(type) : null;
            for (CompiledMethod method : code.methodsOf(type).toList()) {
                if (record != null && isAccessor(method, record)) {
                    visit(method, route.certainIf(!method.logs()));
                } else if (record != null && isCanonicalConstructor(method, record)) {
                    // A default for a missing component is not computed again when the record is decoded.
                    visit(method, route.certainIf(isDecoded && !method.testsForNull() && !method.logs()));
                } else if (IMPLICIT_METHODS.contains(method.name()) || code.isCallback(method)) {
                    visit(method, route.certainIf(false));
                }
            }
            Stream.of(type.getDeclaredFields())
                    .filter(Field::isEnumConstant)
                    .forEach(it -> visitField(it, route.certainIf(isDecoded)));
        }
    }

    private static boolean isAccessor(CompiledMethod method, RecordType record) {
        return method.descriptor().startsWith("()")
                && record.components().stream()
                        .anyMatch(it -> it.accessor().getName().equals(method.name()));
    }

    private static boolean isCanonicalConstructor(CompiledMethod method, RecordType record) {
        Class<?>[] components = record.components().stream()
                .map(it -> it.accessor().getReturnType())
                .toArray(Class<?>[]::new);
        return method.name().equals("<init>")
                && method.descriptor()
                        .equals(MethodType.methodType(void.class, components).descriptorString());
    }

    private void visit(CompiledMethod method, Route route) {
        Boolean wasCertain = visited.get(method);
        if (wasCertain != null && (wasCertain || !route.isCertain())) {
            return;
        }
        visited.put(method, route.isCertain());
        for (Call call : method.calls()) {
            Hazard.of(call, method).ifPresent(it -> report(it, method, call, route));
            if (call.kind() == Call.Kind.READ) {
                code.fieldOf(call).ifPresent(it -> visitField(it, route));
            } else if (call.kind() != Call.Kind.WRITE) {
                code.classOf(call).ifPresent(it -> follow(call, it, route));
            }
        }
    }

    private void report(Hazard hazard, CompiledMethod method, Call call, Route route) {
        String finding = method.describe() + " calls " + call.describe();
        boolean isAtOrigin = route.origin().equals(method.describe())
                || (route.origin().endsWith("<clinit>") && method.name().equals("<clinit>"));
        String message = finding + (isAtOrigin ? "" : " during " + route.origin()) + hazard.advice();
        if (hazard == Hazard.INPUT && route.isCertain()) {
            throw new IllegalStateException(message);
        }
        warnings.putIfAbsent(finding, new Warning(hazard, message));
    }

    private void follow(Call call, Class<?> type, Route route) {
        Optional<CompiledMethod> declared = code.resolve(call, type);
        boolean isOfRules = type.isAssignableFrom(rules);
        boolean isVirtual = call.kind() == Call.Kind.VIRTUAL
                && declared.filter(CompiledMethod::isPrivate).isEmpty();
        (isVirtual && isOfRules ? code.resolve(call, rules) : declared).ifPresent(it -> visit(it, route));
        if (isOfRules) {
            return;
        } else if (isVirtual) {
            virtualCalls.putIfAbsent(call, route);
        } else if (call.name().equals("<init>")) {
            instantiated.add(type);
            code.declaredBy(type).filter(code::isCallback).forEach(it -> visit(it, route));
        }
        initializersOf(type).filter(it -> it.assignedField() == null).forEach(it -> visit(it, route.certainIf(false)));
    }

    private void visitField(Field field, Route route) {
        Class<?> type = field.getType();
        if (Declaration.class.isAssignableFrom(type) && field.trySetAccessible()) {
            Object declaration = Reflection.call(() -> field.get(null));
            if (declaration instanceof Table<?, ?> table) {
                visitData(route, true, table.keyType(), table.valueType());
            } else if (declaration instanceof Index<?, ?, ?> index) {
                visitData(
                        route,
                        true,
                        index.keyType(),
                        index.table().keyType(),
                        index.table().valueType());
            } else if (declaration instanceof Topic<?> topic) {
                visitData(route, false, topic.eventType());
            } else if (declaration instanceof Outbox<?> outbox) {
                visitData(route, false, outbox.messageType());
            }
        }
        if (type == System.Logger.class || type.getName().matches(".*\\.Log(ger)?")) {
            return;
        }
        // A flag or a text may serve only logging, and an object may keep what its constructor has read to itself.
        boolean isValue = type.isEnum() || type.isPrimitive() && type != boolean.class;
        for (CompiledMethod part : initializersOf(field.getDeclaringClass()).toList()) {
            if (field.getName().equals(part.assignedField())) {
                trace(part, route.certainIf(isValue));
                visit(part, route.certainIf(false));
            } else if (part.assignedField() == null || (!type.isPrimitive() && part.reads(field))) {
                visit(part, route.certainIf(false));
            }
        }
    }

    /** Goes backwards through the calls that compute a value, for as long as it certainly depends on them. */
    private void trace(CompiledMethod method, Route route) {
        if (!route.isCertain() || !traced.add(method)) {
            return;
        }
        for (int i = method.sources().size() - 1; i >= 0; i--) {
            Call call = method.sources().get(i);
            Hazard.of(call, method).ifPresent(it -> report(it, method, call, route));
            Class<?> own = code.classOf(call).orElse(null);
            if (call.kind() == Call.Kind.READ) {
                code.fieldOf(call).ifPresent(it -> visitField(it, route));
            } else if (call.kind() != Call.Kind.WRITE && own != null) {
                code.resolve(call, own).ifPresent(it -> trace(it, route));
                if (mayDropInputs(call, own)) {
                    return;
                }
            }
        }
    }

    /** The user's code may only log an argument, or keep it in a field that no command reads. */
    private static boolean mayDropInputs(Call call, Class<?> own) {
        return call.name().equals("<init>") && Enum.class.isAssignableFrom(own)
                ? !TAKES_NUMBERS.matcher(call.descriptor()).matches()
                : call.kind() == Call.Kind.VIRTUAL || !call.descriptor().startsWith("()");
    }

    private Stream<CompiledMethod> initializersOf(Class<?> type) {
        return code.declaredBy(type).filter(it -> it.name().equals("<clinit>"));
    }
}
