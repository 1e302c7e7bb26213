package dev.seaworthy.sim.server.drill;

import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.compaction.NewClusterMarker;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** What clients can see of a state, by the name of each part. */
record Contents(TreeMap<String, Object> parts) {
    private static final String REVISION = "revision";
    private static final String COMPACTED = "compacted revision";
    private static final String HISTORY = "history";
    private static final String STANDBY = "standby";

    static Contents of(CompositeStateMachine state) {
        StoreView store = state.store().view();
        List<KeyValue> pairs = new ArrayList<>();
        store.visit(KeyRange.all(), store.revision(), pairs::add);

        TreeMap<String, Object> parts = new TreeMap<>();
        parts.put("keys", pairs);
        parts.put(REVISION, store.revision());
        parts.put(COMPACTED, store.compacted());
        parts.put(HISTORY, store.query(new HashAt(0)));
        parts.put(
                "leases",
                store.leases().stream()
                        .filter(lease -> lease.id() != Lease.STANDBY)
                        .sorted(Comparator.comparingLong(Lease::id))
                        .map(lease -> List.of(lease.id(), lease.ttlSeconds()))
                        .toList());
        parts.put(STANDBY, store.lease(Lease.STANDBY) != null);
        parts.put(
                "users",
                List.of(
                        store.auth().enabled(),
                        store.auth().users(),
                        store.auth().roles()));
        parts.put("default compaction", NewClusterMarker.isIn(state.directory()));
        if (state.hasApplicationState()) {
            parts.put("state machine", Arrays.toString(state.query(CompositeStateMachine.forApplication(new byte[1]))));
        }
        return new Contents(parts);
    }

    Contents withoutStandby() {
        TreeMap<String, Object> changed = new TreeMap<>(parts);
        changed.put(STANDBY, false);
        return new Contents(changed);
    }

    /** With a revision that is raised by this amount, which may be 0. */
    Contents bumped(long amount) {
        TreeMap<String, Object> changed = new TreeMap<>(parts);
        if (amount > 0) {
            long revision = (Long) parts.get(REVISION) + amount;
            changed.put(REVISION, revision);
            changed.put(COMPACTED, revision);
            changed.remove(HISTORY);
        }
        return new Contents(changed);
    }

    /** The names of these parts that are different in a state. */
    List<String> differencesIn(CompositeStateMachine state) {
        TreeMap<String, Object> found = of(state).parts;
        return parts.keySet().stream()
                .filter(name -> !parts.get(name).equals(found.get(name)))
                .toList();
    }
}
