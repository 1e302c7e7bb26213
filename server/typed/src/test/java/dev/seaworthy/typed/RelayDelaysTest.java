package dev.seaworthy.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.typed.outbox.RelayScheduler;
import dev.seaworthy.typed.outbox.RelayThreads;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a relay waits for. Its timers fire only when the test lets them. */
class RelayDelaysTest implements RelayScheduler {
    interface Notices {
        Outbox<String> MAILS = Outbox.of("mails", String.class);
        Outbox<String> AUDITS = Outbox.of("audits", String.class);

        void send(String text);
    }

    record Rules(Transaction tx) implements Notices {
        static final Service<Notices> SERVICE = Service.of(Notices.class, Rules::new);

        @Override
        public void send(String text) {
            tx.send(AUDITS, text);
            tx.send(MAILS, text);
        }
    }

    private final Driver driver = new Driver(Rules.SERVICE.inMemory());
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> mails = new ArrayList<>();
    private String hanging = "";
    private boolean isMailDown;

    private final LeadershipListener relay = Relay.of(Rules.SERVICE)
            .to(Notices.AUDITS, (_, _) -> {})
            .to(Notices.MAILS, (_, text) -> {
                if (isMailDown) {
                    throw new IOException("down");
                }
                mails.add(text);
            })
            .on(_ -> driver, this)
            .apply(1);

    RelayDelaysTest() {
        driver.hasOutcomes = true;
        driver.client(Notices.class).send("tea");
    }

    private void lead(long term) {
        relay.onLeadershipGained(term);
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
    }

    @Test
    void newLeaderDoesNotWaitForTheBackoffOfAnEarlierTerm() {
        isMailDown = true;
        lead(1);
        relay.onLeadershipLost(1);
        isMailDown = false;

        lead(3);

        assertEquals(List.of("tea"), mails);
    }

    @Test
    void handlerThatHangsIsReportedAndDelaysNoOtherOutbox() {
        hanging = "audits";
        lead(1);
        assertEquals(List.of("tea"), mails);

        List.copyOf(timers).forEach(Runnable::run);

        assertTrue(
                warnings.getFirst().contains("the outbox audits of group 1 waits for its handler"), warnings::toString);
    }

    @Test
    void handlersThatTakeAllThreadsOfTheirOutboxLeaveThoseOfAnother() {
        RelayThreads threads = new RelayThreads();
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<Boolean> delivered = new CompletableFuture<>();
        try {
            IntStream.range(0, 100).forEach(_ -> threads.runHandler("audits", released::join));
            threads.runHandler("mails", () -> delivered.complete(true));
            assertTrue(delivered.completeOnTimeout(false, 30, TimeUnit.SECONDS).join());
        } finally {
            released.complete(null);
        }
    }

    @Override
    public void execute(Runnable step) {
        steps.add(step);
    }

    @Override
    public void schedule(long millis, Runnable step) {
        timers.add(step);
    }

    @Override
    public void runHandler(String outbox, Runnable handler) {
        if (!outbox.equals(hanging)) {
            handler.run();
        }
    }

    @Override
    public void warn(String line, Throwable cause) {
        warnings.add(line);
    }
}
