package dev.seaworthy.checker.edn;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jetbrains.annotations.ApiStatus;

/**
 * The recorded times and the faults of a file. Events are identified by their position, which is also the time of
 * operations. Filled by {@link EdnHistoryReader}; not thread-safe.
 */
@ApiStatus.Internal
public final class Timeline {
    private static final long NONE = Long.MIN_VALUE;

    /** An event of a process that is no client, such as {@code :nemesis}, with its function and value in words. */
    public record Fault(long position, String text) {}

    private final List<Fault> faults = new ArrayList<>();
    private long[] nanos = new long[16];
    private int events;
    private boolean lacksInvocations;

    /** @param time the content of {@code :time}, or null */
    void addEvent(Object time) {
        if (events == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * events);
        }
        nanos[events++] = time instanceof Long recorded ? recorded : NONE;
    }

    /** The last event is a fault. */
    void addFault(String text) {
        faults.add(new Fault(events - 1, text));
    }

    void setLacksInvocations() {
        lacksInvocations = true;
    }

    /** Whether the file has only completions, so that only the order within each process is real. */
    public boolean lacksInvocations() {
        return lacksInvocations;
    }

    /** In the order of the file. */
    public List<Fault> faults() {
        return List.copyOf(faults);
    }

    /** The {@code :time} of an event, which Jepsen gives in nanoseconds; empty if there is none. */
    public OptionalLong nanosAt(long position) {
        return position >= 0 && position < events && nanos[(int) position] != NONE
                ? OptionalLong.of(nanos[(int) position])
                : OptionalLong.empty();
    }
}
