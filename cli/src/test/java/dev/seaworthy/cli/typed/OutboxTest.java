package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Payments.Rules.RECEIPTS;
import static dev.seaworthy.cli.typed.Payments.Rules.SERVICE;
import static dev.seaworthy.cli.typed.Payments.Rules.TRANSFERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.typed.Payments.Receipt;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.junit.typed.ServiceTest;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class OutboxTest {
    interface Mails {
        Outbox<Long> MAILS = Outbox.of("mails", Long.class);

        void send(long number);
    }

    record MailRules(Transaction tx) implements Mails {
        static final Service<Mails> SERVICE = Service.of(Mails.class, MailRules::new);

        @Override
        public void send(long number) {
            tx.send(MAILS, number);
            if (number < 0) {
                throw new RejectedException("negative");
            }
        }
    }

    private final BlockingQueue<Map.Entry<UUID, Object>> delivered = new LinkedBlockingQueue<>();
    private final Map<UUID, Object> seen = new HashMap<>();

    @Test
    void transferReachesTheOtherGroupOrIsRefunded() {
        ServiceTest<Payments> first = ServiceTest.of(SERVICE);
        ServiceTest<Payments> second = ServiceTest.of(SERVICE);
        first.service().open(100, 50);
        second.service().open(200, 0);

        first.service().transfer(100, 200, 5);
        first.deliver(TRANSFERS, group -> second);
        assertEquals(List.of(new Receipt(200, 5)), second.take(RECEIPTS));

        first.service().transfer(100, 201, 7);
        first.service().transfer(100, 200, 1);
        first.service().transfer(100, 300, 9);
        first.deliver(TRANSFERS, group -> group == 2 ? second : null);
        assertEquals(28, first.service().balance(100));
        first.advance(Duration.ZERO);
        assertEquals(44, first.service().balance(100));
        assertEquals(List.of(new Receipt(200, 1)), second.take(RECEIPTS));
    }

    @Test
    void fullOutboxRefusesCallsUntilItIsEmptied() {
        ServiceTest<Mails> test = ServiceTest.of(MailRules.SERVICE.withOutboxBytesMax(30_000));
        assertThrows(RejectedException.class, () -> test.service().send(-1));
        List<Long> accepted = new ArrayList<>();

        String refusal = assertThrows(
                        CallFailedException.class,
                        () -> LongStream.range(0, 1_000).forEach(i -> {
                            test.service().send(i);
                            accepted.add(i);
                        }))
                .getMessage();

        assertTrue(refusal.contains("the outbox mails, whose Relay") && accepted.size() > 100, refusal);
        assertEquals(accepted, test.take(Mails.MAILS));
        test.service().send(7);
        assertEquals(List.of(7L), test.take(Mails.MAILS));
    }

    @Test
    void relayNamesWhatItCannotDeliver() {
        StateMachineHandle none = null;
        String withoutHandler = assertThrows(
                        IllegalStateException.class,
                        () -> Relay.of(MailRules.SERVICE).on(none))
                .getMessage();
        assertTrue(withoutHandler.contains("mails has no handler"), withoutHandler);
        String onMember = assertThrows(IllegalStateException.class, () -> relay().on(none))
                .getMessage();
        assertTrue(onMember.contains("GroupServer"), onMember);
    }

    @Tag("e2e")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void messagesArriveInOrderDespiteFailuresAndNewLeaders(boolean onDisk, @TempDir Path home) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        Relay relay = Relay.of(MailRules.SERVICE).to(Mails.MAILS, (id, number) -> {
            delivered.add(Map.entry(id, number));
            if (attempts.incrementAndGet() % 70 == 0) {
                throw new IOException("the answer was lost");
            }
        });
        try (EmbeddedCluster cluster = EmbeddedCluster.start(home, 3, (id, server) -> {
                    var _ = onDisk
                            ? server.durableStateMachine(MailRules.SERVICE.onDisk())
                            : server.stateMachine(MailRules.SERVICE.inMemory());
                });
                StateMachineClient handle =
                        new StateMachineClient(cluster.connectOptions().withTimeout(Duration.ofMinutes(1)))) {
            Mails mails = ServiceClient.of(Mails.class, handle).blocking();
            LongStream.range(0, 120).forEach(mails::send);
            for (RaftServer server : cluster.servers()) {
                server.addLeadershipListener(relay.on(server));
            }
            for (long id = 1; id <= 3; id++) {
                cluster.stop(id);
                LongStream.range(100 + 20 * id, 120 + 20 * id).forEach(mails::send);
                RaftServer server = cluster.restart(id);
                server.addLeadershipListener(relay.on(server));
            }

            for (long number = 0; number < 180; number++) {
                assertEquals(number, nextNew());
            }
        }
    }

    @Tag("e2e")
    @Test
    void callsBetweenGroupsAreExecutedOnceOrRefunded(@TempDir Path home) throws Exception {
        try (EmbeddedGroupCluster cluster = startHosts(home);
                GroupClient client = new GroupClient(cluster.connectOptions().withTimeout(Duration.ofMinutes(1)))) {
            Payments first = open(client, 1);
            Payments second = open(client, 2);
            client.createGroup(3, List.of(1L)).join();
            client.deleteGroup(3).join();

            for (long amount = 1; amount <= 90; amount++) {
                first.transfer(100, amount % 10 == 0 ? 201 : 200, amount);
                if (amount % 30 == 15) {
                    cluster.stop(amount / 30 + 1);
                    addRelay(cluster.restart(amount / 30 + 1));
                }
            }
            for (long amount = 1; amount < 90; amount += amount % 10 == 9 ? 2 : 1) {
                assertEquals(new Receipt(200, amount), nextNew());
            }
            first.transfer(100, 300, 1_000);
            first.transfer(100, 400, 1);
            client.createGroup(4, List.of(2L)).join();

            long executed = 90 * 91 / 2 - 450;
            while (first.balance(100) != -executed) {
                assertEquals(executed, second.balance(200));
            }
        }
    }

    /** The restored group has forgotten calls, and must not give its next ones their ids. */
    @Tag("e2e")
    @Test
    void restoredSenderLosesNoLaterCall(@TempDir Path home) throws Exception {
        try (EmbeddedGroupCluster cluster = startHosts(home.resolve("hosts"));
                GroupClient client = new GroupClient(cluster.connectOptions().withTimeout(Duration.ofMinutes(1)))) {
            Payments first = open(client, 1);
            Payments second = open(client, 2);
            String endpoints = "--endpoints="
                    + cluster.servers().stream()
                            .map(it -> it.clientAddress().toString())
                            .collect(Collectors.joining(","));
            first.transfer(100, 200, 1);
            Shell.run("snapshot", "save", home + "/backup", "--group=1", endpoints)
                    .expect(0);
            first.transfer(100, 200, 10);
            assertEquals(List.of(new Receipt(200, 1), new Receipt(200, 10)), List.of(nextNew(), nextNew()));

            Shell.run("snapshot", "restore", home + "/backup", "--replace", endpoints)
                    .expect(0);
            try (GroupClient fresh = new GroupClient(cluster.connectOptions().withTimeout(Duration.ofMinutes(1)))) {
                ServiceClient.of(Payments.class, fresh.group(1)).blocking().transfer(100, 200, 100);
            }

            assertEquals(new Receipt(200, 100), nextNew());
            assertEquals(111, second.balance(200));
        }
    }

    private EmbeddedGroupCluster startHosts(Path home) throws IOException {
        EmbeddedGroupCluster cluster =
                EmbeddedGroupCluster.start(home, 3, (id, host) -> host.stateMachines(group -> SERVICE.inMemory()));
        cluster.servers().forEach(this::addRelay);
        return cluster;
    }

    private Relay relay() {
        return Relay.of(SERVICE).to(RECEIPTS, (id, receipt) -> print(id, receipt));
    }

    private void addRelay(GroupServer host) {
        Relay relay = Relay.of(SERVICE).to(RECEIPTS, (id, receipt) -> print(id, receipt));
        host.addLeadershipListeners(relay.on(host.client()));
    }

    private void print(UUID id, Receipt receipt) {
        delivered.add(Map.entry(id, receipt));
    }

    private static Payments open(GroupClient client, long group) {
        client.createGroup(group, List.of(1L, 2L, 3L)).join();
        Payments payments =
                ServiceClient.of(Payments.class, client.group(group)).blocking();
        payments.open(100 * group, 0);
        return payments;
    }

    /** Skips repetitions, which must have the id of their message. */
    private Object nextNew() throws InterruptedException {
        while (true) {
            Map.Entry<UUID, Object> next = delivered.take();
            Object earlier = seen.putIfAbsent(next.getKey(), next.getValue());
            if (earlier == null) {
                return next.getValue();
            }
            assertEquals(earlier, next.getValue());
        }
    }
}
