package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.event.RunEvent;
import java.io.PrintWriter;

/**
 * Prints a run as a table of four columns: the event's number, virtual time in milliseconds, place, what happened
 * there.
 */
final class Timeline implements RunSink {
    private static final int NUMBER_WIDTH = 7;
    private static final int TIME_WIDTH = 12;
    private static final int PLACE_WIDTH = 5;

    private final PrintWriter out;
    private final TerminalEscaper shown;
    private long lines;

    Timeline(PrintWriter out, TerminalEscaper shown) {
        this.out = out;
        this.shown = shown;
        row("event", "ms", "place", "what");
    }

    @Override
    public void event(long atNanos, RunEvent event) {
        String what = event.line();
        if (what != null) {
            row(Long.toString(++lines), NumberFormats.millis(atNanos), event.place(), what);
        }
    }

    private void row(String number, String time, String place, String what) {
        out.print(" ".repeat(Math.max(0, NUMBER_WIDTH - number.length())));
        out.print(number);
        out.print(" ".repeat(Math.max(0, TIME_WIDTH - time.length())));
        out.print(time);
        out.print("  ");
        out.print(place);
        out.print(" ".repeat(Math.max(0, PLACE_WIDTH - place.length())));
        out.print("  ");
        out.println(shown.line(what));
    }
}
