package dev.seaworthy.sim.network;

import java.util.SortedMap;
import java.util.TreeMap;

/** Counts what happened to messages in the network. Not thread safe. */
public final class MessageCounts {
    long lost;
    long duplicated;
    long cut;
    long dropped;
    long clogged;
    long stale;
    long reset;
    private long damaged;

    MessageCounts() {}

    /** Counts a frame that arrived damaged. */
    public void metDamage() {
        damaged++;
    }

    /** All counts, by name. */
    public SortedMap<String, Long> byName() {
        SortedMap<String, Long> byName = new TreeMap<>();
        byName.put("messages_lost", lost);
        byName.put("messages_duplicated", duplicated);
        byName.put("messages_cut", cut);
        byName.put("messages_dropped", dropped);
        byName.put("messages_clogged", clogged);
        byName.put("messages_stale", stale);
        byName.put("messages_reset", reset);
        byName.put("messages_damaged", damaged);
        return byName;
    }
}
