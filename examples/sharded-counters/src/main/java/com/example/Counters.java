package com.example;

import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;

/** The counters of one shard. */
interface Counters {
    /** Adds 1, and returns the new value. */
    long increment(String key);

    @Query
    long get(String key);

    record Rules(Transaction tx) implements Counters {
        static final Table<String, Long> VALUES = Table.of("values", String.class, Long.class);
        static final Service<Counters> SERVICE = Service.of(Counters.class, Rules::new);

        @Override
        public long increment(String key) {
            return tx.put(VALUES, key, get(key) + 1);
        }

        @Override
        public long get(String key) {
            return tx.get(VALUES, key).orElse(0L);
        }
    }
}
