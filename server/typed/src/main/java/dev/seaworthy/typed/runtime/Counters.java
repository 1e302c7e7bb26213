package dev.seaworthy.typed.runtime;

/** The library's tables of numbers, among them the sequences of {@code nextId}, as one transaction sees them. */
record Counters(OpenTransaction tx) {
    /** The sequence that all others continue above, because a restore has lost the ids up to its value. */
    static final String RESTORED = "$restored";

    /** No sequence issues so many ids, so one that is this far above a restore's time was raised by an import. */
    private static final long AHEAD_MIN = 1L << 40;

    long add(TableFormat<String, Long> counters, String name, long amount) {
        long sum = tx.get(counters, name).orElse(0L) + amount;
        tx.write(counters.encodeKey(name), counters.values.encode(sum, tx.version()));
        return sum;
    }

    long nextId(String sequence) {
        long floor = lastOf(RESTORED);
        long last = lastOf(sequence);
        // The floor says nothing about the lost ids of such a sequence, but adding it leaves them behind.
        // One that skips the ids of many other groups can outrun the clock, too.
        boolean mayBeAhead = last - floor > AHEAD_MIN || tx.keys.shard() != null;
        boolean jumps = floor > 0 && mayBeAhead && raise(RESTORED + " " + sequence, floor) && last > floor;
        long id = tx.keys.ownedId(last + (jumps ? floor : Math.max(0, floor - last)) + 1);
        return add(TableFormat.SEQUENCES, sequence, id - last);
    }

    /** Never lowers a sequence, because an id must not come again. Returns whether it was lower. */
    boolean raise(String sequence, long id) {
        long missing = id - lastOf(sequence);
        if (missing > 0) {
            var _ = add(TableFormat.SEQUENCES, sequence, missing);
        }
        return missing > 0;
    }

    private long lastOf(String sequence) {
        return tx.get(TableFormat.SEQUENCES, sequence).orElse(0L);
    }
}
