package dev.seaworthy.cli.sim;

import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.event.RunEvent;
import java.io.PrintWriter;
import java.util.Locale;

/**
 * Prints a run as a table of four columns: the event's number, virtual time in milliseconds, place, what happened
 * there.
 */
final class Timeline implements RunSink {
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
        out.println(String.format(Locale.ROOT, "%7s%12s  %-5s  %s", number, time, place, shown.line(what)));
    }
}
