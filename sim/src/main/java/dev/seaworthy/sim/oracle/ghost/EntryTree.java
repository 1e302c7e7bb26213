package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.Arrays;

/**
 * Every entry that was ever in any log, each once, identified by index and term and numbered from 1. Each entry knows
 * its predecessor, so the logs of all replicas are paths in one tree: two logs are equal up to an index if and only if
 * they have the same entry number there. Each entry also knows the configuration in force in a log that ends with it.
 */
public final class EntryTree {
    /** Stands for no entry: before the first index, and beyond the end of a log. */
    public static final int NONE = 0;

    private static final int INITIAL_CAPACITY = 16;

    private int[] newestAtIndex = new int[INITIAL_CAPACITY];
    private int[] olderAtSameIndex = new int[INITIAL_CAPACITY];
    private int[] predecessors = new int[INITIAL_CAPACITY];
    private long[] terms = new long[INITIAL_CAPACITY];
    private LogEntry[] entries = new LogEntry[INITIAL_CAPACITY];
    private QuorumConfiguration[] electorates = new QuorumConfiguration[INITIAL_CAPACITY];
    private int size = 1;
    private final MemberRegistry roster;

    /**
     * Creates an empty tree.
     *
     * @param initial the configuration in force before any entry
     */
    EntryTree(Configuration initial, MemberRegistry roster) {
        this.roster = roster;
        electorates[NONE] = new QuorumConfiguration(0, initial, roster);
    }

    /** The entry of this index and term; {@link #NONE} if there never was one. */
    public int find(long index, long term) {
        if (index >= newestAtIndex.length) {
            return NONE;
        }
        int id = newestAtIndex[(int) index];
        while (id != NONE && terms[id] != term) {
            id = olderAtSameIndex[id];
        }
        return id;
    }

    public int add(LogEntry entry, int predecessor) {
        if (size == terms.length) {
            int capacity = 2 * size;
            olderAtSameIndex = Arrays.copyOf(olderAtSameIndex, capacity);
            predecessors = Arrays.copyOf(predecessors, capacity);
            terms = Arrays.copyOf(terms, capacity);
            entries = Arrays.copyOf(entries, capacity);
            electorates = Arrays.copyOf(electorates, capacity);
        }
        int index = Math.toIntExact(entry.index());
        if (index >= newestAtIndex.length) {
            newestAtIndex = Arrays.copyOf(newestAtIndex, Math.max(index + 1, 2 * newestAtIndex.length));
        }
        int id = size++;
        olderAtSameIndex[id] = newestAtIndex[index];
        newestAtIndex[index] = id;
        predecessors[id] = predecessor;
        terms[id] = entry.term();
        entries[id] = entry;
        electorates[id] = entry.kind() == EntryKind.CONFIGURATION
                ? new QuorumConfiguration(entry.index(), ConfigurationCodec.decode(entry.payload()), roster)
                : electorates[predecessor];
        return id;
    }

    /** A restore puts a configuration in force at an entry that does not hold it. */
    public void configure(int id, Configuration configuration) {
        electorates[id] = new QuorumConfiguration(index(id), configuration, roster);
    }

    /** The term of an entry; 0 for {@link #NONE}. */
    public long term(int id) {
        return terms[id];
    }

    /** The entry as it was first seen. */
    public LogEntry entry(int id) {
        return entries[id];
    }

    /** The configuration in force in a log that ends with this entry; the initial configuration for {@link #NONE}. */
    public QuorumConfiguration electorate(int id) {
        return electorates[id];
    }

    /** The entry immediately before this one; {@link #NONE} before the first. */
    public int predecessor(int id) {
        return predecessors[id];
    }

    /** The index of an entry; 0 for {@link #NONE}. */
    public long index(int id) {
        return id == NONE ? 0 : entries[id].index();
    }

    /** The entry in words. */
    public String describe(int id) {
        return id == NONE ? "no entry" : "the entry of term " + terms[id];
    }
}
