package dev.seaworthy.cli.check;

import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.cli.common.NumberFormats;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a verdict is based on.
 *
 * @param outcomes how many operations have each
 * @param gap why a pass would cover next to nothing
 */
record CheckGrounds(CheckInput input, Map<Outcome, Long> outcomes, Optional<String> gap) {
    private static final int SUCCESS_PERCENT_MIN = 5;

    static CheckGrounds of(CheckInput input) {
        Map<Outcome, Long> outcomes = new EnumMap<>(Outcome.class);
        Stream.of(Outcome.values()).forEach(it -> outcomes.put(it, 0L));
        Map<String, Boolean> hasSucceeded = new TreeMap<>();
        for (Operation operation : input.history().operations()) {
            outcomes.merge(operation.outcome(), 1L, Long::sum);
            hasSucceeded.merge(operation.function(), operation.isOk(), Boolean::logicalOr);
        }
        hasSucceeded.values().removeIf(it -> it);
        String gap = null;
        if (outcomes.get(Outcome.OK) == 0) {
            gap = "no operation has succeeded";
        } else if (!hasSucceeded.isEmpty()) {
            gap = "no :" + String.join(" and no :", hasSucceeded.keySet()) + " has succeeded";
        } else if (100 * outcomes.get(Outcome.OK)
                < (long) SUCCESS_PERCENT_MIN * input.history().size()) {
            gap = "fewer than " + SUCCESS_PERCENT_MIN + " % of the operations have succeeded";
        }
        return new CheckGrounds(input, outcomes, Optional.ofNullable(gap));
    }

    /** The outcomes, how the model and the level were chosen, and what the model assumes. */
    String describe() {
        String text = "Outcomes: " + NumberFormats.count(outcomes.get(Outcome.OK)) + " ok, "
                + NumberFormats.count(outcomes.get(Outcome.FAIL)) + " failed, "
                + NumberFormats.count(outcomes.get(Outcome.INFO)) + " unknown.";
        if (input.isGuessed()) {
            text += " The model was guessed; --model "
                    + (input.model().name().equals("fifo-queue") ? "unordered-queue" : "NAME") + " selects another.";
        }
        return text
                + (input.timeline().lacksInvocations() ? " Without invocations, real time is not checked." : "")
                + Models.assumptionsOf(input.model()).map(it -> " " + it).orElse("");
    }

    boolean hasSuccess() {
        return outcomes.get(Outcome.OK) > 0;
    }

    /** What a reader of a pass should know. */
    List<String> warnings() {
        return Stream.concat(
                        gap
                                .map(it -> it + ", so this pass covers little. --require-coverage makes it UNKNOWN.")
                                .stream(),
                        Models.firstOverdraft(input.model(), input.history()).stream()
                                .map(it -> it.sentence() + " --no-overdraft makes that a violation."))
                .toList();
    }
}
