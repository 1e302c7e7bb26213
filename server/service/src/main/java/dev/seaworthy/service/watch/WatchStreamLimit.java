package dev.seaworthy.service.watch;

import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.service.ops.Meters;
import io.grpc.Status;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Bounds the number of a member's open watch streams, and reports refusals. Thread-safe. */
public final class WatchStreamLimit {
    private static final Logger LOG = LoggerFactory.getLogger(WatchStreamLimit.class);

    private final Semaphore free;
    private final Status refusal;
    private final Runnable countRefusal;
    private final Complaints complaints = new Complaints(System::nanoTime, LOG::warn);

    /** Adds its metrics to those of a member. */
    public WatchStreamLimit(int streamsMax, Meters meters) {
        free = new Semaphore(streamsMax);
        // With any other code, etcd's clients give a watch up instead of trying another member.
        refusal = Status.UNAVAILABLE.withDescription("seaworthy: this member has reached its limit of " + streamsMax
                + " watch streams: raise max-watch-streams, or the heap");
        meters.gauge("seaworthy_watch_streams_max", "The limit on streams of watches.", () -> streamsMax);
        countRefusal =
                meters.events("seaworthy_refused_watch_streams_total", "Streams of watches that exceeded the limit.");
    }

    /**
     * Counts a new stream, until {@link #release} is called for it.
     *
     * @return why it is refused; OK if it is not
     */
    Status acquire() {
        if (free.tryAcquire()) {
            return Status.OK;
        }
        countRefusal.run();
        complaints.say("limit", "refused a watch: " + refusal.getDescription());
        return refusal;
    }

    void release() {
        free.release();
    }
}
