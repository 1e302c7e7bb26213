package dev.seaworthy.cli.typed;

import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.LongSince;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Retired;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.StoredAs;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import java.util.List;

/** The manual's service in version 2, which adds an index, and changes and retires parts. */
@Version(2)
@Retired(name = "command bookSeats", since = 2)
@Retired(name = "table imports", since = 2)
interface Seating {
    @Retired(name = "fax", since = 2, placeholder = "\"\"")
    record Booking(
            @StoredAs("buyer") String customer,
            @LongSince(2) long seat) {}

    long book(String customer, @LongSince(2) long seat);

    boolean cancel(long id);

    @Query
    List<Long> idsOf(String customer);

    @Query
    boolean isIndexed();

    record Rules(Transaction tx) implements Seating {
        static final Table<Long, Booking> BOOKINGS = Table.of("bookings", Long.class, Booking.class);
        static final Index<String, Long, Booking> BY_CUSTOMER =
                BOOKINGS.index("byCustomer", String.class, Booking::customer).since(2);
        static final Service<Seating> SERVICE = Service.of(Seating.class, Rules::new);

        @Override
        public List<Long> idsOf(String customer) {
            return tx.find(BY_CUSTOMER, customer).keys().toList();
        }

        @Override
        public boolean isIndexed() {
            return tx.isReady(BY_CUSTOMER);
        }

        @Override
        public long book(String customer, long seat) {
            long id = tx.nextId("booking");
            tx.put(BOOKINGS, id, new Booking(customer, seat));
            return id;
        }

        @Override
        public boolean cancel(long id) {
            return tx.remove(BOOKINGS, id);
        }
    }

    /** Version 1. */
    interface First {
        long book(String buyer, int seat);

        void bookSeats(String buyer, int count);

        boolean cancel(long id);
    }

    record Unindexed(Transaction tx) implements First {
        record Row(String buyer, int seat, String fax) {}

        static final Table<Long, Row> BOOKINGS = Table.of("bookings", Long.class, Row.class);
        static final Table<Long, String> IMPORTS = Table.of("imports", Long.class, String.class);
        static final Service<First> SERVICE = Service.of(First.class, Unindexed::new);

        @Override
        public long book(String buyer, int seat) {
            long id = tx.nextId("booking");
            tx.put(BOOKINGS, id, new Row(buyer, seat, ""));
            return id;
        }

        @Override
        public void bookSeats(String buyer, int count) {
            for (int seat = 0; seat < count; seat++) {
                tx.put(IMPORTS, book(buyer, seat), buyer);
            }
        }

        @Override
        public boolean cancel(long id) {
            return tx.remove(BOOKINGS, id);
        }
    }
}
