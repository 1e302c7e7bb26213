package dev.seaworthy.junit.typed;

import java.io.PrintWriter;
import java.io.StringWriter;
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
 * A method and the calls in its code, as {@code javap} prints them. A lambda or method reference counts as a call.
 *
 * @param name {@code <init>} for a constructor, and {@code <clinit>} for a static initializer
 * @param descriptor the JVM's notation of the parameter and return types
 */
record CompiledMethod(Class<?> owner, String name, String descriptor, boolean isPrivate, List<Call> calls) {
    private static final Pattern SECTION = Pattern.compile("\\n(?= {0,2}\\S)");
    private static final Pattern HEADER =
            Pattern.compile("  (?:static \\{\\}|(?:.* )?(\\S+)\\().*\\R +descriptor: (\\S+)");
    private static final Pattern BOOTSTRAP = Pattern.compile("  (\\d+): #");
    private static final Pattern DYNAMIC = Pattern.compile("// InvokeDynamic #(\\d+):");
    private static final Pattern CALL =
            Pattern.compile("(?:(invoke\\w+) .*// \\w*Method|(REF_\\w+)) (?:(\\S+)\\.)?\"?([^\\s.\"]+)\"?:(\\(\\S+)");

    /** @param isVirtual whether a subclass can override the target */
    record Call(String className, String name, String descriptor, boolean isVirtual) {}

    /** Logs a warning, and returns none, if the class cannot be read. */
    static List<CompiledMethod> allOf(Class<?> type) {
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
                StringBuilder code = new StringBuilder(section);
                DYNAMIC.matcher(section)
                        .results()
                        .forEach(it -> code.append('\n').append(bootstraps.get(it.group(1))));
                String name = type.getName().equals(header.group(1))
                        ? "<init>"
                        : Objects.requireNonNullElse(header.group(1), "<clinit>");
                boolean isPrivate = section.startsWith("  private ");
                methods.add(new CompiledMethod(type, name, header.group(2), isPrivate, calls(type, code)));
            }
        }
        return methods;
    }

    private static List<Call> calls(Class<?> type, CharSequence code) {
        return CALL.matcher(code)
                .results()
                .map(it -> new Call(
                        it.group(3) == null ? type.getName() : it.group(3).replace('/', '.'),
                        it.group(4),
                        it.group(5),
                        Objects.requireNonNullElse(it.group(1), it.group(2)).matches("(?i).*(virtual|interface)")))
                .toList();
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
