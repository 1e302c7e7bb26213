package dev.seaworthy.cli.common;

import java.io.PrintWriter;
import java.util.function.LongSupplier;

/**
 * How far something is: on a terminal a line that rewrites itself, elsewhere a plain line now and then.
 *
 * <p>Called by one thread at a time.
 */
public final class ProgressLine {
    private static final String ERASE_LINE = "\r\u001b[K";
    private static final long PLAIN_LINE_NANOS = 10_000_000_000L;
    private static final long REDRAW_NANOS = 100_000_000L;

    private final PrintWriter out;
    private final boolean terminal;
    private final LongSupplier nanoTime;
    private final long everyNanos;
    private final long start;
    private long lastShown;
    private boolean drawn;

    /**
     * One that begins now.
     *
     * @param terminal whether {@code out} is one
     * @param nanoTime monotonic real time in nanoseconds
     * @param plainLineNanos how far apart lines are where {@code out} is no terminal
     */
    public ProgressLine(PrintWriter out, boolean terminal, LongSupplier nanoTime, long plainLineNanos) {
        this.out = out;
        this.terminal = terminal;
        this.nanoTime = nanoTime;
        this.everyNanos = terminal ? REDRAW_NANOS : plainLineNanos;
        start = nanoTime.getAsLong();
        lastShown = start;
    }

    /** One that begins now on a command's standard error, with a plain line every ten seconds. */
    public ProgressLine(PrintWriter err, CommandContext context) {
        this(err, context.errorIsTerminal(), context.nanoTime(), PLAIN_LINE_NANOS);
    }

    /** Makes the first plain line due after this time, if that is sooner. */
    public void showFirstAfter(long nanos) {
        lastShown = start - Math.max(0, everyNanos - nanos);
    }

    public boolean isTerminal() {
        return terminal;
    }

    /** Nanoseconds since it began. */
    public long nanos() {
        return nanoTime.getAsLong() - start;
    }

    /** Whether the next update is due; a caller that gets true must show it. */
    public boolean isDue() {
        long now = nanoTime.getAsLong();
        if (now - lastShown < everyNanos) {
            return false;
        }
        lastShown = now;
        return true;
    }

    public void show(String text) {
        if (terminal) {
            out.print(ERASE_LINE + text);
            drawn = true;
        } else {
            out.println(text);
        }
        out.flush();
    }

    /** Leaves the terminal as if nothing had been there. */
    public void erase() {
        if (drawn) {
            drawn = false;
            out.print(ERASE_LINE);
            out.flush();
        }
    }
}
