package dev.seaworthy.cli;

import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * A stream that never blocks writers, even if its output is not read: a background thread forwards everything. The
 * bytes of one call stay together. If more than a certain number of bytes is queued, the oldest are dropped and
 * replaced by a line that states how many lines were lost. Thread-safe.
 */
final class BackgroundOutput extends OutputStream {
    /** Some minutes of a node's log, even if it has much to say. */
    static final int BYTES_MAX = 1 << 20;

    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final OutputStream target;
    private final int bytesMax;
    private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();
    private int bytes;
    private long linesLost;
    private boolean writing;

    BackgroundOutput(OutputStream target, int bytesMax) {
        this.target = target;
        this.bytesMax = bytesMax;
        DaemonThreads.daemon("seaworthy-output", this::runWriter).start();
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) {
        byte[] piece = Arrays.copyOfRange(from, offset, offset + length);
        synchronized (this) {
            waiting.add(piece);
            bytes += length;
            while (bytes > bytesMax) {
                drop(waiting.remove());
            }
            notifyAll();
        }
    }

    private void drop(byte[] piece) {
        bytes -= piece.length;
        for (byte one : piece) {
            if (one == '\n') {
                linesLost++;
            }
        }
    }

    /** Waits up to a second until everything has been passed on. Can be called again after further writes. */
    @Override
    public synchronized void close() {
        long deadline = System.nanoTime() + CLOSE_NANOS;
        long left = CLOSE_NANOS;
        try {
            while ((writing || !waiting.isEmpty()) && left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
                left = deadline - System.nanoTime();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runWriter() {
        while (true) {
            try {
                target.write(next());
                target.flush();
            } catch (IOException | RuntimeException | Error e) {
                // The reader has gone, or there is no memory. There is no better place to say so.
            }
        }
    }

    private synchronized byte[] next() {
        writing = false;
        notifyAll();
        while (waiting.isEmpty()) {
            try {
                wait();
            } catch (InterruptedException e) {
                // No interrupt is expected; there may be more to write.
            }
        }
        writing = true;
        if (linesLost > 0) {
            String notice = "(" + linesLost + " lines are missing here, because they were not read in time)\n";
            linesLost = 0;
            return notice.getBytes(StandardCharsets.UTF_8);
        }
        byte[] next = waiting.remove();
        bytes -= next.length;
        return next;
    }
}
