package com.example;

import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;

/** The replicated service. */
interface Counter {
    /** Adds 1, and returns the new value. */
    long increment();

    @Query
    long get();

    record Rules(Transaction tx) implements Counter {
        static final Table<String, Long> VALUES = Table.of("values", String.class, Long.class);

        @Override
        public long increment() {
            return tx.put(VALUES, "count", get() + 1);
        }

        @Override
        public long get() {
            return tx.get(VALUES, "count").orElse(0L);
        }
    }
}
