package dev.seaworthy.cli;

import static dev.seaworthy.cli.ReleasedOrders.Rules.ON_HOSTS;
import static dev.seaworthy.cli.ReleasedOrders.Rules.ON_MEMBERS;
import static dev.seaworthy.cli.ReleasedServicesTest.startHost;
import static dev.seaworthy.cli.ReleasedServicesTest.startMember;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.ReleasedOrders.Order;
import dev.seaworthy.cli.node.Nodes;
import dev.seaworthy.service.GroupServer;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.typed.ParkedTimer;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** As {@link ReleasedDataTest}, for the indexes, idempotency keys, timers and outboxes of {@link ReleasedOrders}. */
@Timeout(300)
@Tag("e2e")
@ParameterizedClass
@ValueSource(strings = {"in-memory", "on-disk"})
class ReleasedOrdersTest {
    private final String kind;
    private final BlockingQueue<Order> mails = new LinkedBlockingQueue<>();

    @TempDir
    Path home;

    ReleasedOrdersTest(String kind) {
        this.kind = kind;
    }

    @BeforeEach
    void unpack() throws IOException {
        ReleasedDataTest.unzip(ReleasedDataTest.SIXTH.resolve("orders.zip"), home);
    }

    @Test
    void memberKeepsItsState() throws Exception {
        assertMember(home.resolve("member-" + kind), Nodes.freeAddresses(1).get(0));
    }

    @Test
    void backupOfAMemberKeepsItsState() throws Exception {
        String peer = ReleasedDataTest.restore(home.resolve("backup-member-" + kind), home.resolve("new"));
        assertMember(home.resolve("new/node-1/data"), peer);
    }

    @Test
    void hostWithAMigratedLogKeepsItsState() throws Exception {
        Path data = home.resolve("host-" + kind);
        assertTrue(
                Files.readString(data.resolve("identity")).contains(kind.equals("on-disk") ? "format 9" : "format 4"));
        try (GroupServer host = startHost(ON_HOSTS, kind, data)) {
            assertGroups(host);
        }
    }

    @Test
    void backupOfAllGroupsKeepsTheirState() throws Exception {
        try (GroupServer host = startHost(ON_HOSTS, kind, home.resolve("new"))) {
            Shell.run(
                            "snapshot",
                            "restore",
                            home + "/backup-host-" + kind,
                            "--timeout=60s",
                            "--endpoints=" + host.clientAddress())
                    .expect(0);
            assertGroups(host);
        }
    }

    private void assertMember(Path data, String peer) throws Exception {
        try (RaftServer server = startMember(ON_MEMBERS, kind, data, peer)) {
            server.addLeadershipListener(relay(ON_MEMBERS).on(server));
            assertOrders("member", ServiceClient.of(ReleasedOrders.class, server));
        }
    }

    private void assertGroups(GroupServer host) throws Exception {
        host.addLeadershipListeners(relay(ON_HOSTS).on(host.client()));
        assertOrders(
                "host", ServiceClient.of(ReleasedOrders.class, host.client().group(7)));

        ReleasedOrders receiver =
                ServiceClient.of(ReleasedOrders.class, host.client().group(8)).blocking();
        while (receiver.unpaid("bob").size() < 2) {
            Thread.sleep(20);
        }
        assertEquals(
                List.of("sent 1", "sent 2"),
                receiver.unpaid("bob").stream().map(Order::code).toList());
    }

    private Relay relay(Service<ReleasedOrders> service) {
        return Relay.of(service).to(ReleasedOrders.MAILS, (id, order) -> {
            if (order.customer().equals("ann")) {
                mails.add(order);
            }
        });
    }

    /** What has the number 1 was written before the snapshot, and what has the number 2 after it. */
    private void assertOrders(String server, ServiceClient<ReleasedOrders> client) throws Exception {
        ReleasedOrders orders = client.blocking();
        List<Order> placed = List.of(mails.take(), mails.take(), mails.take(), mails.take());
        assertEquals(
                Files.readAllLines(home.resolve("answers-" + server + "-" + kind)),
                placed.stream().map(Order::toString).toList());
        List<Order> open = List.of(placed.get(0), placed.get(2));
        assertEquals(open, orders.unpaid("ann"));
        assertEquals(
                List.of("pay late 1", "pay late 2"),
                client.parkedTimers().stream().map(ParkedTimer::id).toList());

        for (int n = 1; n <= 2; n++) {
            assertEquals(
                    open.get(n - 1),
                    client.withIdempotencyKey("key " + n).blocking().place("open " + n, "ann"));
            assertTrue(orders.willBePaid("open " + n));
            String taken = "paid " + n;
            assertThrows(RejectedException.class, () -> orders.place(taken, "eve"));
            assertTrue(orders.place("late " + n, "eve").id() > placed.getLast().id());
            assertTrue(client.retryTimer("pay late " + n));
        }
        while (!orders.unpaid("eve").isEmpty()) {
            Thread.sleep(20);
        }
        assertEquals(List.of(), client.parkedTimers());
        assertEquals(open, orders.unpaid("ann"));
    }
}
