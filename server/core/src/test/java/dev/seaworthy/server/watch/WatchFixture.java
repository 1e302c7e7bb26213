package dev.seaworthy.server.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.kv.watch.WatcherRegistry;
import dev.seaworthy.server.api.Credentials;
import java.util.ArrayList;
import java.util.List;

/** A store and a watch core with small limits. The test decides when the core's thread runs. */
final class WatchFixture {
    static final WatchLimits LIMITS = new WatchLimits(500, 200, 2, new WatcherRegistry.Buffer(4, 1 << 20), 1000, 50);
    static final WatchBufferLimits BUFFERS =
            new WatchBufferLimits(2000, 100, List.of(new WatchBufferLimits.Reserve(1000, 300, 0)));

    final KvStateMachine machine;
    final WatchCore core;
    /** The replies of all streams, each preceded by the stream's name. */
    final List<String> wire = new ArrayList<>();

    private final ViewQueue views;
    long nowNanos;
    boolean notified;

    WatchFixture(KvStateMachine machine) {
        this(machine, LIMITS, BUFFERS);
    }

    WatchFixture(KvStateMachine machine, WatchLimits limits, WatchBufferLimits buffers) {
        this.machine = machine;
        views = new ViewQueue(machine.view());
        core = new WatchCore(views, limits, buffers);
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static WatchCommand.Create watch(String key, long startRevision, WatchCommand.Options options) {
        return new WatchCommand.Create(0, KeyRange.single(bytes(key)), startRevision, options);
    }

    static WatchCommand.Create watch(String key) {
        return watch(key, 0, WatchCommand.Options.DEFAULT);
    }

    void put(String... keys) {
        for (String key : keys) {
            apply(new Put(bytes(key), bytes("v"), false));
        }
    }

    /** Applies a command without running the core. */
    void apply(KvCommand command) {
        StoreView before = machine.view();
        machine.apply(machine.lastApplied() + 1, 0, KvCodec.encode(command));
        notified |= views.offer(before, machine.view());
    }

    /** Runs the core until nothing is due. */
    void run() {
        if (notified) {
            notified = false;
            core.onStoreChanged(nowNanos);
        }
        while (core.nextDeadlineNanos() <= nowNanos) {
            core.onTime(nowNanos);
        }
    }

    void advance(long nanos) {
        nowNanos += nanos;
        run();
    }

    Client open(String name, Credentials.Verified caller) {
        Client client = new Client(name);
        core.open(client, caller);
        return client;
    }

    Client open() {
        return open("", Credentials.Verified.ANONYMOUS);
    }

    /** A stream whose credit is counted in replies. */
    final class Client implements WatchStream {
        private final String name;
        private final List<String> queued = new ArrayList<>();
        private final List<String> received = new ArrayList<>();
        int credit = Integer.MAX_VALUE;
        boolean readable;
        boolean completed;
        boolean aborted;
        long messageBytesMax = Long.MAX_VALUE;

        private Client(String name) {
            this.name = name;
        }

        Client request(WatchCommand... commands) {
            for (WatchCommand command : commands) {
                assertTrue(readable, "the core has not asked for a request");
                readable = false;
                core.onCommand(nowNanos, this, command);
            }
            return this;
        }

        void grant(int replies) {
            credit += replies;
            core.onCredit(nowNanos, this);
        }

        /** Returns the replies since the last call. */
        List<String> take() {
            List<String> taken = List.copyOf(received);
            received.clear();
            return taken;
        }

        @Override
        public boolean hasCredit() {
            return credit > 0;
        }

        @Override
        public void send(WatchReply reply) {
            credit--;
            queued.add(describe(reply));
        }

        @Override
        public boolean canCarry(WatchReply.Events reply, long bytesMax) {
            return bytesMax <= messageBytesMax;
        }

        @Override
        public void flush() {
            queued.forEach(reply -> wire.add(name + reply));
            received.addAll(queued);
            queued.clear();
        }

        @Override
        public void readNext() {
            readable = true;
        }

        @Override
        public void complete() {
            completed = true;
        }

        @Override
        public void abort() {
            aborted = true;
        }
    }

    /** Events read as "watch id: key and revision ...", other replies as their components. */
    private static String describe(WatchReply reply) {
        if (reply instanceof WatchReply.Events batch) {
            String events = batch.events().stream()
                    .map(event -> new String(event.key(), UTF_8) + event.revision())
                    .collect(joining(" "));
            return batch.watchId() + ": " + events + (batch.fragment() ? " ..." : "");
        }
        return reply.toString().replaceAll("\\w+=", "");
    }
}
