package dev.seaworthy.cli.check;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.HistoryFormatException;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.edn.EdnHistoryReader;
import dev.seaworthy.checker.edn.IndependentKeys;
import dev.seaworthy.checker.edn.Timeline;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.checker.model.QueueDrains;
import dev.seaworthy.cli.common.BadInputException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A history to be judged.
 *
 * @param file where it came from
 * @param history its operations, all in the language of the model
 * @param model what judges them
 * @param isGuessed whether the model was chosen by the operations
 * @param timeline the file's recorded times and faults
 */
record CheckInput(Path file, History history, Model<?> model, boolean isGuessed, Timeline timeline) {
    /**
     * Reads a file.
     *
     * @param deadline until when
     * @throws BadInputException if it cannot be read, is not a history, or not of this model
     * @throws Deadline.ExceededException if the time was over before all was read
     */
    public static CheckInput read(Path file, ModelChoice choice, Deadline deadline) throws Deadline.ExceededException {
        try {
            Timeline timeline = new Timeline();
            History read = read(file, deadline, timeline);
            History keyed = ModelDetector.isVersioned(read)
                    ? read
                    : inFile(file, () -> IndependentKeys.of(read).orElse(read));
            if (choice.own().isPresent()) {
                requireLanguageOf(choice.own().get(), file, keyed, "");
                return new CheckInput(file, keyed, choice.own().get(), false, timeline);
            }
            String name = inFile(file, () -> choice.nameFor(keyed));
            History history = name.endsWith("-queue") ? inFile(file, () -> QueueDrains.split(keyed)) : keyed;
            String advice = choice.name().isPresent() ? "" : "; --model selects another model, or a class of your own";
            requireLanguageOf(Models.named(name).orElseThrow(), file, history, advice);
            return new CheckInput(
                    file,
                    history,
                    inFile(file, () -> choice.variant(name, history)),
                    choice.name().isEmpty(),
                    timeline);
        } catch (HistoryFormatException malformed) {
            throw new BadInputException(malformed.getMessage(), malformed);
        } catch (Deadline.ExceededException over) {
            throw over;
        } catch (NoSuchFileException missing) {
            throw new BadInputException("there is no file " + file, missing);
        } catch (IOException failure) {
            String why = Files.isDirectory(file) ? "it is a folder" : failure.getMessage();
            throw new BadInputException("cannot read " + file + ": " + why, failure);
        }
    }

    private static History read(Path file, Deadline deadline, Timeline timeline) throws IOException {
        try (InputStream in = deadline.limitStream(Files.newInputStream(file))) {
            return EdnHistoryReader.read(file.toString(), in, timeline);
        } catch (HistoryFormatException malformed) {
            throw new BadInputException(malformed.getMessage() + ForeignFormats.adviceOn(file), malformed);
        }
    }

    /** Adds the file's name to the message of a step that rejects the history. */
    private static <T> T inFile(Path file, Supplier<T> step) {
        try {
            return step.get();
        } catch (IllegalArgumentException unfit) {
            throw new BadInputException(file + ": " + unfit.getMessage(), unfit);
        }
    }

    private static void requireLanguageOf(Model<?> model, Path file, History history, String advice)
            throws IOException {
        for (Operation operation : history.operations()) {
            Optional<String> objection = model.objectionTo(operation);
            if (objection.isPresent()) {
                boolean isInput = !operation.isOk()
                        || model.objectionTo(operation.withEnd(null, Operation.NEVER, Outcome.INFO))
                                .isPresent();
                if (Files.isRegularFile(file)) {
                    // Read again, to find the line and column of the operation.
                    EdnHistoryReader.read(file, new Rejection(operation, isInput, objection.get() + advice));
                }
                throw new BadInputException(
                        file + ": operation " + operation.index() + ": " + objection.get() + advice);
            }
        }
    }

    /** Rejects the invocation or the answer of one operation by its time, which no conversion changes. */
    private record Rejection(Operation rejected, boolean isInput, String reason) implements Model<Boolean> {
        @Override
        public Optional<String> objectionTo(Operation operation) {
            boolean isRejected = operation.invocation() == rejected.invocation() && (isInput || operation.isOk());
            return isRejected ? Optional.of(reason) : Optional.empty();
        }

        @Override
        public String name() {
            return "rejection";
        }

        @Override
        public Boolean initial() {
            return true;
        }

        @Override
        public Boolean step(Boolean state, Operation operation) {
            return state;
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return true;
        }
    }
}
