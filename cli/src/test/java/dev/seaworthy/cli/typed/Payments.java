package dev.seaworthy.cli.typed;

import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;

/** Accounts whose hundreds are their groups. */
interface Payments {
    record Receipt(long account, long amount) {}

    void open(long account, long balance);

    void transfer(long from, long to, long amount);

    void deposit(long account, long amount);

    @OnTimer
    void refund(long account, long amount);

    @Query
    long balance(long account);

    record Rules(Transaction tx) implements Payments {
        static final Table<Long, Long> BALANCES = Table.of("balances", Long.class, Long.class);
        static final Outbox<Receipt> RECEIPTS = Outbox.of("receipts", Receipt.class);
        static final GroupOutbox<Payments> TRANSFERS = GroupOutbox.of("transfers", Payments.class);
        static final Service<Payments> SERVICE = Service.of(Payments.class, Rules::new);

        @Override
        public void open(long account, long balance) {
            tx.put(BALANCES, account, balance);
        }

        @Override
        public void transfer(long from, long to, long amount) {
            tx.put(BALANCES, from, balance(from) - amount);
            tx.send(TRANSFERS, to / 100, it -> it.deposit(to, amount), it -> it.refund(from, amount));
        }

        @Override
        public void deposit(long account, long amount) {
            tx.put(BALANCES, account, balance(account) + amount);
            tx.send(RECEIPTS, new Receipt(account, amount));
        }

        @Override
        public void refund(long account, long amount) {
            tx.put(BALANCES, account, balance(account) + amount);
        }

        @Override
        public long balance(long account) {
            return tx.get(BALANCES, account).orElseThrow(() -> new RejectedException("no account " + account));
        }
    }
}
