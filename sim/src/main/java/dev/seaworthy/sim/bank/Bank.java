package dev.seaworthy.sim.bank;

import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Key;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Version;
import java.util.List;

/** Accounts in many groups, which pay each other. */
public interface Bank {
    Table<String, Account> ACCOUNTS = Table.of("accounts", String.class, Account.class);
    Index<String, String, Account> BY_ALIAS = ACCOUNTS.index("byAlias", String.class, Account::alias)
            .where(it -> !it.alias().isEmpty())
            .unique();
    Table<Item, Long> HOLDS = Table.of("holds", Item.class, Long.class);
    Table<Item, Order> ORDERS = Table.of("orders", Item.class, Order.class);
    Index<Reference, Item, Order> BY_REFERENCE =
            ORDERS.index("byReference", Reference.class, Order::reference).unique();
    Topic<Long> ORDERED = Topic.of("ordered", Long.class);
    Outbox<Long> RECEIPTS = Outbox.of("receipts", Long.class);
    GroupOutbox<Bank> PAYMENTS = GroupOutbox.of("payments", Bank.class);

    /** @param deposited all that was ever paid in from outside */
    record Account(long balance, long deposited, String alias) {}

    /** @param id unique in the whole bank */
    record Item(String account, long id) {}

    /** What a customer calls an order. */
    record Reference(String account, String text) {}

    /** @param isSettled whether the payee has confirmed it, or the money is back */
    record Order(Reference reference, String payee, long amount, boolean isSettled) {}

    /** Version 2 moves settled orders into another table, and finds orders by their payee. */
    @Version(2)
    interface Next extends Bank {
        Table<Item, Order> ARCHIVE =
                Table.of("archive", Item.class, Order.class).since(2);
        Index<String, Item, Order> BY_PAYEE =
                ORDERS.index("byPayee", String.class, Order::payee).since(2);
    }

    /** Opens the account if it is new. */
    void deposit(String account, long amount);

    /** Sets money aside until a timer returns it. Returns the id of the hold. */
    long hold(long amount, @Key String account, long millis);

    @OnTimer
    void release(@Key String account, long id);

    /** Returns the id of the order. The money comes back if the payee has no account. */
    long pay(String account, String reference, String payee, long amount);

    void credit(long amount, @Key String payee, String payer, long id);

    /** @param refund 0 if the payee has the money */
    void settle(String account, long id, long refund);

    /** Pays without the outbox, which is wrong unless both accounts are in one group. */
    void payDirectly(String account, String payee, long amount);

    /** Takes an alias, which only one account in the whole bank may have. */
    void rename(String account, String alias);

    /** Takes money, and then fails with a bug. */
    void fail(String account);

    /** The ids of the orders with this reference. */
    @Query
    List<Long> orders(String account, String reference);
}
