package dev.seaworthy.engine.application;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.session.SortedTree;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.stream.StreamSupport;

/** The pending timers of an application. Immutable. */
public final class TimerTable implements Iterable<TimerTable.Timer> {
    /** @param deadlineNanos in cluster time */
    public record Timer(long deadlineNanos, String id) {}

    static final TimerTable EMPTY = new TimerTable(
            SortedTree.empty(String::compareTo),
            SortedTree.empty(Comparator.comparingLong(Timer::deadlineNanos).thenComparing(Timer::id)),
            false,
            0);

    /** The timer, its id and the nodes of both trees. */
    private static final int OVERHEAD_BYTES = 176;

    private final SortedTree<String, Timer> byId;
    private final SortedTree<Timer, Timer> byDeadline;
    private final boolean used;
    private final long bytes;

    private TimerTable(SortedTree<String, Timer> byId, SortedTree<Timer, Timer> byDeadline, boolean used, long bytes) {
        this.byId = byId;
        this.byDeadline = byDeadline;
        this.used = used;
        this.bytes = bytes;
    }

    /** About what a pending timer takes of the heap. */
    public static long bytesOf(String id) {
        return OVERHEAD_BYTES + (long) Character.BYTES * id.length();
    }

    /** The sum of {@link #bytesOf} over all timers. */
    long bytes() {
        return bytes;
    }

    /** The number of timers. */
    public int size() {
        return byId.size();
    }

    /** The timer that fires next; null if there is none. */
    public Timer first() {
        return size() == 0 ? null : byDeadline.first().value();
    }

    /** Whether there is a timer with this id whose deadline has been reached. */
    boolean isDue(String id, long clusterNanos) {
        Timer timer = byId.get(id);
        return timer != null && timer.deadlineNanos() <= clusterNanos;
    }

    /** The timers in the order in which they fire. */
    @Override
    public Iterator<Timer> iterator() {
        return StreamSupport.stream(byDeadline.spliterator(), false)
                .map(SortedTree.Entry::value)
                .iterator();
    }

    /** Whether there may ever have been a timer, and thus a log entry that fires it. */
    boolean wasUsed() {
        return used;
    }

    TimerTable with(Timer timer) {
        TimerTable others = without(timer.id());
        return new TimerTable(
                others.byId.with(timer.id(), timer),
                others.byDeadline.with(timer, timer),
                true,
                others.bytes + bytesOf(timer.id()));
    }

    TimerTable without(String id) {
        Timer timer = byId.get(id);
        return timer == null
                ? this
                : new TimerTable(byId.without(id), byDeadline.without(timer), true, bytes - bytesOf(id));
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(size());
        for (SortedTree.Entry<Timer, Timer> entry : byDeadline) {
            out.writeLong(entry.value().deadlineNanos());
            Encodable.writeString(out, entry.value().id());
        }
    }

    static TimerTable read(DataInputStream in) throws IOException {
        // Only a view that is not the initial one is stored.
        TimerTable table = new TimerTable(EMPTY.byId, EMPTY.byDeadline, true, 0);
        for (int count = in.readInt(); count > 0; count--) {
            table = table.with(new Timer(in.readLong(), Encodable.readString(in)));
        }
        return table;
    }
}
