package dev.seaworthy.junit.typed;

import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * Looks for calls in the class of the rules that give each replica its own value. Runs would miss many: all simulated
 * replicas share one process, and agree on whether a deadline is before {@code Instant.now()}. Stateless.
 */
final class CodeCheck {
    private static final Pattern METHOD = Pattern.compile("^  (?=\\S).*?(?:lambda\\$)?(\\w+)(?:\\$\\d+)?(?:\\(| \\{)");
    private static final Pattern FORBIDDEN = Pattern.compile("Method java/(?:\\w+/)+("
            + "\\w+\\.now(?!:\\(Ljava/time/Clock)|Clock\\.system\\w*"
            + "|System\\.(?:currentTimeMillis|getenv|getProperty)"
            + "|Integer\\.getInteger|Long\\.getLong|Boolean\\.getBoolean"
            + "|Math\\.random|UUID\\.randomUUID|ThreadLocalRandom\\.current"
            + "|(?:\\w*Random|Date)\\.\"<init>\"(?=:\\(\\))|ZoneId\\.systemDefault):");

    private CodeCheck() {}

    /** @throws IllegalStateException with the first such call */
    static void requireDeterministic(Definition definition) {
        Class<?> rules = definition.rulesClass();
        String method = "";
        for (String line : disassemble(rules).lines().toList()) {
            Matcher start = METHOD.matcher(line);
            method = start.find() ? start.group(1) : method;
            ServiceMethod declared = definition.contract().methods().get(method);
            Matcher call = FORBIDDEN.matcher(line);
            if (call.find()
                    && !method.equals("main")
                    && (declared == null || declared.kind() != ServiceMethod.Kind.QUERY)) {
                throw new IllegalStateException(rules.getSimpleName() + "." + method + " calls " + call.group(1)
                        + ", so replicas can differ: use the time and the random values of the"
                        + " transaction, and keep settings in a table."
                        + " If no command depends on it, use withoutCodeCheck()");
            }
        }
    }

    private static String disassemble(Class<?> type) {
        URL file = type.getResource("/" + type.getName().replace('.', '/') + ".class");
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        if (file == null
                || ToolProvider.findFirst("javap")
                                .map(it -> it.run(out, out, "-c", "-p", file.toString()))
                                .orElse(1)
                        != 0) {
            System.getLogger(ServiceSimulation.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "the code of " + type.getName() + " was not checked: that needs its class file and javap");
        }
        return text.toString();
    }
}
