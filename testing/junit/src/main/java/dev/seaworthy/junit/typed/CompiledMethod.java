package dev.seaworthy.junit.typed;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A method and the calls in its code. A lambda or method reference counts as a call. A static initializer is divided
 * into parts, each of which ends with an assignment to a static field.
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
    private static final Pattern DEFAULT_FOR_NULL =
            Pattern.compile("java\\.util\\.(Objects\\.requireNonNullElse|Optional\\.ofNullable)");
    private static final Pattern LOGGING = Pattern.compile("[\\w.$]*[.$](\\w*Logger|Log|PrintStream)\\.");

    /** A test checks its rules for each range of seeds. */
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

        static Call of(MemberRefEntry target, Kind kind) {
            return new Call(
                    target.owner().asInternalName().replace('/', '.'),
                    target.name().stringValue(),
                    target.type().stringValue(),
                    kind);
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

    /** Logs a warning, and returns none, if the class has no file. */
    static List<CompiledMethod> allOf(Class<?> type) {
        return KNOWN.get(type);
    }

    private static List<CompiledMethod> parse(Class<?> type) {
        List<CompiledMethod> methods = new ArrayList<>();
        for (MethodModel method : methodsIn(type)) {
            List<CodeElement> code = method.code().map(CodeModel::elementList).orElse(List.of());
            int start = 0;
            for (int i = 0; i < code.size() && method.methodName().equalsString("<clinit>"); i++) {
                if (code.get(i) instanceof FieldInstruction access && access.opcode() == Opcode.PUTSTATIC) {
                    methods.add(of(type, method, code.subList(0, i + 1), start));
                    start = i + 1;
                }
            }
            methods.add(of(type, method, code, start));
        }
        return List.copyOf(methods);
    }

    private static List<MethodModel> methodsIn(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (file == null) {
                System.getLogger(ServiceSimulation.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "the code of " + type.getName() + " was not checked: that needs its class file");
                return List.of();
            }
            return ClassFile.of().parse(file.readAllBytes()).methods();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class file of " + type.getName(), e);
        }
    }

    /** The part of the code that begins at {@code start}. Earlier code may compute its value. */
    private static CompiledMethod of(Class<?> type, MethodModel method, List<CodeElement> code, int start) {
        List<CodeElement> part = code.subList(start, code.size());
        List<Call> calls =
                Stream.concat(directCalls(part), methodReferences(part)).toList();
        return new CompiledMethod(
                type,
                method.methodName().stringValue(),
                method.methodType().stringValue(),
                method.flags().has(AccessFlag.PRIVATE),
                branchesOnNull(part) || calls.stream().anyMatch(it -> it.matches(DEFAULT_FOR_NULL)),
                calls,
                directCalls(ValueFlow.sourcesOf(code)).toList());
    }

    private static boolean branchesOnNull(List<CodeElement> code) {
        boolean isPatternSwitch = false;
        for (CodeElement element : code) {
            boolean branches = switch (element) {
                case BranchInstruction it -> it.opcode() == Opcode.IFNULL || it.opcode() == Opcode.IFNONNULL;
                case TableSwitchInstruction it -> isPatternSwitch && hasNullCase(it.cases());
                case LookupSwitchInstruction it -> isPatternSwitch && hasNullCase(it.cases());
                default -> false;
            };
            if (branches) {
                return true;
            }
            isPatternSwitch = element instanceof InvokeDynamicInstruction;
        }
        return false;
    }

    /** A pattern switch gets the number of its case from a dynamic call, which returns -1 for null. */
    private static boolean hasNullCase(List<SwitchCase> cases) {
        return cases.stream().anyMatch(it -> it.caseValue() == -1);
    }

    private static Stream<Call> directCalls(List<CodeElement> code) {
        return code.stream().flatMap(element -> switch (element) {
            case InvokeInstruction it -> {
                boolean isVirtual = it.opcode() == Opcode.INVOKEVIRTUAL || it.opcode() == Opcode.INVOKEINTERFACE;
                yield Stream.of(Call.of(it.method(), isVirtual ? Call.Kind.VIRTUAL : Call.Kind.DIRECT));
            }
            case FieldInstruction it
            when it.opcode() == Opcode.GETSTATIC -> Stream.of(Call.of(it.field(), Call.Kind.READ));
            case FieldInstruction it
            when it.opcode() == Opcode.PUTSTATIC -> Stream.of(Call.of(it.field(), Call.Kind.WRITE));
            default -> Stream.empty();
        });
    }

    /** Includes lambdas, which refer to a method that the compiler has written. */
    private static Stream<Call> methodReferences(List<CodeElement> code) {
        Stream.Builder<Call> calls = Stream.builder();
        for (CodeElement element : code) {
            if (element instanceof InvokeDynamicInstruction dynamic) {
                for (LoadableConstantEntry argument :
                        dynamic.invokedynamic().bootstrap().arguments()) {
                    // The smaller kinds are those of fields.
                    if (argument instanceof MethodHandleEntry it && it.kind() >= MethodHandleInfo.REF_invokeVirtual) {
                        boolean isVirtual = it.kind() == MethodHandleInfo.REF_invokeVirtual
                                || it.kind() == MethodHandleInfo.REF_invokeInterface;
                        calls.add(Call.of(it.reference(), isVirtual ? Call.Kind.VIRTUAL : Call.Kind.DIRECT));
                    }
                }
            }
        }
        return calls.build();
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

    /** As in the source, such as {@code Bank.transfer}; for a lambda, the method that contains it. */
    String describe() {
        String type = owner.isAnonymousClass() ? owner.getName().replaceAll(".*\\.", "") : owner.getSimpleName();
        return name.equals("<init>") ? "new " + type : type + "." + name.replaceFirst("lambda\\$(.+)\\$\\d+", "$1");
    }
}
