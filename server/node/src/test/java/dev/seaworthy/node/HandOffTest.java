package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaService;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.host.WorkBudget;
import dev.seaworthy.node.runtime.CallbackExecutor;
import dev.seaworthy.node.runtime.Inbox;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Explores the interleavings of the hand-offs between the replica's loop and other threads, with Lincheck. */
@SuppressWarnings("JdkObsolete") // Racing threads append to the StringBuffers.
@Tag("e2e")
class HandOffTest {
    private static final int INTERLEAVINGS = Integer.getInteger("seaworthy.interleavings", Depth.of(10, 100));

    /** Runs each task on its own thread, and waits for all. */
    private static void race(Runnable... tasks) {
        List<Thread> threads = new ArrayList<>();
        for (Runnable task : tasks) {
            Thread thread = new Thread(task);
            threads.add(thread);
            thread.start(); // Lincheck would miss a start through a method reference.
        }
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Test
    void inboxLosesNoWakeUpAndResumesAPausedReader() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Inbox<Replica> inbox = new Inbox<>(1, Runnable::run);
            AtomicBoolean woken = new AtomicBoolean();
            AtomicInteger taken = new AtomicInteger();
            AtomicInteger paused = new AtomicInteger();
            inbox.onArrival(() -> woken.set(true));
            Runnable turn = () -> {
                if (woken.getAndSet(false)) {
                    taken.addAndGet(inbox.drain(new ArrayList<>(), paused::decrementAndGet)
                            .size());
                }
            };
            race(
                    () -> {
                        inbox.add(replica -> {});
                        turn.run();
                    },
                    () -> inbox.addRequest(replica -> {}),
                    () -> paused.addAndGet(inbox.addFrame(ByteBuffer.allocate(2), frame -> {}) ? 0 : 1));
            turn.run();
            assertEquals(3, taken.get());
            assertEquals(0, paused.get());
        });
    }

    @Test
    void callbacksRunOnceInOrderAndOneAtATime() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            CallbackExecutor callbacks = new CallbackExecutor(Runnable::run);
            AtomicBoolean running = new AtomicBoolean();
            AtomicBoolean overlapped = new AtomicBoolean();
            StringBuffer order = new StringBuffer();
            Consumer<String> submit = name -> {
                callbacks.add(() -> {
                    overlapped.compareAndSet(false, running.getAndSet(true));
                    order.append(name);
                    running.set(false);
                });
                callbacks.flush();
            };
            race(
                    () -> {
                        submit.accept("a");
                        submit.accept("b");
                    },
                    () -> submit.accept("x"));
            assertFalse(overlapped.get());
            assertTrue(List.of("xab", "axb", "abx").contains(order.toString()), order::toString);
        });
    }

    @Test
    void backlogKeepsItsBoundAndEndsEmpty() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            Backlog backlog = new Backlog(2, 15);
            AtomicInteger admitted = new AtomicInteger();
            AtomicBoolean exceeded = new AtomicBoolean();
            Runnable request = () -> {
                if (backlog.enter(10)) {
                    exceeded.compareAndSet(false, admitted.incrementAndGet() > 1);
                    admitted.decrementAndGet();
                    backlog.leave(10);
                    backlog.answered();
                }
            };
            race(request, request);
            assertFalse(exceeded.get());
            assertEquals(0, backlog.count());
            assertEquals(0, backlog.bytes());
        });
    }

    @Test
    void requestThatRacesWithTheEndOfTheLoopGetsOneTruthfulOutcome() {
        for (boolean answers : List.of(true, false)) {
            Lincheck.runConcurrentTest(INTERLEAVINGS, () -> requestAgainstEnd(answers));
        }
    }

    private static void requestAgainstEnd(boolean answers) {
        Inbox<Replica> inbox = new Inbox<>(1, Runnable::run);
        CallbackExecutor callbacks = new CallbackExecutor(Runnable::run);
        var ends = new PendingRequests.FailureOutcomes<>(
                reason -> reason == Reason.STOPPED ? "stopped" : "overloaded", () -> "lost");
        PendingRequests<Replica, String> requests = new PendingRequests<>(inbox, callbacks, ends, 1, 1);
        AtomicReference<String> expected = new AtomicReference<>("stopped");
        AtomicReference<CompletableFuture<String>> outcome = new AtomicReference<>();
        race(
                () -> outcome.set(requests.submit(1, (replica, reply) -> {
                    expected.set(answers ? "done" : "lost");
                    if (answers) {
                        reply.accept("done");
                    }
                })),
                () -> {
                    inbox.drain(new ArrayList<>(), () -> {}).forEach(input -> input.accept(null));
                    inbox.close();
                    requests.endAll();
                    callbacks.finish();
                });
        assertEquals(expected.get(), outcome.get().getNow("none"));
        // A second outcome would leave the backlog twice.
        assertEquals(0, requests.count());
    }

    @Test
    void inputRunsOnceBeforeTheServiceStopsExactlyIfItWasAccepted() {
        Lincheck.runConcurrentTest(INTERLEAVINGS, () -> {
            StringBuffer steps = new StringBuffer();
            Inbox<Replica> inbox = new Inbox<>(1, Runnable::run);
            ServiceChannel channel = new ServiceChannel(new IdleService(() -> steps.append("stop")));
            channel.attach(inbox, new CallbackExecutor(Runnable::run));
            AtomicBoolean accepted = new AtomicBoolean();
            race(() -> accepted.set(channel.post(() -> steps.append("input, "))), () -> {
                inbox.drain(new ArrayList<>(), () -> {}).forEach(input -> input.accept(null));
                inbox.close();
                channel.close();
            });
            assertEquals(accepted.get() ? "input, stop" : "stop", steps.toString());
        });
    }

    private record IdleService(Runnable onStop) implements ReplicaService {
        @Override
        public void start(Replica replica, Transport transport, long now) {}

        @Override
        public void receive(ByteBuffer frame) {}

        @Override
        public void run(long now, WorkBudget budget) {}

        @Override
        public long nextDeadlineNanos() {
            return Long.MAX_VALUE;
        }

        @Override
        public void stop() {
            onStop.run();
        }
    }
}
