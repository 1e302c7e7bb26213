package dev.seaworthy.junit.typed;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Field;
import java.net.URL;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * A method and the calls in its code, as {@code javap} prints them. A lambda or method reference counts as a call. A
 * static initializer is divided into parts, each of which ends with an assignment to a static field.
 *
 * @param name {@code <init>} for a constructor, and {@code <clinit>} for a static initializer
 * @param descriptor the JVM's notation of the parameter and return types
 * @param sources the calls that compute its result or its assigned field, in their order; see {@link ValueFlow}
 */
record CompiledMethod(
        Class<?> owner,
        String name,
        String descriptor,
        boolean isPrivate,
        boolean testsForNull,
        List<Call> calls,
        List<Call> sources) {
    private static final Pattern SECTION = Pattern.compile("\\n(?= {0,2}\\S)");
    private static final Pattern HEADER =
            Pattern.compile("  (?:static \\{\\}|(?:.* )?(\\S+)\\().*\\R +descriptor: (\\S+)");
    private static final Pattern BOOTSTRAP = Pattern.compile("  (\\d+): #");
    private static final Pattern DYNAMIC = Pattern.compile("// InvokeDynamic #(\\d+):");
    private static final Pattern NULL_TEST = Pattern.compile(": if(non)?null |requireNonNullElse|Optional.ofNullable");
    private static final Pattern LOGGING = Pattern.compile("[\\w.$]*[.$](\\w*Logger|Log|PrintStream)\\.");
    private static final Pattern WRITE = Pattern.compile("(?m)^ +\\d+: putstatic .*$");
    private static final Pattern CALL = Pattern.compile("(?:(invoke\\w+|getstatic|putstatic) .*// (?:\\w*Method|Field)"
            + "|(REF_(?:invoke|new)\\w+)) (?:(\\S+)\\.)?\"?([^\\s.\"]+)\"?:(\\S+)");

    /** Running javap takes longer than all other steps, and a test checks its rules for each range of seeds. */
    private static final ClassValue<List<CompiledMethod>> KNOWN = new ClassValue<>() {
        @Override
        protected List<CompiledMethod> computeValue(Class<?> type) {
            return parse(type);
        }
    };

    /** A call of a method, or an access to a static field. */
    record Call(String className, String name, String descriptor, Kind kind) {
        enum Kind {
            DIRECT,
            /** A subclass can override the target. */
            VIRTUAL,
            READ,
            WRITE
        }

        boolean matches(Pattern start) {
            return start.matcher(className + "." + name + descriptor).lookingAt();
        }

        /** As in the source, such as {@code Instant.now}. */
        String describe() {
            String type = className.substring(className.lastIndexOf('.') + 1).replace('$', '.');
            return name.equals("<init>") ? "new " + type : type + "." + name;
        }
    }

    /** Logs a warning, and returns none, if the class cannot be read. */
    static List<CompiledMethod> allOf(Class<?> type) {
        return KNOWN.get(type);
    }

    private static List<CompiledMethod> parse(Class<?> type) {
        List<String> sections = List.of(SECTION.split(disassemble(type)));
        Map<String, String> bootstraps = new HashMap<>();
        for (String section : sections) {
            Matcher bootstrap = BOOTSTRAP.matcher(section);
            if (bootstrap.lookingAt()) {
                bootstraps.put(bootstrap.group(1), section);
            }
        }
        List<CompiledMethod> methods = new ArrayList<>();
        for (String section : sections) {
            Matcher header = HEADER.matcher(section);
            if (header.lookingAt()) {
                String name = type.getName().equals(header.group(1))
                        ? "<init>"
                        : Objects.requireNonNullElse(header.group(1), "<clinit>");
                boolean isPrivate = section.startsWith("  private ");
                StringBuilder upToPart = new StringBuilder();
                for (String part : name.equals("<clinit>") ? splitAfterWrites(section) : List.of(section)) {
                    upToPart.append(part);
                    methods.add(new CompiledMethod(
                            type,
                            name,
                            header.group(2),
                            isPrivate,
                            NULL_TEST.matcher(part).find(),
                            calls(type, withBootstraps(part, bootstraps)),
                            calls(type, ValueFlow.sourcesOf(upToPart.toString()))));
                }
            }
        }
        return List.copyOf(methods);
    }

    private static List<String> splitAfterWrites(String code) {
        return List.of(WRITE.matcher(code).replaceAll("$0\0").split("\0", -1));
    }

    private static String withBootstraps(String instructions, Map<String, String> bootstraps) {
        StringBuilder code = new StringBuilder(instructions);
        DYNAMIC.matcher(instructions).results().forEach(it -> code.append('\n').append(bootstraps.get(it.group(1))));
        return code.toString();
    }

    private static List<Call> calls(Class<?> type, String code) {
        return CALL.matcher(code)
                .results()
                .map(it -> new Call(
                        it.group(3) == null ? type.getName() : it.group(3).replace('/', '.'),
                        it.group(4),
                        it.group(5),
                        kindOf(Objects.requireNonNullElse(it.group(1), it.group(2)))))
                .toList();
    }

    private static Call.Kind kindOf(String instruction) {
        return switch (instruction) {
            case "getstatic" -> Call.Kind.READ;
            case "putstatic" -> Call.Kind.WRITE;
            default -> instruction.matches("(?i).*(virtual|interface)") ? Call.Kind.VIRTUAL : Call.Kind.DIRECT;
        };
    }

    /** The field whose value this part of a static initializer computes; null for the code after the last one. */
    String assignedField() {
        return calls.stream()
                .filter(it -> it.kind() == Call.Kind.WRITE)
                .map(Call::name)
                .findFirst()
                .orElse(null);
    }

    /** Whether it logs or prints, so that a clock in it may serve only that. */
    boolean logs() {
        return calls.stream().anyMatch(it -> it.matches(LOGGING));
    }

    boolean reads(Field field) {
        return calls.stream()
                .anyMatch(it -> it.kind() == Call.Kind.READ
                        && it.name().equals(field.getName())
                        && it.className().equals(field.getDeclaringClass().getName()));
    }

    private static String disassemble(Class<?> type) {
        URL file = type.getResource("/" + type.getName().replace('.', '/') + ".class");
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        if (file == null
                || ToolProvider.findFirst("javap")
                                .map(it -> it.run(out, out, "-v", "-p", file.toString()))
                                .orElse(1)
                        != 0) {
            System.getLogger(ServiceSimulation.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "the code of " + type.getName() + " was not checked: that needs its class file and javap");
        }
        return text.toString();
    }

    /** As in the source, such as {@code Bank.transfer}; for a lambda, the method that contains it. */
    String describe() {
        String type = owner.isAnonymousClass() ? owner.getName().replaceAll(".*\\.", "") : owner.getSimpleName();
        return name.equals("<init>") ? "new " + type : type + "." + name.replaceFirst("lambda\\$(.+)\\$\\d+", "$1");
    }
}
