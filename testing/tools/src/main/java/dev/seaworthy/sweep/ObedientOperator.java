package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Accepts a loss only when a message advises it, and judges what a repair has kept. */
final class ObedientOperator implements Operator {
    private static final int REMEDIES_MAX = 8;

    final List<Operator.Result> results = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    boolean confirms = true;

    private final Set<Remedy.Accept> accepted = EnumSet.noneOf(Remedy.Accept.class);
    private int moved;

    interface Command {
        void run() throws IOException;
    }

    /** Repeats a command with the options and moves that it advises. Returns any other remedy that it ends with. */
    Optional<Remedy> run(SimFileSystem files, Command command) throws IOException {
        for (int left = REMEDIES_MAX; ; left--) {
            try {
                command.run();
                return Optional.empty();
            } catch (RefusalException e) {
                if (files.faults().struck().isPresent()) {
                    // The message names the error of the disk, which an operator corrects first.
                    throw e;
                }
                assertTrue(left > 0, () -> "the advice goes in circles: " + e.getMessage());
                if (e.remedy() instanceof Remedy.MoveAway away) {
                    Directories.rename(away.path(), away.path().resolveSibling("moved-" + ++moved));
                } else if (!acceptAdviceOf(e.getMessage())) {
                    return Optional.of(e.remedy());
                }
            }
        }
    }

    /** Returns whether the message advises an option that was not given yet. A host sends only that text. */
    boolean acceptAdviceOf(String message) {
        return accepted.addAll(Stream.of(Remedy.Accept.values())
                .filter(it -> (message + ".").contains(it.text() + "."))
                .toList());
    }

    /** @param written how many values of the series were acknowledged */
    void checkKept(String state, char series, int written, Damage damage) {
        if (accepts(Remedy.Accept.DAMAGED_DATABASE)) {
            assertTrue(damage.concernsDatabase(), "an intact database was called damaged");
            if (damage.leavesWholeLog(series)) {
                assertEquals(Values.upTo(series, written), state, "the log has every value");
            }
            return;
        }
        int kept = Values.count(state, series);
        assertTrue(
                kept >= damage.intactCount(series),
                () -> kept + " of " + damage.intactCount(series) + " intact values of " + series + " were kept; "
                        + warnings + results);
        assertTrue(
                kept == written || !damage.isNone() && (accepts(Remedy.Accept.DAMAGE) || !warnings.isEmpty()),
                () -> kept + " of " + written + " values of " + series + " were kept, without a warning");
    }

    @Override
    public boolean hasConfirmed() {
        return confirms;
    }

    @Override
    public boolean accepts(Remedy.Accept loss) {
        return accepted.contains(loss);
    }

    @Override
    public void onWarning(String warning) {
        warnings.add(warning);
    }

    @Override
    public void onResult(Operator.Result result) {
        results.add(result);
    }
}
