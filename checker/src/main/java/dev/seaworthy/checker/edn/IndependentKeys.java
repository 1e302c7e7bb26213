package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.MicroOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts histories that use Jepsen's independent keys: tests of many objects, in which every value is a pair
 * {@code [key value]}. Stateless.
 *
 * <p>Operations without an argument distinguish such keys from values that happen to be pairs: a read of a single
 * object is invoked with nil, a read of one of many with {@code [key nil]}.
 */
@ApiStatus.Internal
public final class IndependentKeys {
    private static final List<String> WITHOUT_ARGUMENT =
            List.of("read", "get", "delete", "dequeue", "drain", "generate", "acquire", "release");

    /** Functions whose answer is the value asked for. */
    private static final List<String> READING = List.of("read", "get", "dequeue", "drain", "generate");

    private static final List<String> OF_SETS = List.of("add", "remove", "contains");

    /** The argument of a read of a versioned register. */
    private static final List<Object> VERSIONED_READ = Arrays.asList(null, null);

    private IndependentKeys() {}

    /**
     * The same history with keys separated from values; empty if the history does not have this form.
     *
     * @throws IllegalArgumentException if only some operations have a key, or it cannot be determined whether the pairs
     *     of a compare-and-set begin with a key
     */
    public static Optional<History> of(History history) {
        Operation stranger = null;
        boolean isMarked = false;
        boolean replaces = false;
        for (Operation operation : history.operations()) {
            if (isKeyed(operation)) {
                isMarked |= WITHOUT_ARGUMENT.contains(operation.function())
                        || isAnsweredForItsKey(operation)
                        || isTransaction(part(operation.input(), 1));
                replaces |= operation.function().equals("cas") && operation.isOk();
            } else if (stranger == null) {
                stranger = operation;
            }
            if (stranger != null && isMarked) {
                throw new IllegalArgumentException("some values are pairs [key value], but those of operation "
                        + stranger.index() + ", a :" + stranger.function() + ", are not: "
                        + EdnText.of(stranger.input())
                        + ", answered with " + EdnText.of(stranger.output()));
            }
        }
        if (stranger == null && replaces && !isMarked) {
            throw new IllegalArgumentException(
                    "without a read, a cas of [1 [2 3]] can be one from 2 to 3 on key 1, or one "
                            + "from 1 to [2 3]; write keys as :key");
        }
        return isMarked ? Optional.of(lifted(history)) : Optional.empty();
    }

    private static boolean isKeyed(Operation operation) {
        if (operation.key() != null || !isPair(operation.input())) {
            return false;
        }
        Object argument = part(operation.input(), 1);
        boolean isArgument = WITHOUT_ARGUMENT.contains(operation.function())
                ? argument == null || VERSIONED_READ.equals(argument) || isTransaction(argument)
                : !operation.function().equals("cas") || isPair(argument);
        return isArgument && (!operation.isOk() || answersItsKey(operation));
    }

    private static boolean isTransaction(Object value) {
        return value instanceof List<?> parts
                && !parts.isEmpty()
                && parts.stream().allMatch(part -> MicroOperation.of(part) != null);
    }

    /** A set that is asked about the pair {@code [1 5]} answers true or false, not {@code [1 true]}. */
    private static boolean isAnsweredForItsKey(Operation operation) {
        return OF_SETS.contains(operation.function())
                && isPair(operation.output())
                && part(operation.output(), 1) instanceof Boolean
                && !operation.output().equals(operation.input());
    }

    private static boolean answersItsKey(Operation operation) {
        Object answer = operation.output();
        if (isPair(answer)) {
            return Objects.equals(part(answer, 0), part(operation.input(), 0));
        }
        return (answer == null || answer instanceof Boolean) && !READING.contains(operation.function());
    }

    private static History lifted(History history) {
        List<Operation> lifted = new ArrayList<>(history.size());
        for (Operation operation : history.operations()) {
            lifted.add(new Operation(
                    operation.index(),
                    operation.process(),
                    operation.function(),
                    Keyword.absentIfNull(part(operation.input(), 0)),
                    part(operation.input(), 1),
                    isPair(operation.output()) ? part(operation.output(), 1) : operation.output(),
                    operation.invocation(),
                    operation.completion(),
                    operation.outcome()));
        }
        return History.of(lifted);
    }

    private static boolean isPair(Object value) {
        return value instanceof List<?> list && list.size() == 2;
    }

    private static Object part(Object pair, int index) {
        return ((List<?>) pair).get(index);
    }
}
