package dev.seaworthy.sim.bank;

import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The rules of version 1. */
public class BankRules implements Bank {
    public static final Service<Bank> FIRST = Service.of(Bank.class, BankRules::new);

    protected final Transaction tx;

    /** Those of version 2. */
    public static class NextRules extends BankRules implements Bank.Next {
        public static final Service<Bank.Next> SERVICE = Service.of(Bank.Next.class, NextRules::new);

        public NextRules(Transaction tx) {
            super(tx);
        }

        /** It does not ask for the version, so its call is postponed until the upgrade has ended. */
        @Override
        void putSettled(Item item, Order order) {
            tx.remove(ORDERS, item);
            tx.put(ARCHIVE, item, order);
        }

        @Override
        public List<Long> orders(String account, String reference) {
            Reference wanted = new Reference(account, reference);
            Stream<Map.Entry<Item, Order>> archived =
                    tx.version() > 1 ? tx.scan(ARCHIVE).prefix(account).entries() : Stream.empty();
            return Stream.concat(
                            super.orders(account, reference).stream(),
                            archived.filter(it -> it.getValue().reference().equals(wanted))
                                    .map(it -> it.getKey().id()))
                    .toList();
        }
    }

    BankRules(Transaction tx) {
        this.tx = tx;
    }

    private Account accountOf(String name) {
        return tx.get(ACCOUNTS, name).orElseThrow(() -> new RejectedException("there is no account " + name));
    }

    private void book(String name, Account account, long amount, long deposited) {
        if (account.balance() + amount < 0) {
            throw new RejectedException(name + " lacks the money");
        }
        tx.put(
                ACCOUNTS,
                name,
                new Account(account.balance() + amount, account.deposited() + deposited, account.alias()));
    }

    private void book(String name, long amount) {
        book(name, accountOf(name), amount, 0);
    }

    private Account accountOrNew(String name) {
        return tx.get(ACCOUNTS, name).orElse(new Account(0, 0, ""));
    }

    @Override
    public void deposit(String account, long amount) {
        book(account, accountOrNew(account), amount, amount);
    }

    @Override
    public long hold(long amount, String account, long millis) {
        book(account, -amount);
        long id = tx.nextId("item");
        tx.put(HOLDS, new Item(account, id), amount);
        if (id % 2 == 0) {
            tx.schedule("hold " + id, Duration.ofMillis(millis), Bank.class, it -> it.release(account, id));
        } else {
            tx.scheduleAt("hold " + id, tx.now().plusMillis(millis), Bank.class, it -> it.release(account, id));
        }
        return id;
    }

    @Override
    public void release(String account, long id) {
        Item hold = new Item(account, id);
        book(account, tx.get(HOLDS, hold).orElseThrow());
        tx.remove(HOLDS, hold);
    }

    @Override
    public long pay(String account, String reference, String payee, long amount) {
        book(account, -amount);
        long id = tx.nextId("item");
        tx.put(ORDERS, new Item(account, id), new Order(new Reference(account, reference), payee, amount, false));
        tx.send(PAYMENTS, it -> it.credit(amount, payee, account, id), it -> it.settle(account, id, amount));
        tx.send(RECEIPTS, id);
        tx.publish(ORDERED, id);
        return id;
    }

    @Override
    public void credit(long amount, String payee, String payer, long id) {
        book(payee, amount);
        tx.send(PAYMENTS, it -> it.settle(payer, id, 0), it -> it.fail(payee));
    }

    @Override
    public void settle(String account, long id, long refund) {
        Item item = new Item(account, id);
        Order open = tx.get(ORDERS, item).filter(it -> !it.isSettled()).orElseThrow();
        book(account, refund);
        putSettled(item, new Order(open.reference(), open.payee(), open.amount(), true));
    }

    void putSettled(Item item, Order order) {
        tx.put(ORDERS, item, order);
    }

    @Override
    public void payDirectly(String account, String payee, long amount) {
        book(account, -amount);
        book(payee, accountOrNew(payee), amount, 0);
    }

    @Override
    public void rename(String account, String alias) {
        Account before = accountOf(account);
        tx.put(ACCOUNTS, account, new Account(before.balance(), before.deposited(), alias));
    }

    @Override
    public void fail(String account) {
        book(account, -1);
        throw new IllegalStateException("a bug of the bank");
    }

    @Override
    public List<Long> orders(String account, String reference) {
        return tx.find(BY_REFERENCE, new Reference(account, reference))
                .keys()
                .map(Item::id)
                .toList();
    }
}
