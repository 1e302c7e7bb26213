package dev.seaworthy.sim.world;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.sim.application.StateDescription;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The states that replicas had at each index, so that a violation can report what differs between two of them. The
 * oracles compare digests, which is all that a run needs; states are kept only if its timeline is read. Not thread
 * safe.
 */
public final class SeenStates {
    /** How many bytes of states are kept; beyond that, those of the lowest indexes are dropped. */
    private static final long BYTES_MAX = 32 << 20;

    private final TreeMap<Long, StateDescription> states = new TreeMap<>();
    private final TreeMap<Long, StateDescription> snapshots = new TreeMap<>();
    private final boolean isRead;
    private long bytes;
    private String difference = "";

    /** @param isRead whether the run's timeline is read; if false, nothing is kept */
    public SeenStates(boolean isRead) {
        this.isRead = isRead;
    }

    /**
     * In what the last state or snapshot differs from the first one of its index; empty if in nothing that is known.
     */
    public String difference() {
        return difference;
    }

    /** A replica shows this state as that of {@code index}. */
    public void state(long index, Supplier<StateDescription> state) {
        if (isRead) {
            compare(states, index, state.get());
        }
    }

    /** A replica has taken a snapshot with this content. */
    public void snapshot(long index, ByteArrayOutputStream content) {
        if (isRead) {
            compare(snapshots, index, new StateDescription("", content.toByteArray()));
        }
    }

    /** The same view, whose content also goes to {@code copy} if states are kept. */
    public SnapshotView copied(SnapshotView view, ByteArrayOutputStream copy) {
        return !isRead
                ? view
                : out -> {
                    copy.reset();
                    view.writeTo(copy);
                    copy.writeTo(out);
                };
    }

    private void compare(TreeMap<Long, StateDescription> seen, long index, StateDescription now) {
        StateDescription first = seen.putIfAbsent(index, now);
        difference = first == null ? "" : now.insteadOf(first);
        if (first == null) {
            bytes += now.size();
            while (bytes > BYTES_MAX && seen.size() > 1) {
                Map.Entry<Long, StateDescription> lowest = seen.pollFirstEntry();
                bytes -= lowest.getValue().size();
            }
        }
    }
}
