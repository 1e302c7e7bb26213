package dev.seaworthy.cli.check;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.HistoryFormatException;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.edn.EdnHistoryReader;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.cli.common.BadInputException;
import java.util.Optional;

/**
 * The model that a user has asked for.
 *
 * @param name of a built-in model; empty to infer it from the operations
 * @param own the user's model, which takes precedence
 * @param initial the initial value, as EDN
 */
record ModelChoice(Optional<String> name, Optional<Model<?>> own, Optional<String> initial, boolean forbidsOverdrafts) {
    static ModelChoice named(String name) {
        return new ModelChoice(Optional.of(name), Optional.empty(), Optional.empty(), false);
    }

    /** @throws IllegalArgumentException if it is not given, and the operations do not determine it */
    String nameFor(History history) {
        return name.orElseGet(() -> ModelDetector.of(history, initial.isPresent()));
    }

    /**
     * The variant of a built-in model for a history whose operations it accepts.
     *
     * @throws IllegalArgumentException if the model cannot read the history
     * @throws BadInputException if the initial value does not fit
     */
    Model<?> variant(String model, History history) {
        Model<?> initialized = withInitialValue(model, history);
        if (forbidsOverdrafts && !model.equals("bank")) {
            throw new IllegalArgumentException("--no-overdraft is for a bank, not for a " + model);
        }
        return forbidsOverdrafts ? Models.withoutOverdrafts(initialized) : initialized;
    }

    private Model<?> withInitialValue(String model, History history) {
        Model<?> inferred = Models.named(model, history).orElseThrow();
        try {
            return initial.isEmpty()
                    ? inferred
                    : Models.withInitialValue(model, history, EdnHistoryReader.parseValue("--initial", initial.get()));
        } catch (HistoryFormatException malformed) {
            throw new BadInputException(
                    malformed.getMessage() + "; give it in EDN, as in 5, '\"text\"' or '{0 100}'", malformed);
        } catch (IllegalArgumentException unfit) {
            throw new BadInputException("--initial: " + unfit.getMessage(), unfit);
        }
    }
}
