package dev.seaworthy.typed.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refuses a Kotlin default value that older data would not get. Applying it is no remedy: empty values are omitted, so
 * every stored {@code false} would become the default, too. Stateless.
 *
 * <p>The compiler puts default values into a synthetic overload, which also takes one bit mask per 32 parameters, and a
 * marker. This class reads its code. Calling it would need arguments that the constructor accepts, and would miss a
 * default that depends on them.
 */
public final class KotlinDefaults {
    private static final Set<Object> EMPTY_CONSTANTS = Set.of(0, 0L, 0.0, "");

    /** The fields and methods that give an empty value, by the simple name of their class. */
    private static final String EMPTY_MEMBERS = "(BigInteger|BigDecimal|Duration)\\.ZERO|Optional\\.empty"
            + "|(List|Set|Map)\\.of|(Collections|CollectionsKt|SetsKt|MapsKt)\\.empty(List|Set|Map)"
            + "|(ArrayList|(Linked)?Hash(Set|Map))\\.<init>";

    private static final String BOXING = "(Boolean|Integer|Long|Double)\\.valueOf";

    private KotlinDefaults() {}

    /**
     * Checks a parameter that older data lacks. Accepts all Java code.
     *
     * @param where names the parameter, for errors
     * @throws IllegalArgumentException if it has a default value that is not evidently empty
     */
    public static void requireEmpty(Executable declared, int position, String where) {
        if (overloadsOf(declared, declared.getDeclaringClass())
                .anyMatch(it -> !isEmpty(defaultIn(it, declared.getParameterCount(), position)))) {
            throw new IllegalArgumentException(where + " has @Since and a default value, but older data and calls"
                    + " give it zero, false or empty instead: remove the default, or write it as 0, false, \"\","
                    + " emptyList() or Optional.empty(). For another value, make it Optional and use orElse");
        }
    }

    /** An overriding function has the defaults of the one that it overrides. */
    private static Stream<Executable> overloadsOf(Executable declared, Class<?> owner) {
        List<Class<?>> start = new ArrayList<>(List.of(declared.getParameterTypes()));
        start.addAll(Collections.nCopies(Math.ceilDiv(start.size(), Integer.SIZE), int.class));
        Stream<Executable> candidates = Stream.of(owner.getDeclaredConstructors());
        Stream<Executable> inherited = Stream.empty();
        if (declared instanceof Method) {
            start.addFirst(owner);
            candidates = Stream.concat(Stream.of(owner), Stream.of(owner.getDeclaredClasses()))
                    .<Executable>flatMap(it -> Stream.of(it.getDeclaredMethods()))
                    .filter(it -> it.getName().equals(declared.getName() + "$default"));
            inherited = Stream.of(owner.getInterfaces()).flatMap(it -> overloadsOf(declared, it));
        }
        return Stream.concat(
                inherited,
                candidates.filter(it -> it.isSynthetic()
                        && it.getParameterCount() == start.size() + 1
                        && List.of(it.getParameterTypes())
                                .subList(0, start.size())
                                .equals(start)));
    }

    /** The code that runs if a parameter's bit is set, without the use of temporary variables. */
    private static List<Instruction> defaultIn(Executable overload, int parameters, int position) {
        // The first slot has the instance.
        int masks = 1
                + Stream.of(overload.getParameterTypes())
                        .skip(overload instanceof Method ? 1 : 0)
                        .limit(parameters)
                        .mapToInt(it -> TypeKind.from(it).slotSize())
                        .sum();
        List<CodeElement> code = codeOf(overload);
        for (int i = 0; i + 3 < code.size(); i++) {
            if (code.get(i) instanceof LoadInstruction mask
                    && mask.slot() == masks + position / Integer.SIZE
                    && code.get(i + 1) instanceof ConstantInstruction bit
                    && bit.constantValue().equals(1 << (position % Integer.SIZE))
                    && code.get(i + 3) instanceof BranchInstruction skip) {
                return code.stream()
                        .skip(i + 4L)
                        .takeWhile(it ->
                                !(it instanceof LabelTarget end && end.label().equals(skip.target())))
                        .filter(it -> it instanceof Instruction
                                && !(it instanceof StoreInstruction)
                                && !(it instanceof LoadInstruction load && load.slot() > masks))
                        .map(Instruction.class::cast)
                        .toList();
            }
        }
        return List.of();
    }

    private static List<CodeElement> codeOf(Executable overload) {
        Class<?> owner = overload.getDeclaringClass();
        String name = overload instanceof Constructor ? ConstantDescs.INIT_NAME : overload.getName();
        List<ClassDesc> parameters = Stream.of(overload.getParameterTypes())
                .map(it -> ClassDesc.ofDescriptor(it.descriptorString()))
                .toList();
        try (InputStream in = owner.getResourceAsStream("/" + owner.getName().replace('.', '/') + ".class")) {
            if (in == null) {
                throw new IllegalArgumentException(owner.getName() + " has @Since and default values, which cannot be"
                        + " checked without its class file: make that a resource, or remove the defaults");
            }
            return ClassFile.of(ClassFile.LineNumbersOption.DROP_LINE_NUMBERS)
                    .parse(in.readAllBytes())
                    .methods()
                    .stream()
                    .filter(it -> it.methodName().equalsString(name)
                            && it.methodTypeSymbol().parameterList().equals(parameters))
                    .flatMap(it -> it.code().orElseThrow().elementStream())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether each instruction gives an empty value, or only passes one on. */
    private static boolean isEmpty(List<Instruction> code) {
        for (int i = 0; i < code.size(); i++) {
            boolean isMessage = i + 1 < code.size() && isNullCheck(code.get(i + 1));
            boolean isHarmless = switch (code.get(i)) {
                case ConstantInstruction it -> isMessage || EMPTY_CONSTANTS.contains(it.constantValue());
                case FieldInstruction it -> isMember(it.field(), EMPTY_MEMBERS);
                case InvokeInstruction it ->
                    isNullCheck(it)
                            || isMember(it.method(), BOXING)
                            || it.typeSymbol().parameterCount() == 0 && isMember(it.method(), EMPTY_MEMBERS);
                case NewPrimitiveArrayInstruction _ -> true;
                case Instruction it ->
                    Set.of(Opcode.NEW, Opcode.DUP, Opcode.CHECKCAST, Opcode.NOP).contains(it.opcode());
            };
            if (!isHarmless) {
                return false;
            }
        }
        return true;
    }

    private static boolean isNullCheck(Instruction instruction) {
        return instruction instanceof InvokeInstruction it
                && it.name().stringValue().startsWith("checkNotNull");
    }

    private static boolean isMember(MemberRefEntry member, String pattern) {
        return (member.owner().asInternalName() + "." + member.name()).matches("(java|kotlin)/.*/(" + pattern + ")");
    }
}
