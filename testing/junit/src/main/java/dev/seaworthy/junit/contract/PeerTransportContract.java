package dev.seaworthy.junit.contract;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.host.PeerTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** The contract of {@link PeerTransport}. Messages may be lost, so each is repeated until it arrives. */
public final class PeerTransportContract {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long RESEND_MILLIS = 200;
    private static final int LARGE_BYTES = 4 << 20;

    private PeerTransportContract() {}

    /**
     * The tests. Each fails after a minute if a call blocks or a message never arrives.
     *
     * @param networks gives each test a network of its own: a function that returns a new transport for node 1, 2 or 3
     */
    public static Stream<DynamicTest> tests(Supplier<LongFunction<PeerTransport>> networks) {
        return Stream.of(
                test("every node reaches every other one", networks, PeerTransportContract::allPairs),
                test("messages of any size arrive whole", networks, PeerTransportContract::sizes),
                test("messages sent together stay separate", networks, PeerTransportContract::burst),
                test("an absent node delays nothing", networks, PeerTransportContract::absentNodes),
                test("a restarted node is reached again", networks, PeerTransportContract::restart));
    }

    private static DynamicTest test(
            String name, Supplier<LongFunction<PeerTransport>> networks, ThrowingConsumer<Nodes> check) {
        return DynamicTest.dynamicTest(
                name,
                () -> assertTimeoutPreemptively(TIMEOUT, () -> {
                    try (Nodes nodes = new Nodes(networks.get())) {
                        nodes.start(1);
                        nodes.start(2);
                        check.accept(nodes);
                        nodes.checkReceived();
                    }
                }));
    }

    private static void allPairs(Nodes nodes) throws Exception {
        nodes.start(3);
        for (long node = 1; node <= 3; node++) {
            nodes.deliver(node, node % 3 + 1, 100);
            nodes.deliver(node % 3 + 1, node, 100);
        }
    }

    private static void sizes(Nodes nodes) throws Exception {
        for (int bytes = LARGE_BYTES; bytes > 0; bytes /= 7) {
            nodes.deliver(1, 2, bytes);
        }
    }

    private static void burst(Nodes nodes) throws Exception {
        nodes.deliver(1, 2, 100);
        for (int bytes = 1; bytes <= 500; bytes++) {
            nodes.send(1, nodes.newMessage(2, bytes));
        }
        nodes.deliver(1, 2, 100);
    }

    private static void absentNodes(Nodes nodes) throws Exception {
        for (long absent : new long[] {3, 99}) {
            Message message = nodes.newMessage(absent, 10_000);
            for (int i = 0; i < 2_000; i++) {
                nodes.send(1, message);
            }
        }
        nodes.deliver(1, 2, 100);
    }

    private static void restart(Nodes nodes) throws Exception {
        nodes.deliver(1, 2, 100);
        nodes.running.remove(2L).close();
        nodes.send(1, nodes.newMessage(2, 100));
        nodes.start(2);
        nodes.deliver(1, 2, 100);
        nodes.deliver(2, 1, 100);
    }

    private record Message(long to, byte[] bytes) {
        boolean matches(Message other) {
            return to == other.to && Arrays.equals(bytes, other.bytes);
        }
    }

    private static final class Nodes implements AutoCloseable {
        private final LongFunction<PeerTransport> network;
        private final Map<Long, PeerTransport> running = new TreeMap<>();
        private final BlockingQueue<Message> arriving = new LinkedBlockingQueue<>();
        private final List<Message> sent = new ArrayList<>();

        /** Each message as it was delivered, with the one that was sent. */
        private final List<Map.Entry<Message, Message>> received = new ArrayList<>();

        private final Random random = new Random(1);

        Nodes(LongFunction<PeerTransport> network) {
            this.network = network;
        }

        void start(long node) throws IOException {
            running.put(node, network.apply(node));
            running.get(node).start(bytes -> arriving.add(new Message(node, bytes)));
        }

        Message newMessage(long to, int bytes) {
            Message message = new Message(to, new byte[bytes]);
            random.nextBytes(message.bytes());
            sent.add(message);
            return message;
        }

        void send(long from, Message message) {
            running.get(from).send(message.to(), message.bytes().clone());
        }

        void deliver(long from, long to, int bytes) throws InterruptedException {
            Message message = newMessage(to, bytes);
            send(from, message);
            while (true) {
                Message arrived = arriving.poll(RESEND_MILLIS, TimeUnit.MILLISECONDS);
                if (arrived == null) {
                    send(from, message);
                } else if (identify(arrived).matches(message)) {
                    return;
                }
            }
        }

        private Message identify(Message arrived) {
            Message original = sent.stream()
                    .filter(arrived::matches)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("node " + arrived.to() + " has received "
                            + arrived.bytes().length + " bytes that were not sent to it as one message"));
            received.add(Map.entry(arrived, original));
            return original;
        }

        void checkReceived() {
            arriving.forEach(this::identify);
            assertTrue(
                    received.stream().allMatch(it -> it.getKey().matches(it.getValue())),
                    "an array was changed after the receiver had got it");
        }

        @Override
        public void close() {
            running.values().forEach(PeerTransport::close);
        }
    }
}
