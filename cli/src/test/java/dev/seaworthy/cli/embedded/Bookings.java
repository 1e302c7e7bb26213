package dev.seaworthy.cli.embedded;

import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Since;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** A service in two versions whose rows show every repeated command or timer. It uses only the API of 0.5.0. */
interface Bookings {
    int PAGE_ROWS = 1_000;
    Table<Long, Booking> BOOKINGS = Table.of("bookings", Long.class, Booking.class);
    Topic<Long> SETTLED = Topic.of("settled", Long.class);

    record Booking(long id, Instant time, UUID reference, int settlements) {}

    /** Adds a booking with the next id, which a timer settles. */
    Booking book();

    @OnTimer
    void settle(long id);

    @Query
    List<Booking> page(long skipped);

    @Version(2)
    interface Next extends Bookings {
        /** Throws after it has added a booking. */
        @Since(2)
        void bookAndFail();
    }

    class Rules implements Bookings {
        static final Service<Bookings> SERVICE = Service.of(Bookings.class, Rules::new);

        private final Transaction tx;

        Rules(Transaction tx) {
            this.tx = tx;
        }

        UUID reference() {
            return tx.randomUuid();
        }

        @Override
        public Booking book() {
            long id = tx.nextId("booking");
            tx.schedule("settle " + id, Duration.ofMillis(300), Bookings.class, it -> it.settle(id));
            return tx.put(BOOKINGS, id, new Booking(id, tx.now(), reference(), 0));
        }

        @Override
        public void settle(long id) {
            Booking old = tx.get(BOOKINGS, id).orElseThrow();
            tx.put(BOOKINGS, id, new Booking(id, old.time(), old.reference(), old.settlements() + 1));
            tx.publish(SETTLED, id);
        }

        @Override
        public List<Booking> page(long skipped) {
            return tx.scan(BOOKINGS).values().skip(skipped).limit(PAGE_ROWS).toList();
        }
    }

    class NextRules extends Rules implements Next {
        static final Service<Next> SERVICE = Service.of(Next.class, NextRules::new, BOOKINGS, SETTLED);

        NextRules(Transaction tx) {
            super(tx);
        }

        @Override
        public void bookAndFail() {
            throw new IllegalStateException("a bug after booking " + book().id());
        }
    }

    /** Would store other rows if it ran the commands of the log. */
    final class OtherRules extends NextRules {
        static final Service<Next> SERVICE = Service.of(Next.class, OtherRules::new, BOOKINGS, SETTLED);

        OtherRules(Transaction tx) {
            super(tx);
        }

        @Override
        UUID reference() {
            return new UUID(0, 0);
        }
    }
}
