package dev.seaworthy.bench.scan;

import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Scan;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;

/** The measured service: one table, whose keys are the numbers below {@link #ROWS}. */
interface Readings {
    int ROWS = 200_000;

    /** Writes so many rows. Successive numbers are scattered over the table, so that LevelDB's levels overlap. */
    void fill(long firstNumber, int count);

    /** Reads so many pages from either end of scattered ranges, and returns the number of their rows. */
    @Query
    long read(int pages, int pageRows, boolean descending);

    record Rules(Transaction tx) implements Readings {
        static final Table<Long, String> READINGS = Table.of("readings", Long.class, String.class);
        static final Service<Readings> SERVICE = Service.of(Readings.class, Rules::new);

        private static final String VALUE = "x".repeat(100);

        /** A prime, so its multiples reach every key. */
        private static final long STRIDE = 7_919;

        @Override
        public void fill(long firstNumber, int count) {
            for (long number = firstNumber; number < firstNumber + count; number++) {
                tx.put(READINGS, number * STRIDE % ROWS, VALUE);
            }
        }

        @Override
        public long read(int pages, int pageRows, boolean descending) {
            int rangeRows = Math.min(ROWS, 10 * pageRows);
            long rows = 0;
            for (int page = 0; page < pages; page++) {
                long first = page * STRIDE % (ROWS - rangeRows + 1);
                Scan<Long, String> range = tx.scan(READINGS).from(first).before(first + rangeRows);
                rows += (descending ? range.descending() : range)
                        .values()
                        .limit(pageRows)
                        .filter(VALUE::equals)
                        .count();
            }
            return rows;
        }
    }
}
