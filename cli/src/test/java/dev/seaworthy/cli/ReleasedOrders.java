package dev.seaworthy.cli;

import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.GroupOutbox;
import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** The typed service in {@code orders.zip} of 0.6.0, so its methods, types and rules must not change. */
interface ReleasedOrders {
    Outbox<Order> MAILS = Outbox.of("mails", Order.class);

    record Order(long id, String code, String customer, UUID reference, boolean paid) {}

    Order place(String code, String customer);

    void placeIn(long groupId, String code, String customer);

    void payLater(String code, Duration delay);

    @OnTimer
    void pay(String code);

    @Query
    boolean willBePaid(String code);

    @Query
    List<Order> unpaid(String customer);

    record Rules(Transaction tx) implements ReleasedOrders {
        static final Table<Long, Order> ORDERS = Table.of("orders", Long.class, Order.class);
        static final Index<String, Long, Order> BY_CODE =
                ORDERS.index("byCode", String.class, Order::code).unique();
        static final Index<String, Long, Order> UNPAID =
                ORDERS.index("unpaid", String.class, Order::customer).where(order -> !order.paid());
        static final Service<ReleasedOrders> ON_MEMBERS = service();
        static final Service<ReleasedOrders> ON_HOSTS = service(others());

        private static Service<ReleasedOrders> service(Declaration... others) {
            return Service.of(ReleasedOrders.class, Rules::new, others)
                    .withKeyRetention(Duration.ofDays(36_500), 1 << 20);
        }

        /** Not a field, which would also declare it on members. */
        private static GroupOutbox<ReleasedOrders> others() {
            return GroupOutbox.of("others", ReleasedOrders.class);
        }

        @Override
        public Order place(String code, String customer) {
            Order order = new Order(tx.nextId("order"), code, customer, tx.randomUuid(), false);
            tx.send(MAILS, order);
            return tx.put(ORDERS, order.id(), order);
        }

        @Override
        public void placeIn(long groupId, String code, String customer) {
            tx.send(others(), groupId, it -> it.place(code, customer), it -> it.pay(code));
        }

        @Override
        public void payLater(String code, Duration delay) {
            tx.schedule("pay " + code, delay, ReleasedOrders.class, it -> it.pay(code));
        }

        @Override
        public void pay(String code) {
            Order order = tx.find(BY_CODE, code)
                    .values()
                    .findFirst()
                    .orElseThrow(() -> new RejectedException("no order " + code));
            tx.put(ORDERS, order.id(), new Order(order.id(), code, order.customer(), order.reference(), true));
        }

        @Override
        public boolean willBePaid(String code) {
            return tx.isScheduled("pay " + code);
        }

        @Override
        public List<Order> unpaid(String customer) {
            return tx.find(UNPAID, customer).values().toList();
        }
    }
}
