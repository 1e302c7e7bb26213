package dev.seaworthy.torture.workload;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks watches on all keys of a new cluster, which is compacted only behind them. Thread-safe.
 *
 * <p>Every revision changes a key, so such a watch must see consecutive revisions. The first watcher to see a revision
 * defines its events, and the others must agree. The events are applied to a copy of the store, which must match each
 * event's previous pair and, in the end, a read of all keys.
 */
final class WatchOracle {
    /** The store is empty at revision 1. */
    static final long FIRST_REVISION = 2;

    private final ViolationCollector findings;
    private final WriteOracle writes;
    /** The hash of the events of each revision, from the first one on. */
    private final List<Integer> digests = new ArrayList<>();

    private final Map<ByteString, KeyValue> store = new TreeMap<>(ByteString.unsignedLexicographicalComparator());

    WatchOracle(WriteOracle writes, ViolationCollector findings) {
        this.writes = writes;
        this.findings = findings;
    }

    /**
     * Checks a response of a watch that has been created.
     *
     * @param next the first revision that the watcher has not received
     * @return the new value of {@code next}
     */
    synchronized long received(int node, long next, WatchResponse response) {
        long revision = response.getHeader().getRevision();
        if (response.getCanceled()) {
            report(node, next, "was cancelled: " + response.getCancelReason());
        } else if (response.getEventsCount() == 0 && revision != next - 1) {
            report(node, next, "got a progress notification for revision " + revision);
        }
        for (List<Event> events : byRevision(response)) {
            long received = events.get(0).getKv().getModRevision();
            if (received != next) {
                report(node, next, "got revision " + received);
                break;
            }
            compare(node, next++, events);
        }
        return next;
    }

    private static Iterable<List<Event>> byRevision(WatchResponse response) {
        return response.getEventsList().stream()
                .collect(Collectors.groupingBy(
                        event -> event.getKv().getModRevision(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private void compare(int node, long revision, List<Event> events) {
        findings.count(WorkloadKind.WATCHES, events.size());
        if (revision > revision()) {
            digests.add(events.hashCode());
            events.forEach(event -> apply(node, revision, event));
        } else if (digests.get((int) (revision - FIRST_REVISION)) != events.hashCode()) {
            report(node, revision, "got other events than an earlier watcher");
        }
    }

    private void apply(int node, long revision, Event event) {
        KeyValue pair = event.getKv();
        boolean put = event.getType() == Event.EventType.PUT;
        KeyValue previous = put ? store.put(pair.getKey(), pair) : store.remove(pair.getKey());
        if (!event.getPrevKv().equals(previous == null ? KeyValue.getDefaultInstance() : previous)) {
            report(node, revision, "got a previous pair of " + pair.getKey().toStringUtf8() + " that no event wrote");
        }
        if (put) {
            writes.event(pair.getKey().toStringUtf8(), pair.getValue().toStringUtf8());
        }
    }

    /** The last revision that any watcher has received. */
    synchronized long revision() {
        return FIRST_REVISION - 1 + digests.size();
    }

    /** Checks the result of reading all keys at {@link #revision}. */
    synchronized void read(List<KeyValue> pairs) {
        if (!pairs.equals(List.copyOf(store.values()))) {
            findings.violation("the events up to revision " + revision() + " do not add up to the keys that are read");
        }
    }

    private void report(int node, long next, String what) {
        findings.violation("a watch at node " + node + " that expected revision " + next + " " + what);
    }
}
