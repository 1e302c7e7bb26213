package dev.seaworthy.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.session.StateDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class EvaluationTest {
    private final Sandbox box = new Sandbox();
    private final List<CallFailure> failures = new ArrayList<>();
    private final Evaluator.Batch batch =
            Evaluator.of(box.service.inMemory()).begin(new Evaluator.Basis(1, 1, 0), failures::add);

    private void evaluate() {
        batch.open(List.of());
        var _ = batch.evaluate(new Evaluator.Call("[\"run\",[]]".getBytes(UTF_8), null, new StateDigest(1, 2), false));
    }

    @Test
    void interruptByTheRulesDoesNotReachTheNextCall() {
        box.code = tx -> Thread.currentThread().interrupt();
        evaluate();
        assertFalse(Thread.interrupted());
        assertEquals(List.of(), failures);
    }

    @Test
    void callThatWasCancelledBeforeItsTurnDoesNotRun() {
        List<Transaction> runs = new ArrayList<>();
        box.code = runs::add;
        batch.cancel();
        evaluate();
        assertEquals(List.of(), runs);
    }

    @Test
    void publishingIsProgressButReadingARowIsNot() {
        List<Long> progress = new ArrayList<>();
        box.code = tx -> {
            tx.get(Sandbox.TEXTS, "a");
            progress.add(batch.progress());
            tx.publish(Sandbox.EVENTS, 1L);
            progress.add(batch.progress());
        };
        evaluate();
        assertEquals(List.of(0L, 1L), progress);
    }

    @Test
    void replicaThatRunsTimersItselfLogsEverFewerRejectionsAndSurvivesTheirLogging() throws Exception {
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getLogger("dev.seaworthy.typed");
        Handler capture = new Handler() {
            @Override
            public void publish(LogRecord record) {
                if (record.getThrown() != null) {
                    throw new IllegalStateException("a method of the exception has thrown");
                }
                lines.add(record.getMessage());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(capture);
        logger.setUseParentHandlers(false);
        try {
            for (int i = 0; i < 100; i++) {
                box.command(tx -> tx.schedule("t", Duration.ZERO, Sandbox.Calls.class, Sandbox.Calls::ring));
                box.code = tx -> {
                    throw new RejectedException("done");
                };
                box.driver.fire("t");
            }
        } finally {
            logger.setUseParentHandlers(true);
            logger.removeHandler(capture);
        }
        assertEquals(18, lines.size());
        assertTrue(lines.get(17).contains("done (failure 64 of this method"), lines.get(17));
    }
}
