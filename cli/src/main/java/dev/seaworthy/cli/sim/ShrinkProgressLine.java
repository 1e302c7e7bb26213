package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.sim.scenario.Departures;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.shrink.ShrinkProgress;
import dev.seaworthy.sim.shrink.ShrinkResult;
import java.io.PrintWriter;
import java.util.function.LongSupplier;

/** Shows the progress and the result of shrinking. Single-threaded. */
final class ShrinkProgressLine implements ShrinkProgress {
    private static final long PLAIN_LINE_NANOS = 5_000_000_000L;

    private final PrintWriter out;
    private final ProgressLine line;

    ShrinkProgressLine(PrintWriter out, LongSupplier nanoTime, boolean terminal) {
        this.out = out;
        line = new ProgressLine(out, terminal, nanoTime, PLAIN_LINE_NANOS);
    }

    @Override
    public void tried(long tries, Scenario smallest) {
        if (line.isDue()) {
            line.show(NumberFormats.count(tries) + " tries: " + size(smallest));
        }
    }

    /** Leaves the terminal as if no line had been there. */
    void erase() {
        line.erase();
    }

    /** Says what came of it. */
    void summary(Scenario before, ShrinkResult shrunk, String story) {
        out.println("shrunk to " + size(shrunk.scenario()) + "; it was " + size(before) + "; "
                + NumberFormats.count(shrunk.tries()) + " tries in " + NumberFormats.duration(line.nanos())
                + (shrunk.minimal() ? ", nothing more can be removed" : ", stopped early: more might be removable"));
        out.println();
        out.println(
                story + ShrinkResult.seedChange(before.seed(), shrunk.scenario().seed()));
        String departures = Departures.sentence(shrunk.scenario());
        if (!departures.isEmpty()) {
            out.println();
            out.println(departures);
        }
        out.flush();
    }

    private static String size(Scenario scenario) {
        return NumberFormats.count(scenario.faults().size(), "fault") + ", "
                + NumberFormats.count(scenario.actions().size(), "action") + ", "
                + NumberFormats.count(scenario.operationCount(), "operation") + ", "
                + NumberFormats.count(scenario.nodes(), "node");
    }
}
