package dev.seaworthy.cli.common;

import dev.seaworthy.server.repair.BackupProgress;
import java.io.PrintWriter;

/** Shows on standard error how many bytes a long command has processed. Called by one thread at a time. */
public final class ByteProgress implements BackupProgress, AutoCloseable {
    private final ProgressLine line;
    private long bytes;

    /** One that begins now. */
    public ByteProgress(PrintWriter err, CommandContext context) {
        line = new ProgressLine(err, context);
    }

    @Override
    public void add(String step, long count) {
        bytes += count;
        if (line.isDue()) {
            line.show(step + "; " + NumberFormats.count(bytes >> 20) + " MiB so far");
        }
    }

    /** Erases the line, before other output. It may be shown again. */
    public void erase() {
        line.erase();
    }

    @Override
    public void close() {
        erase();
    }
}
