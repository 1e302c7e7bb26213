package dev.seaworthy.service.watch;

import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.service.ops.Meters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the memory for events that watchers have not read, and the streams that were ended for it. Thread-safe. */
public final class WatchBufferMeters {
    private static final Logger LOG = LoggerFactory.getLogger(WatchBufferMeters.class);

    private final long bytesMax;
    private final Runnable countAborted;
    private final Complaints complaints = new Complaints(System::nanoTime, LOG::warn);
    private volatile long bytes;

    /** Adds its metrics to those of a member. */
    public WatchBufferMeters(long bytesMax, Meters meters) {
        this.bytesMax = bytesMax;
        meters.gauge("seaworthy_watch_buffer_bytes", "Events that watchers have not read yet.", () -> bytes);
        meters.gauge("seaworthy_watch_buffer_max_bytes", "The limit on unread events.", () -> bytesMax);
        countAborted = meters.events(
                "seaworthy_aborted_watch_streams_total", "Streams of watches whose unread events blocked others.");
    }

    long bytesMax() {
        return bytesMax;
    }

    void record(long bufferedBytes) {
        bytes = bufferedBytes;
    }

    void onAborted() {
        countAborted.run();
        complaints.say(
                "stalled",
                "ended a watch stream whose client does not read, because others wait for its memory:"
                        + " find that client, or raise max-watch-buffer-bytes");
    }
}
