package dev.seaworthy.cli.typed;

import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Since;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The service of {@link ServiceSoakTest}, whose second version uses a new table, index and component in old methods.
 */
interface Orders {
    /** Returns how often the order has been changed since it was opened. */
    long change(long id, int bytes);

    void close(long id);

    void remind(long reminder, long order, Duration delay);

    @OnTimer
    void ring(long reminder, long order);

    /** By id, the changes of each open order. */
    @Query
    Map<Long, Long> open();

    /** By id, how often the order was closed. */
    @Query
    Map<Long, Long> closed();

    /** By id, how often a reminder has rung; 0 if it is pending. */
    @Query
    Map<Long, Long> reminders(long from, long to);

    /** Whether two reads, some seconds apart, have seen the same orders. */
    @Query
    boolean slowReport();

    @Query
    boolean isUpgraded();

    @Version(2)
    interface Next extends Orders {}

    Table<Long, Long> CLOSED = Table.of("closed", Long.class, Long.class);
    Table<Long, Long> RUNG = Table.of("rung", Long.class, Long.class);

    /** What both versions do alike. */
    interface Common extends Next {
        Transaction tx();

        default void count(Table<Long, Long> table, long id) {
            tx().put(table, id, tx().get(table, id).orElse(0L) + 1);
        }

        default Map<Long, Long> sum(Stream<Table<Long, Long>> tables) {
            return tables.flatMap(it -> tx().scan(it).entries())
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Long::sum));
        }

        @Override
        default void remind(long reminder, long order, Duration delay) {
            tx().schedule("r" + reminder, delay, Orders.class, it -> it.ring(reminder, order));
        }

        @Override
        default Map<Long, Long> reminders(long from, long to) {
            return LongStream.range(from, to)
                    .filter(it -> tx().contains(RUNG, it) || tx().isScheduled("r" + it))
                    .boxed()
                    .collect(Collectors.toMap(it -> it, it -> tx().get(RUNG, it).orElse(0L)));
        }

        @Override
        default boolean slowReport() {
            Map<Long, Long> before = open();
            LockSupport.parkNanos(Duration.ofSeconds(4).toNanos());
            return before.equals(open());
        }
    }

    record OldRules(Transaction tx) implements Common {
        record Order(long changes, String text) {}

        static final Table<Long, Order> ORDERS = Table.of("orders", Long.class, Order.class);
        static final Service<Orders> SERVICE = Service.of(Orders.class, OldRules::new);

        @Override
        public long change(long id, int bytes) {
            long changes = tx.get(ORDERS, id).map(Order::changes).orElse(0L) + 1;
            return tx.put(ORDERS, id, new Order(changes, "x".repeat(bytes))).changes();
        }

        @Override
        public void close(long id) {
            tx.remove(ORDERS, id);
            count(CLOSED, id);
        }

        @Override
        public void ring(long reminder, long order) {
            count(RUNG, reminder);
        }

        @Override
        public Map<Long, Long> open() {
            return tx.scan(ORDERS)
                    .entries()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, it -> it.getValue().changes()));
        }

        @Override
        public Map<Long, Long> closed() {
            return sum(Stream.of(CLOSED));
        }

        @Override
        public boolean isUpgraded() {
            return false;
        }
    }

    record NewRules(Transaction tx) implements Common {
        /** @param earlier changes that only the new code counts here */
        record NewOrder(long changes, String text, @Since(2) long earlier) {}

        static final Table<Long, NewOrder> ORDERS = Table.of("orders", Long.class, NewOrder.class);
        static final Index<Long, Long, NewOrder> BY_CHANGES =
                ORDERS.index("byChanges", Long.class, NewRules::changesOf).since(2);
        static final Table<Long, Long> ARCHIVE =
                Table.of("archive", Long.class, Long.class).since(2);
        static final Service<Next> SERVICE = Service.of(Next.class, NewRules::new);

        private static long changesOf(NewOrder order) {
            return order.changes() + order.earlier();
        }

        @Override
        public long change(long id, int bytes) {
            long earlier = tx.get(ORDERS, id).map(NewRules::changesOf).orElse(0L);
            return changesOf(tx.put(ORDERS, id, new NewOrder(1, "x".repeat(bytes), earlier)));
        }

        @Override
        public void close(long id) {
            tx.remove(ORDERS, id);
            count(ARCHIVE, id);
        }

        @Override
        public void ring(long reminder, long order) {
            long changes = tx.get(ORDERS, order).map(NewRules::changesOf).orElse(0L);
            if (tx.find(BY_CHANGES, changes).from(order).through(order).keys().count() == Long.signum(changes)) {
                count(RUNG, reminder);
            }
        }

        @Override
        public Map<Long, Long> open() {
            return tx.scan(ORDERS)
                    .entries()
                    .collect(Collectors.toMap(Map.Entry::getKey, it -> changesOf(it.getValue())));
        }

        @Override
        public Map<Long, Long> closed() {
            return sum(Stream.of(CLOSED, ARCHIVE));
        }

        @Override
        public boolean isUpgraded() {
            return tx.isReady(BY_CHANGES);
        }
    }
}
