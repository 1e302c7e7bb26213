package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.ProtocolEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The last calls of clients before a violation, which explain a user's failure better than the protocol does. */
public final class RecentCalls {
    private static final int CALLS_MAX = 8;

    private RecentCalls() {}

    /** One phrase per call, with how far it got, in the order of their last steps; empty if no property was broken. */
    public static List<String> of(TracedRun run) {
        long endNanos = run.violation().map(Violation::atNanos).orElse(-1L);
        Map<String, String> calls = new LinkedHashMap<>();
        Map<String, String> phrases = new LinkedHashMap<>();
        Map<Integer, Long> restored = new TreeMap<>();
        for (TracedRun.Timed timed : run.events()) {
            if (timed.atNanos() > endNanos) {
                break;
            } else if (timed.event() instanceof ProtocolEvent.SnapshotRestored snapshot) {
                restored.put(snapshot.node(), snapshot.snapshot());
            } else if (timed.event() instanceof ClientEvent.OperationBegun begun) {
                calls.put(begun.name(), begun.name() + " " + begun.words());
            } else if (timed.event() instanceof ClientEvent event && calls.containsKey(event.name())) {
                String progress = progress(event, restored);
                if (progress != null) {
                    phrases.remove(event.name());
                    phrases.put(event.name(), calls.get(event.name()) + progress);
                }
            }
        }
        List<String> all = new ArrayList<>(phrases.values());
        return all.subList(Math.max(0, all.size() - CALLS_MAX), all.size());
    }

    private static String progress(ClientEvent event, Map<Integer, Long> restored) {
        if (event instanceof ClientEvent.RequestReceived received) {
            return " reached " + node(received.node(), restored);
        } else if (event instanceof ClientEvent.Executed executed) {
            return " was executed as entry " + executed.index() + " by " + node(executed.node(), restored);
        }
        return event instanceof ClientEvent.OperationEnded ended ? ": " + ended.outcome() : null;
    }

    private static String node(int node, Map<Integer, Long> restored) {
        return "n" + node
                + (restored.containsKey(node)
                        ? ", which was restored from the snapshot of entry " + restored.get(node)
                        : "");
    }
}
