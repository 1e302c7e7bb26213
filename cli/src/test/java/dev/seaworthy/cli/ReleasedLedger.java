package dev.seaworthy.cli;

import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The typed service in the files of 0.5.0 and 0.6.0, so its methods, types and rules must not change. */
interface ReleasedLedger {
    Topic<Entry> BOOKED = Topic.of("booked", Entry.class);

    enum Kind {
        PAYMENT,
        FEE
    }

    sealed interface Source {
        record Cash() implements Source {}

        record Card(List<Integer> digits, Optional<String> holder) implements Source {}
    }

    record Key(String owner, long id) {}

    record Entry(long id, Kind kind, BigDecimal amount, Source source, Instant time, UUID reference) {}

    Entry pay(String owner, BigDecimal amount, Source source);

    void chargeLater(String owner, Duration delay);

    @OnTimer
    void charge(String owner);

    @Query
    List<Entry> entries(String owner);

    record Rules(Transaction tx) implements ReleasedLedger {
        static final Table<Key, Entry> ENTRIES = Table.of("entries", Key.class, Entry.class);
        static final Service<ReleasedLedger> SERVICE = Service.of(ReleasedLedger.class, Rules::new);

        @Override
        public Entry pay(String owner, BigDecimal amount, Source source) {
            return book(owner, Kind.PAYMENT, amount, source);
        }

        @Override
        public void chargeLater(String owner, Duration delay) {
            tx.schedule("charge " + owner, delay, ReleasedLedger.class, ledger -> ledger.charge(owner));
        }

        @Override
        public void charge(String owner) {
            book(owner, Kind.FEE, BigDecimal.ONE, new Source.Cash());
        }

        @Override
        public List<Entry> entries(String owner) {
            return tx.scan(ENTRIES).prefix(owner).values().toList();
        }

        private Entry book(String owner, Kind kind, BigDecimal amount, Source source) {
            Entry entry = new Entry(tx.nextId("entry"), kind, amount, source, tx.now(), tx.randomUuid());
            tx.publish(BOOKED, entry);
            return tx.put(ENTRIES, new Key(owner, entry.id()), entry);
        }
    }
}
