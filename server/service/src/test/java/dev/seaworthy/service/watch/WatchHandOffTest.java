package dev.seaworthy.service.watch;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.watch.WatchCommand;
import dev.seaworthy.server.watch.WatchLimits;
import dev.seaworthy.server.watch.WatchReply;
import dev.seaworthy.server.watch.WatchStream;
import dev.seaworthy.service.ops.Meters;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Explores the interleavings of the replica's thread with the watch thread, with Lincheck. */
@Tag("e2e")
class WatchHandOffTest {
    private static final int INTERLEAVINGS = Integer.getInteger("seaworthy.interleavings", Depth.of(10, 100));
    private static final byte[] KEY = {'k'};
    private static final WatchLimits LIMITS = WatchLimits.of(1 << 20, TimeUnit.MINUTES.toNanos(10));
    private static final WatchCommand CREATE =
            new WatchCommand.Create(0, KeyRange.single(KEY), 0, WatchCommand.Options.DEFAULT);

    /** Hidden from Lincheck, which fails when it walks through objects that refer to the JDK's lambdas. */
    private static final class Fixtures {
        private static final Meters METERS = new Meters();
        private static final WatchBufferMeters BUFFERS = new WatchBufferMeters(1 << 20, METERS);
        private static final List<StoreView> VIEWS = history();

        static List<StoreView> views() {
            return VIEWS;
        }

        static WatchBufferMeters buffers() {
            return BUFFERS;
        }

        static Meters meters() {
            return METERS;
        }
    }

    /** Runs its tasks when it is asked to. Its timers, which are minutes away, never fire. */
    private static final class ManualExecutor extends ScheduledThreadPoolExecutor {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

        ManualExecutor() {
            super(1);
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return null;
        }

        void drain() {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
        }
    }

    /** Follows the revision up to which the watch has received every event. */
    private static final class Client implements WatchStream {
        private long revision;

        @Override
        public void send(WatchReply reply) {
            if (reply instanceof WatchReply.Events batch) {
                batch.events().forEach(event -> revision = event.revision() == revision + 1 ? revision + 1 : -1);
            } else {
                revision = reply instanceof WatchReply.Created ? reply.revision() : -1;
            }
        }

        @Override
        public boolean hasCredit() {
            return true;
        }

        @Override
        public void flush() {}

        @Override
        public void readNext() {}

        @Override
        public void complete() {}

        @Override
        public void abort() {}
    }

    private static List<StoreView> history() {
        KvStateMachine machine = new KvStateMachine();
        List<StoreView> views = new ArrayList<>(List.of(machine.view()));
        Put put = new Put(KEY, KEY, false);
        for (KvCommand command : List.of(put, put, new Compact(3), put)) {
            machine.apply(views.size(), 0, KvCodec.encode(command));
            views.add(machine.view());
        }
        return views;
    }

    @Test
    void watchThatIsCreatedDuringWritesAndACompactionMissesNoLaterEvent() {
        new ModelCheckingOptions()
                .iterations(1)
                .invocationsPerIteration(INTERLEAVINGS)
                .threads(1)
                .actorsPerThread(1)
                .actorsBefore(0)
                .actorsAfter(0)
                .minimizeFailedScenario(false)
                // The first run instruments classes, which exceeds the default on a busy machine.
                .invocationTimeout$lincheck(300_000)
                .addGuarantee(
                        forClasses(WatchHandOffTest::isIrrelevant).allMethods().ignore())
                .sequentialSpecification(Gapless.class)
                .check(Member.class);
    }

    /** Interleavings inside these classes do not matter: their objects are immutable, or used by one thread. */
    private static boolean isIrrelevant(String className) {
        return className.startsWith("dev.seaworthy.kv.")
                || className.equals(Fixtures.class.getName())
                || className.equals(Meters.class.getName());
    }

    /** The only acceptable result: the last revision of the history. */
    public static final class Gapless {
        public long watchDuringWrites() {
            return 4;
        }
    }

    /** Runs a member's two threads. */
    public static final class Member {
        @Operation
        public long watchDuringWrites() throws InterruptedException {
            List<StoreView> views = Fixtures.views();
            ManualExecutor watchThread = new ManualExecutor();
            WatchDispatcher dispatcher =
                    new WatchDispatcher(views.get(0), watchThread, LIMITS, Fixtures.buffers(), Fixtures.meters());
            Client client = new Client();
            dispatcher.submit((core, nowNanos) -> {
                core.open(client, Credentials.Verified.ANONYMOUS);
                core.onCommand(nowNanos, client, CREATE);
            });
            Runnable replica = () -> {
                for (int i = 1; i < views.size(); i++) {
                    dispatcher.onStoreChanged(views.get(i - 1), views.get(i));
                }
            };
            Thread thread = new Thread(replica);
            thread.start();
            watchThread.drain();
            thread.join();
            watchThread.drain();
            return client.revision;
        }
    }
}
