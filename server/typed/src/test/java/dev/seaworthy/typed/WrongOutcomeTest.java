package dev.seaworthy.typed;

import static dev.seaworthy.typed.Sandbox.TEXTS;
import static dev.seaworthy.typed.Sandbox.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.store.StateVerifier;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A leader evaluates its second call as if the first had not happened. */
class WrongOutcomeTest {
    private final Sandbox box = new Sandbox();
    private final CommandHandler leader = box.service.inMemory();

    private byte[] evaluatePut(String text) {
        box.driver.hasOutcomes = true;
        box.command(tx -> {});
        box.code = tx -> tx.put(TEXTS, text, text);
        byte[] command = box.driver.commands.getLast().replace('\'', '"').getBytes(UTF_8);
        Evaluator.Batch batch = Evaluator.of(leader).begin(new Evaluator.Basis(1, 7, 0), failure -> {});
        batch.open(List.of());
        byte[] outcome = batch.evaluate(
                new Evaluator.Call(new AuthenticatedRequest("", command).encode(), null, new StateDigest(0, 0), false));
        batch.close();
        return outcome;
    }

    private void apply(CommandHandler replica, byte[] outcome) throws Exception {
        ((EvaluatingHandler) replica).applyOutcome(box.driver, null, new ByteArrayInputStream(outcome));
    }

    @Test
    void onlyTheLeaderHaltsAndTheFollowerKeepsATrueDigest() throws Exception {
        byte[] first = evaluatePut("first");
        byte[] second = evaluatePut("second");

        apply(leader, first);
        assertFails("this replica has run", () -> apply(leader, second));

        CommandHandler follower = box.service.inMemory();
        apply(follower, first);
        apply(follower, second);
        StateVerifier.verify(((MemoryMachine) follower).state().rows());
        box.driver.machine = follower;
        box.query(tx -> assertEquals(Optional.of("second"), tx.get(TEXTS, "second")));
    }
}
