package dev.seaworthy.checker;

import dev.seaworthy.checker.Refutation.Rule;
import dev.seaworthy.checker.search.DeepestPoint;
import dev.seaworthy.checker.search.RefutingSearch;
import dev.seaworthy.checker.zones.ZoneResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Translates results, which refer to operations and states by number, into operations of the history and sentences.
 *
 * @param shift how many numbers precede the number of the partition's first operation
 * @param stateNames the state with a number in words
 */
record FindingTranslator<S>(HistoryPart partition, Model<S> model, int shift, IntFunction<String> stateNames) {
    static <S> FindingTranslator<S> ofModel(HistoryPart partition, Model<S> model, ModelSteps<S> steps) {
        return new FindingTranslator<>(partition, model, 0, state -> model.describeState(steps.state(state)));
    }

    /** Findings about a register, whose states are the values of its columns. */
    @SuppressWarnings("unchecked")
    static <S> FindingTranslator<S> ofColumns(HistoryPart partition, Model<S> model, RegisterColumns columns) {
        return new FindingTranslator<>(
                partition,
                model,
                1,
                state -> model.describeState((S) columns.values().get(state)));
    }

    /** The indexes in the history of the operations with these numbers. */
    int[] indexes(int[] numbers) {
        return Arrays.stream(numbers)
                .filter(number -> number >= shift)
                .map(number -> operation(number).index())
                .toArray();
    }

    private Operation operation(int number) {
        return partition.operation(number - shift);
    }

    /** The operations with these numbers, each once. */
    private List<Operation> operations(int... numbers) {
        List<Operation> operations = new ArrayList<>();
        for (int number : numbers) {
            if (number >= shift && !operations.contains(operation(number))) {
                operations.add(operation(number));
            }
        }
        return operations;
    }

    Conflict ofZones(ZoneResult finding) {
        Rule rule = Rule.valueOf(finding.broken().name());
        Refutation refutation = new Refutation(rule, operations(finding.one()), operations(finding.other()));
        return conflict(refutation, new ResultMessages(model).of(refutation));
    }

    /** Why a search found no order. */
    Conflict ofSearch(RefutingSearch search) {
        int[] window = search.contradiction();
        if (window.length > 0) {
            Refutation refutation = new Refutation(Rule.WINDOW, operations(window), List.of());
            return conflict(refutation, new ResultMessages(model).of(refutation));
        }
        DeepestPoint deepest = search.deepest();
        List<Operation> others = operations(deepest.authors());
        List<Operation> left = operations(deepest.left());
        left.removeAll(others);
        String sentence = new ResultMessages(model)
                .deadEnd(operation(deepest.stuck()), statesOf(deepest), deepest.hasMoreStates(), left);
        others.addAll(left);
        return conflict(new Refutation(Rule.DEAD_END, operations(deepest.stuck()), others), sentence);
    }

    private List<String> statesOf(DeepestPoint deepest) {
        ArrayList<String> texts = new ArrayList<>();
        int[] states = deepest.states();
        for (int i = 0; i < states.length; i++) {
            int author = deepest.authors()[i];
            String after = author < shift ? "" : " after " + ResultMessages.timed(model, operation(author));
            texts.add(stateNames.apply(states[i]) + after);
        }
        return texts;
    }

    private Conflict conflict(Refutation refutation, String sentence) {
        ArrayList<Operation> all = new ArrayList<>(refutation.one());
        for (Operation operation : refutation.other()) {
            if (!all.contains(operation)) {
                all.add(operation);
            }
        }
        int completed = 0;
        while (completed < all.size() - 1 && !all.get(completed).isOk()) {
            completed++;
        }
        all.add(0, all.remove(completed));
        return new Conflict(partition.key(), all, sentence, refutation);
    }
}
