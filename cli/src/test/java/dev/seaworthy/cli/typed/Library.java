package dev.seaworthy.cli.typed;

import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.TableAccess;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A service with one of everything that operators can see. */
@Version(2)
interface Library {
    Topic<Loan> LENT = Topic.of("lent", Loan.class);

    enum Floor {
        UPPER,
        LOWER
    }

    record Place(Floor floor, int shelf) {}

    record Slot(String room, Place place) {}

    record Loan(String reader, String book, int days) {
        /** Stands for a check that a later deployment adds. */
        static final Set<String> REFUSED_READERS = ConcurrentHashMap.newKeySet();

        public Loan {
            if (REFUSED_READERS.contains(reader)) {
                throw new IllegalArgumentException("no such reader");
            }
        }
    }

    final class OnLoan extends Exception {
        private static final long serialVersionUID = 1;

        final long loanId;

        OnLoan(long loanId) {
            this.loanId = loanId;
        }
    }

    long lend(String reader, String book, int days, Duration reminder) throws OnLoan;

    void shelve(Slot slot, BigDecimal price);

    int divide(int by);

    String sign();

    @Query
    List<Long> loansOf(String reader);

    @OnTimer
    void remind(long id);

    record Rules(Transaction tx) implements Library {
        static final Table<Long, Loan> LOANS = Table.of("loans", Long.class, Loan.class);
        static final Index<String, Long, Loan> BY_READER = LOANS.index("byReader", String.class, Loan::reader);
        static final Index<String, Long, Loan> BY_BOOK =
                LOANS.index("byBook", String.class, Loan::book).uniquePerGroup();
        static final Table<Slot, BigDecimal> SLOTS = Table.of("slots", Slot.class, BigDecimal.class);
        static final Outbox<String> MAILS = Outbox.of("mails", String.class);
        static final Service<Library> CLOSED = Service.of(Library.class, Rules::new);
        static final Service<Library> OPEN = CLOSED.withTableAccess(TableAccess.WRITE);

        @Override
        public long lend(String reader, String book, int days, Duration reminder) throws OnLoan {
            Optional<Long> other = tx.find(BY_BOOK, book).keys().findAny();
            if (other.isPresent()) {
                throw new OnLoan(other.get());
            }
            long id = tx.nextId("loan");
            tx.publish(LENT, tx.put(LOANS, id, new Loan(reader, book, days)));
            tx.schedule("remind " + id, reminder, Library.class, it -> it.remind(id));
            tx.send(MAILS, "welcome " + reader);
            return id;
        }

        @Override
        public void shelve(Slot slot, BigDecimal price) {
            tx.put(SLOTS, slot, price);
        }

        @Override
        public int divide(int by) {
            return 12 / by;
        }

        @Override
        public String sign() {
            return tx.caller().orElse("anonymous");
        }

        @Override
        public List<Long> loansOf(String reader) {
            return tx.find(BY_READER, reader).keys().toList();
        }

        /** Fails for a loan of no days. */
        @Override
        public void remind(long id) {
            Loan loan = tx.get(LOANS, id).orElseThrow();
            tx.put(LOANS, id, new Loan(loan.reader(), loan.book(), 28 / loan.days()));
        }
    }
}
