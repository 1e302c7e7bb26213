package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.reference.KvReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Compares what watchers get with the committed history: every event in the watched keys, once, in order, those of a
 * revision together; and progress never before its events. Only a compaction excuses a gap. Not thread safe.
 */
public final class WatchOracle {
    /** The property that watchers get what has happened. */
    public static final String WATCHES = "Watches";

    private final KvReference store;
    private final ViolationSink sink;
    /** By revision, what it changed. */
    private final List<List<Change>> history = new ArrayList<>();
    /** The pairs at the last revision of {@link #history}. */
    private TreeMap<byte[], KeyValue> pairs = new TreeMap<>(Arrays::compareUnsigned);

    /** What a revision did to a key: {@code before} and {@code after} are null for an absent key. */
    private record Change(KeyValue before, KeyValue after) {
        byte[] key() {
            return (after == null ? before : after).key();
        }
    }

    /** @param store has executed every command that any replica has executed */
    WatchOracle(KvReference store, ViolationSink sink) {
        this.store = store;
        this.sink = sink;
        history.add(List.of());
        history.add(List.of()); // at revision 1 the store is empty
    }

    /** The name of a watcher; 0 stands for any other client. */
    static String name(int watcher) {
        return watcher == 0 ? "a client" : "w" + watcher;
    }

    /** Begins to judge a watch, whose first revision is not 0. */
    public Cursor open(int watcher, Watch watch) {
        return new Cursor(watcher, watch);
    }

    /** The position of one watch in the history. */
    public final class Cursor {
        private final int watcher;
        private final Watch watch;
        /** The first revision whose events have not all been received, and how many of them have. */
        private long next;

        private int received;

        private Cursor(int watcher, Watch watch) {
            this.watcher = watcher;
            this.watch = watch;
            next = watch.from();
        }

        /**
         * The watch receives events.
         *
         * @param fragment whether the last revision may continue in the next message
         */
        public void received(List<Event> events, boolean fragment) {
            for (Event event : events) {
                if (!receive(event)) {
                    return;
                }
            }
            if (received > 0 && !fragment) {
                report("SPLIT", " got only some of the events of revision " + next);
            }
        }

        private boolean receive(Event event) {
            long revision = event.revision();
            if (isUnknown(revision)) {
                return false;
            } else if (revision < next) {
                return report("REPEATED", " got the events of revision " + revision + " again");
            } else if (firstMissing(revision - 1) != 0) {
                return report("LOST", " did not get the events of revision " + firstMissing(revision - 1));
            }
            List<Change> changes = visible(revision);
            if (received >= changes.size() || !isSame(event, revision, changes.get(received))) {
                return report("WRONG", " got a wrong event of revision " + revision);
            }
            received = (received + 1) % changes.size();
            next = received == 0 ? revision + 1 : revision;
            return true;
        }

        /** The watch learns that it has received every event up to a revision. */
        public void progressed(long revision) {
            if (isUnknown(revision)) {
                return;
            }
            if (firstMissing(revision) != 0) {
                report(
                        "EARLY_PROGRESS",
                        " was told that it had got everything up to revision " + revision
                                + ", but did not get the events of revision " + firstMissing(revision));
            }
            next = Math.max(next, revision + 1);
        }

        /** The watch learns that only the events from this revision on can still be watched. */
        public void compacted(long first) {
            // A member restored from a snapshot does not have the events of the compacted revision itself.
            if (first <= next || first > store.compactedRevision() + 1) {
                report(
                        "WRONG_COMPACTION",
                        " needs the events from revision " + next + " on and was told to start at " + first
                                + ", but the store is compacted at " + store.compactedRevision());
            }
        }

        /** The first revision of the store whose events the watch still lacks; 0 if it has them all. */
        public long firstMissing() {
            return firstMissing(store.revision());
        }

        /** The size of the revisions up to this one that the watch has not received completely. */
        long bytesDue(long last, boolean withPrevious) {
            return LongStream.rangeClosed(next, Math.min(last, store.revision()))
                    .boxed()
                    .flatMap(revision -> visible(revision).stream())
                    .mapToLong(it -> WatchBufferOracle.sizeOf(it.key(), it.after(), withPrevious ? it.before() : null))
                    .sum();
        }

        private long firstMissing(long last) {
            for (long revision = next; revision <= last; revision++) {
                if (!visible(revision).isEmpty()) {
                    return revision;
                }
            }
            return 0;
        }

        private List<Change> visible(long revision) {
            List<Change> changes = new ArrayList<>(at(revision));
            changes.removeIf(
                    it -> !watch.keys().contains(it.key()) || !(it.after() == null ? watch.deletes() : watch.puts()));
            return changes;
        }

        private boolean isUnknown(long revision) {
            if (revision > store.revision()) {
                report("UNCOMMITTED", " was told of revision " + revision + ", which does not exist");
            }
            return revision > store.revision();
        }

        /** Returns false. */
        private boolean report(String code, String what) {
            sink.report(WATCHES, code, name(watcher), what);
            return false;
        }
    }

    private boolean isSame(Event event, long revision, Change change) {
        boolean isBefore = event.before() == null
                ? change.before() == null || revision <= store.compactedRevision()
                : event.before().equals(change.before());
        boolean isAfter =
                event.after() == null ? change.after() == null : event.after().equals(change.after());
        return event.revision() == revision && Arrays.equals(event.key(), change.key()) && isBefore && isAfter;
    }

    private List<Change> at(long revision) {
        while (history.size() <= revision) {
            history.add(changesTo(history.size()));
        }
        return history.get((int) revision);
    }

    private List<Change> changesTo(long revision) {
        TreeMap<byte[], KeyValue> after = new TreeMap<>(Arrays::compareUnsigned);
        TreeMap<byte[], Change> changes = new TreeMap<>(Arrays::compareUnsigned);
        for (KeyValue pair : store.pairsAt(revision)) {
            after.put(pair.key(), pair);
            if (pair.modRevision() == revision) {
                changes.put(pair.key(), new Change(pairs.get(pair.key()), pair));
            }
        }
        for (KeyValue pair : pairs.values()) {
            if (!after.containsKey(pair.key())) {
                changes.put(pair.key(), new Change(pair, null));
            }
        }
        pairs = after;
        return List.copyOf(changes.values());
    }
}
