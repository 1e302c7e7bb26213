package dev.seaworthy.bench.typed;

import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;

/** {@link Accounts} that can be found by their balance, so that every deposit moves an entry. */
final class IndexedAccounts {
    private IndexedAccounts() {}

    record Declared(Transaction tx) implements Accounts {
        static final Table<String, Account> ACCOUNTS = Accounts.Rules.ACCOUNTS;
        static final Index<Long, String, Account> BY_BALANCE =
                ACCOUNTS.index("byBalance", Long.class, Account::balance);
        static final Service<Accounts> SERVICE = Service.of(Accounts.class, Declared::new);

        @Override
        public Account deposit(String name, long amount) {
            return new Rules(tx).deposit(name, amount);
        }

        @Override
        public long balance(String name) {
            return new Rules(tx).balance(name);
        }
    }

    record SecondTable(Transaction tx) implements Accounts {
        record Entry(long balance, String name) {}

        static final Table<Entry, Boolean> BY_BALANCE = Table.of("accountsByBalance", Entry.class, Boolean.class);
        static final Service<Accounts> SERVICE = Service.of(Accounts.class, SecondTable::new, Rules.ACCOUNTS);

        @Override
        public Account deposit(String name, long amount) {
            Account after = new Rules(tx).deposit(name, amount);
            tx.remove(BY_BALANCE, new Entry(after.balance() - amount, name));
            tx.put(BY_BALANCE, new Entry(after.balance(), name), true);
            return after;
        }

        @Override
        public long balance(String name) {
            return new Rules(tx).balance(name);
        }
    }
}
