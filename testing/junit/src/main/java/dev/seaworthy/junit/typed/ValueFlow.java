package dev.seaworthy.junit.typed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the statements that compute a value, from code as {@code javap} prints it. It follows expressions and local
 * variables, and a condition counts as part of the first statement that it guards. It misses other flows, such as those
 * through arrays or through the methods that change an object.
 */
final class ValueFlow {
    private static final Pattern INSTRUCTION = Pattern.compile("(?md)^ +(\\d+): ([a-z].*)");

    /** These take a value and leave none. A constructor is missing, because its expression continues. */
    private static final Pattern STATEMENT_END =
            Pattern.compile("put|pop|iinc|athrow|monitor|\\w?return|\\w{1,2}store|invoke(?!.*\"<init>\").*\\)V$");

    private static final Pattern JUMP = Pattern.compile("(?:goto|if)\\w* +(\\d+)");
    private static final Pattern LOAD = Pattern.compile(": [ilfda]load(?:_w)?[_ ]+(\\d+)");
    private static final Pattern STORE = Pattern.compile(": [ilfda]store(?:_w)?[_ ]+(\\d+)");
    private static final Pattern RETURN = Pattern.compile("(?m): [ilfda]return$");

    private ValueFlow() {}

    /** The instructions for the values that the code returns, and for the static field that it ends by assigning. */
    static String sourcesOf(String code) {
        List<String> statements = statementsOf(code);
        Deque<String> sources = new ArrayDeque<>();
        Set<String> variables = new HashSet<>();
        for (int i = statements.size() - 1; i >= 0; i--) {
            String statement = statements.get(i);
            Matcher store = STORE.matcher(statement);
            boolean isResult = RETURN.matcher(statement).find()
                    || (i == statements.size() - 1 && statement.contains(": putstatic "));
            if (isResult || (store.find() && variables.remove(store.group(1)))) {
                sources.addFirst(statement);
                LOAD.matcher(statement).results().forEach(it -> variables.add(it.group(1)));
            }
        }
        return String.join("", sources);
    }

    private static List<String> statementsOf(String code) {
        List<String> statements = new ArrayList<>();
        StringBuilder statement = new StringBuilder();
        for (Matcher instruction = INSTRUCTION.matcher(code); instruction.find(); ) {
            statement.append(instruction.group()).append('\n');
            Matcher jump = JUMP.matcher(instruction.group(2));
            boolean endsLoop =
                    jump.lookingAt() && Integer.parseInt(jump.group(1)) <= Integer.parseInt(instruction.group(1));
            if (endsLoop || STATEMENT_END.matcher(instruction.group(2)).lookingAt()) {
                statements.add(statement.toString());
                statement.setLength(0);
            }
        }
        return statements;
    }
}
