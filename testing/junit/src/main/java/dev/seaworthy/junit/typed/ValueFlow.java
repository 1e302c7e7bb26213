package dev.seaworthy.junit.typed;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Selects the statements that compute a value. It follows expressions and local variables, and a condition counts as
 * part of the first statement that it guards. It misses other flows, such as those through arrays or through the
 * methods that change an object.
 */
final class ValueFlow {
    private ValueFlow() {}

    /** The instructions for the values that the code returns, and for the static field that it ends by assigning. */
    static List<CodeElement> sourcesOf(List<CodeElement> code) {
        List<CodeElement> sources = new ArrayList<>();
        Set<Integer> variables = new HashSet<>();
        for (List<CodeElement> statement : statementsOf(code).reversed()) {
            boolean isSource = switch (statement.getLast()) {
                case ReturnInstruction it -> it.opcode() != Opcode.RETURN;
                case FieldInstruction it -> it.opcode() == Opcode.PUTSTATIC && it == code.getLast();
                case StoreInstruction it -> variables.remove(it.slot());
                default -> false;
            };
            if (isSource) {
                sources.addAll(0, statement);
                for (CodeElement element : statement) {
                    if (element instanceof LoadInstruction load) {
                        variables.add(load.slot());
                    }
                }
            }
        }
        return sources;
    }

    private static List<List<CodeElement>> statementsOf(List<CodeElement> code) {
        List<List<CodeElement>> statements = new ArrayList<>();
        Set<Label> passed = new HashSet<>();
        int start = 0;
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i) instanceof LabelTarget target) {
                passed.add(target.label());
            } else if (endsStatement(code.get(i), passed)) {
                statements.add(code.subList(start, i + 1));
                start = i + 1;
            }
        }
        return statements;
    }

    /** Whether it ends a loop, or leaves no value. After a constructor, the expression continues. */
    private static boolean endsStatement(CodeElement element, Set<Label> passed) {
        return switch (element) {
            case BranchInstruction it -> passed.contains(it.target());
            case FieldInstruction it -> it.opcode() == Opcode.PUTFIELD || it.opcode() == Opcode.PUTSTATIC;
            case StackInstruction it -> it.opcode() == Opcode.POP || it.opcode() == Opcode.POP2;
            case InvokeInstruction it ->
                it.type().stringValue().endsWith(")V") && !it.name().equalsString("<init>");
            case StoreInstruction _, ArrayStoreInstruction _, IncrementInstruction _ -> true;
            case ReturnInstruction _, ThrowInstruction _, MonitorInstruction _ -> true;
            default -> false;
        };
    }
}
