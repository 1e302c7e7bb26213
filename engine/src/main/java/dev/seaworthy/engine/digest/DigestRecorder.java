package dev.seaworthy.engine.digest;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Computes the windows of one replica, and keeps the recent ones. Not thread safe. */
final class DigestRecorder {
    static final int WINDOW_ENTRIES_MAX = 1024;

    /** Bounds the memory of a replica, and of a leader's comparisons. It is seconds at the highest throughput. */
    static final int WINDOWS_MAX = 4096;

    /** Windows are kept for so many intervals with entries, for a new leader and for members that lag. */
    static final int RETAINED_INTERVALS = 10;

    private record Finished(DigestWindow window, long intervalNumber) {}

    private final DigestSource source;
    private final long intervalNanos;
    private final BooleanSupplier isVoter;
    private final ArrayDeque<Finished> finished = new ArrayDeque<>();
    private long intervalsWithEntries;
    private long restoredIndex;

    // The unfinished window.
    private long firstIndex = 1;
    private long lastIndex;
    private long interval;
    private Digest results = new Digest();

    DigestRecorder(DigestSource source, long intervalNanos, BooleanSupplier isVoter) {
        this.isVoter = isVoter;
        this.source = source;
        this.intervalNanos = intervalNanos;
    }

    void beforeApply(LogEntry entry) {
        skipTo(entry.index() - 1);
        long next = entry.timeNanos() / intervalNanos;
        if (lastIndex > 0 && (next != interval || lastIndex % WINDOW_ENTRIES_MAX == 0)) {
            intervalsWithEntries += next == interval ? 0 : 1;
            finished.add(new Finished(current(), intervalsWithEntries));
            while (finished.size() > WINDOWS_MAX
                    || finished.peek().intervalNumber() < intervalsWithEntries - RETAINED_INTERVALS) {
                finished.remove();
            }
            beginAfter(lastIndex);
        }
        interval = next;
    }

    /** @param result null if the entry is not a command */
    void afterApply(long index, byte[] result) {
        lastIndex = index;
        if (result != null && !source.addEffects(index, results.add(result))) {
            beginAfter(index);
        }
    }

    /** The finished windows that end after an index, and then the unfinished one. */
    List<DigestWindow> windowsAfter(long index, long appliedIndex) {
        skipTo(appliedIndex);
        return Stream.concat(
                        finished.stream().map(Finished::window).filter(it -> it.lastIndex() > index),
                        Stream.of(current()))
                .toList();
    }

    /** See {@link DigestReport#restoredIndex}. */
    long restoredIndex() {
        return restoredIndex;
    }

    private DigestWindow current() {
        return new DigestWindow(firstIndex, lastIndex, results.low(), source.state());
    }

    /** A snapshot may have replaced entries. */
    private void skipTo(long appliedIndex) {
        if (appliedIndex != lastIndex) {
            restoredIndex = appliedIndex;
            if (!isVoter.getAsBoolean()) {
                // The snapshot may have corrected a replay. A later leader would hold those windows against a voter.
                finished.clear();
            }
            beginAfter(appliedIndex);
        }
    }

    private void beginAfter(long index) {
        firstIndex = index + 1;
        lastIndex = index;
        results = new Digest();
    }
}
