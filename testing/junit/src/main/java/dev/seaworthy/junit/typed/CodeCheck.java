package dev.seaworthy.junit.typed;

import dev.seaworthy.junit.typed.CompiledMethod.Call;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Looks for calls that give each replica its own value. Runs would miss many: all simulated replicas share one process,
 * and agree on whether a deadline is before {@code Instant.now()}.
 *
 * <p>It starts at the commands, callbacks and initializers of the rules, and follows calls within their folder or jar.
 * For objects other than the rules, it takes the declared type as the actual one. For a single use.
 */
final class CodeCheck {
    private static final Pattern FORBIDDEN = Pattern.compile("java\\.(?:\\w+\\.)+("
            + "\\w+\\.now(?!\\(Ljava/time/Clock)|Clock\\.system\\w*"
            + "|System\\.(?:currentTimeMillis|getenv|getProperty)"
            + "|Integer\\.getInteger|Long\\.getLong|Boolean\\.getBoolean"
            + "|Math\\.random|UUID\\.randomUUID|ThreadLocalRandom\\.current"
            + "|(?:\\w*Random|Date)\\.<init>(?=\\(\\))|ZoneId\\.systemDefault)\\(");

    private final Class<?> rules;
    private final Map<Class<?>, List<CompiledMethod>> classes = new HashMap<>();
    private final Set<CompiledMethod> visited = new HashSet<>();

    private CodeCheck(Class<?> rules) {
        this.rules = rules;
    }

    /** @throws IllegalStateException with the first such call */
    static void requireDeterministic(Definition definition) {
        CodeCheck check = new CodeCheck(definition.rulesClass());
        Set<String> signatures = new HashSet<>();
        for (CompiledMethod method : check.methodsOf(check.rules).toList()) {
            ServiceMethod declared = definition.contract().methods().get(method.name());
            boolean isRoot = declared == null ? check.isCallback(method) : declared.kind() != ServiceMethod.Kind.QUERY;
            if (method.name().startsWith("<") || (isRoot && signatures.add(method.name() + method.descriptor()))) {
                check.visit(method, method.describe());
            }
        }
    }

    private void visit(CompiledMethod method, String origin) {
        for (Call call : visited.add(method) ? method.calls() : List.<Call>of()) {
            Matcher forbidden = FORBIDDEN.matcher(call.className() + "." + call.name() + call.descriptor());
            if (forbidden.lookingAt()) {
                throw new IllegalStateException(method.describe() + " calls "
                        + forbidden.group(1).replaceFirst("(.*)\\.<init>", "new $1")
                        + (origin.equals(method.describe()) ? "" : " during " + origin)
                        + ", so replicas can differ: use the time and the random values of the"
                        + " transaction, and keep settings in a table."
                        + " If no command depends on it, use withoutCodeCheck()");
            }
            targetsOf(call).forEach(target -> visit(target, origin));
        }
    }

    private List<CompiledMethod> targetsOf(Call call) {
        try {
            Class<?> type = Class.forName(call.className(), false, rules.getClassLoader());
            return isOwn(type) ? targetsOf(call, type).toList() : List.of();
        } catch (ClassNotFoundException | LinkageError arrayOrOptionalDependency) {
            return List.of();
        }
    }

    private Stream<CompiledMethod> targetsOf(Call call, Class<?> type) {
        Optional<CompiledMethod> declared = resolve(call, type);
        if (call.name().equals("<init>") && !type.isAssignableFrom(rules)) {
            return Stream.concat(declared.stream(), declaredBy(type).filter(this::isCallback));
        }
        boolean isPrivate = declared.filter(CompiledMethod::isPrivate).isPresent();
        return (call.isVirtual() && !isPrivate && type.isAssignableFrom(rules) ? resolve(call, rules) : declared)
                .stream();
    }

    /** Whether a method is presumably called through a supertype, where the call cannot be followed. */
    private boolean isCallback(CompiledMethod method) {
        return (method.owner().isAnonymousClass() && method.owner() != rules)
                || Stream.of(method.owner().getInterfaces())
                        .flatMap(it -> Stream.of(it.getMethods()))
                        .anyMatch(it ->
                                !isOwn(it.getDeclaringClass()) && it.getName().equals(method.name()));
    }

    private Optional<CompiledMethod> resolve(Call call, Class<?> type) {
        return methodsOf(type)
                .filter(it -> it.name().equals(call.name()) && it.descriptor().equals(call.descriptor()))
                .findFirst();
    }

    /** Declared and inherited ones; a method precedes those that it overrides. */
    private Stream<CompiledMethod> methodsOf(Class<?> type) {
        return Stream.concat(
                Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                        .flatMap(this::declaredBy),
                Stream.of(type.getMethods()).filter(Method::isDefault).flatMap(this::compiledOf));
    }

    private Stream<CompiledMethod> compiledOf(Method method) {
        return declaredBy(method.getDeclaringClass()).filter(it -> it.name().equals(method.getName()));
    }

    private Stream<CompiledMethod> declaredBy(Class<?> type) {
        return isOwn(type) ? classes.computeIfAbsent(type, CompiledMethod::allOf).stream() : Stream.empty();
    }

    private boolean isOwn(Class<?> type) {
        return Objects.equals(
                type.getProtectionDomain().getCodeSource(),
                rules.getProtectionDomain().getCodeSource());
    }
}
