package dev.seaworthy.cli.common;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;

/** Shows on standard error how many bytes a long command has processed. Called by one thread at a time. */
public final class ByteProgress implements AutoCloseable {
    private static final long PLAIN_LINE_NANOS = 10_000_000_000L;

    private final ProgressLine line;
    private long bytes;

    /** One that begins now. */
    public ByteProgress(PrintWriter err, CommandContext context) {
        line = new ProgressLine(err, context.errorIsTerminal(), context.nanoTime(), PLAIN_LINE_NANOS);
    }

    /** Counts bytes for a step such as "saving group 7". */
    public void add(String step, long count) {
        bytes += count;
        if (line.isDue()) {
            line.show(step + "; " + NumberFormats.count(bytes >> 20) + " MiB so far");
        }
    }

    /** Returns a stream that counts what is read in blocks. */
    public InputStream reading(String step, InputStream source) {
        return new FilterInputStream(source) {
            @Override
            public int read(byte[] into, int from, int count) throws IOException {
                int read = source.read(into, from, count);
                add(step, Math.max(0, read));
                return read;
            }
        };
    }

    /** Returns a stream that counts what is written in blocks. */
    public OutputStream writing(String step, OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] content, int from, int count) throws IOException {
                target.write(content, from, count);
                add(step, count);
            }
        };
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
