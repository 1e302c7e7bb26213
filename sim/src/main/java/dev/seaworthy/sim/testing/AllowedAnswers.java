package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the answers that a model would have accepted in place of a wrong one. A model only judges answers, so this asks
 * it about likely ones: truth values, small numbers, numbers near the wrong one, and what clients have used as keys,
 * arguments and answers, also as one component of a record. Stateless.
 */
@OutsideTheWorld
final class AllowedAnswers {
    private static final int SHOWN_MAX = 3;
    private static final long NUMBERS_MAX = 1_000;

    private AllowedAnswers() {}

    /**
     * The accepted answers as the end of a sentence about the state.
     *
     * @param wrong the operation with the answer that was refused
     * @param used keys and arguments of the run
     */
    static String describe(Operation wrong, Iterable<?> used, Predicate<Operation> isAccepted) {
        Set<Object> candidates = near(wrong.output(), used);
        List<Object> accepted = new ArrayList<>();
        for (Object candidate : candidates) {
            if (isAccepted(wrong, candidate, isAccepted) && accepted.size() <= SHOWN_MAX) {
                accepted.add(candidate);
            }
        }
        if (accepted.isEmpty()) {
            // Many models take null for an unknown outcome, and accept it in any state.
            return (isAccepted(wrong, null, isAccepted) ? ", which allows null, and maybe other answers" : "")
                    + "; to see the expected answer, implement AnswerModel";
        }
        if (accepted.size() > SHOWN_MAX) {
            return "";
        }
        String all = accepted.toString();
        return ", which allows " + all.substring(1, all.length() - 1);
    }

    private static Set<Object> near(Object wrong, Iterable<?> used) {
        Set<Object> candidates = new LinkedHashSet<>(List.of(true, false));
        long near = wrong instanceof Number number ? number.longValue() : 0;
        LongStream.rangeClosed(0, NUMBERS_MAX)
                .flatMap(i -> LongStream.of(i, near - i, near + i))
                .forEach(it -> candidates.add(wrong instanceof Integer ? (Object) (int) it : (Object) it));
        used.forEach(candidates::add);
        if (wrong instanceof Enum<?> constant) {
            candidates.addAll(List.of(constant.getDeclaringClass().getEnumConstants()));
        } else if (wrong instanceof Record value) {
            addVariants(value, used, candidates);
        }
        candidates.remove(null);
        return candidates;
    }

    /** Adds the records that differ in one component. */
    private static void addVariants(Record wrong, Iterable<?> used, Set<Object> candidates) {
        RecordComponent[] components = wrong.getClass().getRecordComponents();
        Object[] values = Stream.of(components)
                .map(RecordComponent::getAccessor)
                .map(it -> orNull(() -> it.trySetAccessible() ? it.invoke(wrong) : null))
                .toArray();
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        for (int i = 0; i < values.length; i++) {
            Object[] changed = values.clone();
            Set<Object> others = near(values[i], used);
            Class<?> boxed = MethodType.methodType(types[i]).wrap().returnType();
            others.removeIf(it -> !boxed.isInstance(it));
            for (Object other : others) {
                changed[i] = other;
                candidates.add(orNull(() -> {
                    Constructor<?> constructor = wrong.getClass().getDeclaredConstructor(types);
                    return constructor.trySetAccessible() ? constructor.newInstance(changed) : null;
                }));
            }
        }
    }

    private static Object orNull(Callable<Object> reflection) {
        try {
            return reflection.call();
        } catch (Exception notSuchAValue) {
            return null;
        }
    }

    private static boolean isAccepted(Operation wrong, Object answer, Predicate<Operation> isAccepted) {
        try {
            return isAccepted.test(wrong.withEnd(answer, wrong.completion(), wrong.outcome()));
        } catch (RuntimeException notEvenAnAnswer) {
            return false;
        }
    }
}
