package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.Ports;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.node.runtime.ApplyTimeSlice;
import dev.seaworthy.node.runtime.CallbackExecutor;
import dev.seaworthy.node.runtime.Inbox;
import dev.seaworthy.node.runtime.MainLoop;
import io.netty.util.concurrent.DefaultEventExecutor;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the loop shares its thread. */
@Timeout(60)
@Tag("slow")
class MainLoopTest {
    private static final Member SELF = new Member(1, 10);

    @TempDir
    Path home;

    @Test
    void burstOfInputsYieldsTheThreadToOtherTasks() throws Exception {
        int burst = 10_000;
        Path data = home.resolve("data");
        RaftNode.format(data, 42, SELF, Configuration.ofVoters(List.of(SELF)));
        Inbox<Replica> inbox = new Inbox<>(1 << 20, Runnable::run);
        DefaultEventExecutor thread = new DefaultEventExecutor();
        try (NodeDisk disk = new NodeDisk(RaftNode.builder().directory(data).identity(42, SELF), inbox::add)) {
            MainLoop<Replica> loop = loop(disk, inbox, thread);
            AtomicInteger handled = new AtomicInteger();
            for (int i = 0; i < burst; i++) {
                inbox.add(replica -> handled.incrementAndGet());
            }
            CompletableFuture<Integer> whenOthersHaveIt = new CompletableFuture<>();
            thread.execute(() -> {
                // This task still occupies the thread, so nothing started here has run yet.
                loop.start();
                thread.execute(() -> whenOthersHaveIt.complete(handled.get()));
            });
            int by = whenOthersHaveIt.get();
            assertTrue(by > 0 && by < burst, "after " + by + " inputs");
            Await.until(() -> handled.get() == burst);
            loop.stop();
            loop.join();
        } finally {
            thread.shutdownGracefully().await();
        }
    }

    @Test
    void replicaIsNotCalledAgainAfterAFailureThatCannotBeDescribed() throws Exception {
        Path data = home.resolve("data");
        RaftNode.format(data, 42, SELF, Configuration.ofVoters(List.of(SELF)));
        Inbox<Replica> inbox = new Inbox<>(1 << 20, Runnable::run);
        DefaultEventExecutor thread = new DefaultEventExecutor();
        try (NodeDisk disk = new NodeDisk(RaftNode.builder().directory(data).identity(42, SELF), inbox::add)) {
            MainLoop<Replica> loop = loop(disk, inbox, thread);
            AtomicInteger calledAgain = new AtomicInteger();
            loop.start();
            inbox.add(replica -> {
                throw new NoMemoryLeft();
            });
            thread.submit(() -> {}).get();
            inbox.add(replica -> calledAgain.incrementAndGet());
            loop.join();
            thread.submit(() -> {}).get();
            assertEquals(0, calledAgain.get());
        } finally {
            thread.shutdownGracefully().await();
        }
    }

    /** Not even its stack trace can be printed. */
    private static final class NoMemoryLeft extends OutOfMemoryError {
        private static final long serialVersionUID = 1L;

        @Override
        public void printStackTrace(PrintWriter out) {
            throw new OutOfMemoryError();
        }
    }

    private static MainLoop<Replica> loop(NodeDisk disk, Inbox<Replica> inbox, DefaultEventExecutor thread) {
        CallbackExecutor callbacks = new CallbackExecutor(Runnable::run);
        NodeObserver observer =
                new NodeObserver(SELF.nodeId(), ReplicaObserver.NONE, NodeListener.NONE, callbacks, members -> {});
        CoreOptions core = new CoreOptions(SELF, Limits.DEFAULT, 1, 0, null, Capabilities.ALL);
        Replica replica = new Replica(
                new ReplicaOptions(core, 1_000, 1 << 20),
                new Ports(disk.log(), disk.snapshots(), (to, frame) -> {}, new CounterMachine(), observer),
                disk.takeRestored());
        ReplicaDriver driver =
                new ReplicaDriver(replica, new NoService(), (to, frame) -> {}, observer, new ApplyTimeSlice(), false);
        return new MainLoop<>(new MainLoop.Parts<>("the end", thread, driver, inbox, callbacks), () -> {}, () -> {});
    }
}
