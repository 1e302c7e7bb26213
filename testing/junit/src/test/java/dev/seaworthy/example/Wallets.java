package dev.seaworthy.example;

import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.Key;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;

/** The example of the manual for a service that is divided by key. */
interface Wallets {
    void transfer(String from, String to, long amount);

    void credit(long amount, @Key String owner);

    @Query
    long balance(String owner);

    record Rules(Transaction tx) implements Wallets {
        static final long OVERDRAFT = 100;
        static final Table<String, Long> BALANCES = Table.of("balances", String.class, Long.class);
        static final GroupOutbox<Wallets> CREDITS = GroupOutbox.of("credits", Wallets.class);
        static final Service<Wallets> SERVICE = Service.of(Wallets.class, Rules::new);

        @Override
        public void transfer(String from, String to, long amount) {
            credit(-amount, from);
            tx.send(CREDITS, it -> it.credit(amount, to), it -> it.credit(amount, from));
        }

        @Override
        public void credit(long amount, String owner) {
            if (tx.put(BALANCES, owner, balance(owner) + amount) < -OVERDRAFT) {
                throw new RejectedException(owner + " lacks the money");
            }
        }

        @Override
        public long balance(String owner) {
            return tx.get(BALANCES, owner).orElse(0L);
        }
    }
}
