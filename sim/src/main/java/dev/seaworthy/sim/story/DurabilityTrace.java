package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.DiskEvent.Synced;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent.Held;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.ProtocolEvent.EntriesAppended;
import dev.seaworthy.sim.event.ProtocolEvent.EntriesRemoved;
import dev.seaworthy.sim.event.ProtocolEvent.OwnEntryAppended;
import dev.seaworthy.sim.event.ProtocolEvent.Write;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Describes how the entry that a durability failure names reached disks, or did not: which write held it at each node,
 * when that write was synced, and which messages promised the entry before that. Works on the events alone. For a
 * single run.
 */
final class DurabilityTrace {
    /** The same weight as conflicting writes: these clauses are the core of a durability failure. */
    static final int WEIGHT = RivalLeaders.WEIGHT;

    private static final List<String> ABOUT_DISKS = List.of("DurableOnQuorum", "PersistBeforeSend");

    private final long index;
    private final List<Clause> clauses = new ArrayList<>();
    /** By node, the unsynced write that holds the entry. */
    private final TreeMap<Integer, Long> pending = new TreeMap<>();
    /** The replies already reported as released too early. */
    private final TreeSet<String> reportedReplies = new TreeSet<>();

    private DurabilityTrace(long index) {
        this.index = index;
    }

    /** The clauses about the entry, in the order of events; empty for other kinds of failures. */
    static List<Clause> of(List<TracedRun.Timed> events, Violation violation) {
        List<Long> named = violation.violated().entries();
        if (!ABOUT_DISKS.contains(violation.property()) || named.isEmpty()) {
            return List.of();
        }
        DurabilityTrace work = new DurabilityTrace(named.get(0));
        for (int i = 0; i < events.size() && events.get(i).atNanos() <= violation.atNanos(); i++) {
            work.read(events.get(i), i);
        }
        return work.clauses;
    }

    private void read(TracedRun.Timed timed, int number) {
        RunEvent event = timed.event();
        if (event instanceof EntriesAppended appended) {
            appended(timed, number, appended, appended.first(), appended.last());
        } else if (event instanceof OwnEntryAppended appended) {
            appended(timed, number, appended, appended.index(), appended.index());
        } else if (event instanceof EntriesRemoved removed) {
            if (removed.from() <= index) {
                pending.remove(removed.node());
            }
        } else if (event instanceof MachineEvent machine && isGone(machine)) {
            pending.remove(machine.node());
        } else if (event instanceof Synced synced
                && synced.io() >= pending.getOrDefault(synced.node(), Long.MAX_VALUE)) {
            long io = pending.remove(synced.node());
            add(timed, number, "synced write io " + io + ", which put ", Sentence.entry(index), " on its disk");
        } else if (event instanceof Held held
                && held.message().type() == MessageType.APPEND_ENTRIES_REPLY
                && held.message().agrees()
                && held.message().index() >= index) {
            held(timed, number, held);
        }
    }

    private static boolean isGone(MachineEvent event) {
        return event instanceof MachineEvent.Crashed
                || event instanceof MachineEvent.Killed
                || event instanceof MachineEvent.Started
                || event instanceof MachineEvent.DiskReplaced;
    }

    private void appended(TracedRun.Timed timed, int number, Write write, long first, long last) {
        if (first <= index && index <= last) {
            pending.put(write.node(), write.io());
            add(timed, number, "appended ", Sentence.entry(index), " in write io " + write.io());
        }
    }

    private void held(TracedRun.Timed timed, int number, Held held) {
        Long written = pending.get(held.node());
        Sentence.Name to = Sentence.node(held.message().to().ref().number());
        if (written != null && held.io() < written && reportedReplies.add(held.node() + " " + to + " " + held.io())) {
            add(
                    timed,
                    number,
                    "held its acknowledgment of ",
                    Sentence.entry(index),
                    " to ",
                    to,
                    " until write io " + held.io() + " was synced, although write io " + written
                            + " contains that entry");
        }
    }

    private void add(TracedRun.Timed timed, int number, Object... did) {
        clauses.add(new Clause(timed.atNanos(), timed.event(), Sentence.of(did), number, WEIGHT));
    }
}
