package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MachineEvent.Crashed;
import dev.seaworthy.sim.event.MachineEvent.Killed;
import dev.seaworthy.sim.event.MachineEvent.Started;
import dev.seaworthy.sim.event.ProtocolEvent.EntriesAppended;
import dev.seaworthy.sim.event.ProtocolEvent.OwnEntryAppended;
import dev.seaworthy.sim.event.ProtocolEvent.RoleChanged;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the leaders of different terms that wrote different entries at the same index. Most failures result from such a
 * conflict, long before anything breaks. Works on the events alone. For a single run.
 */
final class RivalLeaders {
    /** Above other turning points, because without this clause a reader sees no conflict at all. */
    static final int WEIGHT = Clause.TURN + 25;

    /** What one leader wrote in one term: for each index, the number of the event that reports it. */
    private record LeaderWrites(int leader, long term, TreeMap<Long, Integer> events) {
        private boolean contradicts(LeaderWrites other, long index) {
            return term != other.term && events.containsKey(index) && other.events.containsKey(index);
        }

        /** The indexes at which this leader and the other wrote different entries. */
        private TreeSet<Long> conflicts(LeaderWrites other) {
            TreeSet<Long> both = new TreeSet<>();
            if (term != other.term) {
                both.addAll(events.keySet());
                both.retainAll(other.events.keySet());
            }
            return both;
        }
    }

    private final TreeMap<Integer, Long> leading = new TreeMap<>();
    /** In the order of the leaders' first writes. */
    private final LinkedHashMap<String, LeaderWrites> writings = new LinkedHashMap<>();

    private RivalLeaders() {}

    /**
     * The clauses about the relevant conflict, in the order of events: the one about an entry that the failure names,
     * or else the most recent one.
     */
    static List<Clause> of(List<TracedRun.Timed> events, Violation violation) {
        RivalLeaders writers = new RivalLeaders();
        for (int i = 0; i < events.size() && events.get(i).atNanos() <= violation.atNanos(); i++) {
            writers.read(events.get(i).event(), i);
        }
        TreeSet<Long> indexes = writers.inConflict(violation);
        TreeMap<Integer, LeaderWrites> byEvent = new TreeMap<>();
        for (LeaderWrites writing : writers.writings.values()) {
            own(writing, indexes).stream()
                    .findFirst()
                    .ifPresent(index -> byEvent.put(writing.events().get(index), writing));
        }
        List<Clause> clauses = new ArrayList<>();
        Sentence earlier = Sentence.of();
        for (var one : byEvent.entrySet()) {
            LeaderWrites writing = one.getValue();
            TracedRun.Timed timed = events.get(one.getKey());
            Sentence.Name term = Sentence.term(writing.term());
            Sentence did = Sentence.of("wrote ", describe(own(writing, indexes)), " of ", term, earlier);
            clauses.add(new Clause(timed.atNanos(), timed.event(), did, one.getKey(), WEIGHT));
            earlier = Sentence.of(", different from ", Sentence.node(writing.leader()), "'s of ", term);
        }
        return clauses;
    }

    private static TreeSet<Long> own(LeaderWrites writing, TreeSet<Long> indexes) {
        TreeSet<Long> own = new TreeSet<>(indexes);
        own.retainAll(writing.events().keySet());
        return own;
    }

    private static Sentence describe(TreeSet<Long> indexes) {
        return indexes.size() == 1
                ? Sentence.of(Sentence.entry(indexes.first()))
                : Sentence.of("entries ", Sentence.number(indexes.first()), " to " + indexes.last());
    }

    private void read(RunEvent event, int number) {
        if (event instanceof RoleChanged change && change.isLeader()) {
            leading.put(change.node(), change.term());
        } else if (event instanceof RoleChanged change) {
            leading.remove(change.node());
        } else if (event instanceof Crashed || event instanceof Killed || event instanceof Started) {
            leading.remove(((MachineEvent) event).node());
        } else if (event instanceof EntriesAppended appended) {
            wrote(appended.node(), appended.first(), appended.last(), number);
        } else if (event instanceof OwnEntryAppended appended) {
            wrote(appended.node(), appended.index(), appended.index(), number);
        }
    }

    private void wrote(int node, long first, long last, int number) {
        Long term = leading.get(node);
        if (term != null) {
            LeaderWrites writing = writings.computeIfAbsent(
                    "n" + node + " " + term, any -> new LeaderWrites(node, term, new TreeMap<>()));
            for (long index = first; index <= last; index++) {
                writing.events().putIfAbsent(index, number);
            }
        }
    }

    private TreeSet<Long> inConflict(Violation violation) {
        List<LeaderWrites> all = new ArrayList<>(writings.values());
        TreeSet<Long> named = new TreeSet<>();
        for (long index : violation.violated().entries()) {
            boolean differs = all.stream().anyMatch(a -> all.stream().anyMatch(b -> a.contradicts(b, index)));
            if (differs) {
                named.add(index);
            }
        }
        if (!named.isEmpty()) {
            return named;
        }
        for (int i = all.size() - 1; i >= 0; i--) {
            TreeSet<Long> indexes = new TreeSet<>();
            for (LeaderWrites other : all) {
                indexes.addAll(all.get(i).conflicts(other));
            }
            if (!indexes.isEmpty()) {
                return indexes;
            }
        }
        return new TreeSet<>();
    }
}
