package dev.seaworthy.bench.typed;

import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;

/** The typed form of the measured service. */
interface Accounts {
    record Account(long balance, long deposits) {}

    Account deposit(String name, long amount);

    @Query
    long balance(String name);

    record Rules(Transaction tx) implements Accounts {
        static final Table<String, Account> ACCOUNTS = Table.of("accounts", String.class, Account.class);
        static final Service<Accounts> SERVICE = Service.of(Accounts.class, Rules::new);

        @Override
        public Account deposit(String name, long amount) {
            Account before = tx.get(ACCOUNTS, name).orElse(new Account(0, 0));
            return tx.put(ACCOUNTS, name, new Account(before.balance() + amount, before.deposits() + 1));
        }

        @Override
        public long balance(String name) {
            return tx.get(ACCOUNTS, name).map(Account::balance).orElse(0L);
        }
    }
}
