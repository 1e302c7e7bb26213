package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.sim.kernel.LongMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Every entry that was ever in any log, each once, identified by index and term and numbered from 1. Each entry knows
 * its predecessor, so the logs of all replicas are paths in one tree: two logs are equal up to an index if and only if
 * they have the same entry number there. Each entry also knows the configuration in force in a log that ends with it.
 */
public final class EntryTree {
    /** Stands for no entry: before the first index, and beyond the end of a log. */
    public static final int NONE = 0;

    /** @param olderAtSameIndex the entry of another term that was added before this one at its index */
    private record Node(LogEntry entry, int predecessor, int olderAtSameIndex, QuorumConfiguration electorate) {}

    private final List<Node> nodes = new ArrayList<>();
    private final LongMap newestAtIndex = new LongMap();
    private final MemberRegistry roster;

    /** The entries that {@link #find} ignores. */
    private final BitSet forgotten = new BitSet();

    /**
     * Creates an empty tree.
     *
     * @param initial the configuration in force before any entry
     */
    EntryTree(Configuration initial, MemberRegistry roster) {
        this.roster = roster;
        nodes.add(new Node(null, NONE, NONE, new QuorumConfiguration(0, initial, roster)));
    }

    /** The entry of this index and term; {@link #NONE} if there never was one. */
    public int find(long index, long term) {
        int id = (int) newestAtIndex.get(index);
        while (id != NONE && (term(id) != term || forgotten.get(id))) {
            id = nodes.get(id).olderAtSameIndex();
        }
        return id;
    }

    public int add(LogEntry entry, int predecessor) {
        int id = nodes.size();
        QuorumConfiguration electorate = entry.kind() == EntryKind.CONFIGURATION
                ? new QuorumConfiguration(entry.index(), ConfigurationCodec.decode(entry.payload()), roster)
                : electorate(predecessor);
        nodes.add(new Node(entry, predecessor, (int) newestAtIndex.get(entry.index()), electorate));
        newestAtIndex.put(entry.index(), id);
        return id;
    }

    /** A restore puts a configuration in force at an entry that does not hold it. */
    public void configure(int id, Configuration configuration) {
        QuorumConfiguration electorate = new QuorumConfiguration(index(id), configuration, roster);
        nodes.set(id, new Node(entry(id), predecessor(id), nodes.get(id).olderAtSameIndex(), electorate));
    }

    /** A recovery uses this term and the later ones again. */
    public void forgetFrom(long term) {
        IntStream.range(1, nodes.size()).filter(id -> term(id) >= term).forEach(forgotten::set);
    }

    /** The term of an entry; 0 for {@link #NONE}. */
    public long term(int id) {
        return id == NONE ? 0 : entry(id).term();
    }

    /** The entry as it was first seen. */
    public LogEntry entry(int id) {
        return nodes.get(id).entry();
    }

    /** The configuration in force in a log that ends with this entry; the initial configuration for {@link #NONE}. */
    public QuorumConfiguration electorate(int id) {
        return nodes.get(id).electorate();
    }

    /** The entry immediately before this one; {@link #NONE} before the first. */
    public int predecessor(int id) {
        return nodes.get(id).predecessor();
    }

    /** The index of an entry; 0 for {@link #NONE}. */
    public long index(int id) {
        return id == NONE ? 0 : entry(id).index();
    }

    /** The entry in words. */
    public String describe(int id) {
        return id == NONE ? "no entry" : "the entry of term " + term(id);
    }
}
