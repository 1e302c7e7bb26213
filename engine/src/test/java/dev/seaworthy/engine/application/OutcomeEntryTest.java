package dev.seaworthy.engine.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.seaworthy.engine.application.ApplicationCommand.EnableOutcomes;
import dev.seaworthy.engine.application.ApplicationCommand.Outcome;
import dev.seaworthy.engine.application.ApplicationCommand.Submit;
import dev.seaworthy.engine.application.ApplicationCommand.Upgrade;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.engine.session.SessionReply.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a replica applies outcomes, whichever leader has appended them. */
class OutcomeEntryTest {
    private static final long SESSION = 2;

    private final Recorder recorder = new Recorder(1);
    private ApplicationStateMachine machine = new ApplicationStateMachine(recorder, ApplicationLimits.DEFAULT);
    private long index;

    @BeforeEach
    void switchAndOpenASession() {
        apply(new EnableOutcomes(false));
        apply(new Submit(1, new SessionCommand.Open(0).encode()));
    }

    @Test
    void outcomeThatDoesNotFollowTheLastOneIsVoidAndLeavesNoAnswer() {
        apply(command(0, 11, 0, 1, "a"));

        assertEquals(0, apply(command(0, 12, 0, 2, "stale")).length);
        assertEquals(Status.APPLIED, statusOf(command(11, 13, 0, 2, "b")));
        assertEquals(List.of("a", "b"), recorder.outcomes);
    }

    @Test
    void repeatedCommandGetsItsAnswerAndMakesTheNextOutcomeVoid() {
        apply(command(0, 11, 0, 1, "a"));

        assertEquals(Status.REPEATED, statusOf(command(11, 12, 0, 1, "again")));
        assertEquals(0, apply(command(12, 13, 0, 2, "on top of it")).length);
        assertEquals(List.of("a"), recorder.outcomes);
    }

    @Test
    void commandOfAnOlderLeaderIsVoidAfterTheSwitch() {
        assertEquals(0, apply(new Submit(1, execute(1).encode())).length);
    }

    @Test
    void partsSurviveASnapshotAndThoseOfADeposedLeaderAreDropped() throws IOException {
        apply(new Outcome(0, 11, 0, null, null, bytes("left over")));
        apply(new Outcome(11, 12, 0, null, null, bytes("a")));
        byte[] snapshot = Encodable.toBytes(machine.snapshot()::writeTo);
        machine = new ApplicationStateMachine(recorder, ApplicationLimits.DEFAULT);
        machine.restore(new ByteArrayInputStream(snapshot));
        apply(command(12, 13, 1, 1, "b"));

        assertEquals(List.of("ab"), recorder.outcomes);
        assertEquals(List.of(), machine.view().outcomes().parts());
    }

    @Test
    void outcomeOfATimerThatIsNotScheduledIsVoid() {
        assertEquals(0, apply(new Outcome(0, 11, 0, null, "\ud800", bytes("a"))).length);
        assertEquals(List.of(), recorder.outcomes);
    }

    @Test
    void highestVersionsOfAStateMachineAreStillUpgrades() {
        machine = new ApplicationStateMachine(new Recorder(Integer.MAX_VALUE), ApplicationLimits.DEFAULT);

        apply(new Upgrade(Integer.MAX_VALUE));

        assertEquals(Integer.MAX_VALUE, machine.view().version());
        assertFalse(machine.view().hasOutcomes());
    }

    private static Outcome command(long base, long id, int partsBefore, long sequence, String outcome) {
        return new Outcome(base, id, partsBefore, execute(sequence), null, bytes(outcome));
    }

    private static SessionCommand.Execute execute(long sequence) {
        return new SessionCommand.Execute(SESSION, sequence, 1, new byte[0]);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Status statusOf(ApplicationCommand entry) {
        return SessionReply.decode(apply(entry)).status();
    }

    private byte[] apply(ApplicationCommand entry) {
        return machine.apply(++index, 0, entry.encode());
    }

    private static final class Recorder implements InMemoryStateMachine, EvaluatingHandler {
        final List<String> outcomes = new ArrayList<>();
        private final int version;

        Recorder(int version) {
            this.version = version;
        }

        @Override
        public int version() {
            return version;
        }

        /** Applying must not use it. */
        @Override
        public Evaluator evaluator() {
            return (Evaluator) Proxy.newProxyInstance(
                    Evaluator.class.getClassLoader(), new Class<?>[] {Evaluator.class}, (proxy, method, arguments) -> {
                        throw new AssertionError(method);
                    });
        }

        @Override
        public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) throws IOException {
            outcomes.add(new String(outcome.readAllBytes(), StandardCharsets.UTF_8));
            return new byte[0];
        }

        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            throw new AssertionError("a command has reached the state machine");
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public SnapshotView snapshot() {
            return out -> {};
        }

        @Override
        public void restore(InputStream in) {}
    }
}
