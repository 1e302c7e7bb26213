package dev.seaworthy.junit.typed;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.ForwardingEvaluator;
import dev.seaworthy.sim.application.Mistake;
import dev.seaworthy.sim.application.MonitoredMachine;
import dev.seaworthy.sim.application.ViolationException;
import dev.seaworthy.typed.runtime.CallObserver;
import dev.seaworthy.typed.runtime.CallOutcome;
import dev.seaworthy.typed.runtime.Execution;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.store.State;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An outcome with all that its call depended on, so that a replica can repeat it.
 *
 * @param byPreviousCode whether the leader ran the code before an upgrade
 */
record EvaluatedCall(Evaluator.Basis basis, Evaluator.Call call, boolean byPreviousCode, byte[] outcome) {
    /** A batch whose outcomes are encoded instances of this record. */
    static Evaluator.Batch recording(Evaluator.Batch batch, Evaluator.Basis basis, boolean byPreviousCode) {
        return new ForwardingEvaluator.ForwardingBatch(() -> batch) {
            @Override
            public void open(List<Evaluator.Pending> pending) {
                super.open(pending.stream()
                        .map(it -> new Evaluator.Pending(
                                it.index(), decode(it.outcome()).outcome()))
                        .toList());
            }

            @Override
            public byte[] evaluate(Evaluator.Call sent) {
                Evaluator.Call call = sent.timerId() != null
                        ? sent
                        : new Evaluator.Call(
                                CheckedMachine.withCallerOfScript(sent.request()), null, sent.seed(), sent.timedOut());
                byte[] outcome = super.evaluate(call);
                return outcome == null ? null : new EvaluatedCall(basis, call, byPreviousCode, outcome).encode();
            }
        };
    }

    private byte[] encode() {
        return Encodable.toBytes(out -> {
            out.writeInt(basis.version());
            out.writeLong(basis.term());
            out.writeLong(basis.epochMillis());
            out.writeBoolean(call.timerId() != null);
            if (call.timerId() != null) {
                Encodable.writeString(out, call.timerId());
            } else {
                Encodable.writeBytes(out, call.request());
            }
            out.writeLong(call.seed().high());
            out.writeLong(call.seed().low());
            out.writeBoolean(call.timedOut());
            out.writeBoolean(byPreviousCode);
            out.write(outcome);
        });
    }

    static EvaluatedCall decode(byte[] bytes) {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            Evaluator.Basis basis = new Evaluator.Basis(in.readInt(), in.readLong(), in.readLong());
            boolean isTimer = in.readBoolean();
            Evaluator.Call call = new Evaluator.Call(
                    isTimer ? null : Encodable.readBytes(in),
                    isTimer ? Encodable.readString(in) : null,
                    new StateDigest(in.readLong(), in.readLong()),
                    in.readBoolean());
            return new EvaluatedCall(basis, call, in.readBoolean(), in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs the call again, on the state before its outcome. */
    Repetition repeatOn(MemoryMachine machine) {
        Repetition repetition = new Repetition(this);
        Evaluator.Batch batch = machine.evaluator(repetition).begin(basis, failure -> repetition.failure = failure);
        batch.open(List.of());
        repetition.outcome = CallOutcome.decode(batch.evaluate(call));
        batch.close();
        return repetition;
    }

    /** What the newest code has done for the call. */
    static final class Repetition implements CallObserver {
        private final EvaluatedCall original;
        private final List<Consumer<CallChecker>> observed = new ArrayList<>();
        private CallOutcome outcome;
        private boolean isPostponed;

        /** Null unless the rules have answered. */
        private Execution execution;

        /** Null unless the call has failed. */
        private CallFailure failure;

        private Repetition(EvaluatedCall original) {
            this.original = original;
        }

        @Override
        public void onAnswered(Execution answered, Execution.Result result) {
            execution = answered;
            isPostponed = result.isPostponed();
            observed.add(checker -> checker.onAnswered(answered, result));
        }

        @Override
        public void onFailed(Invocation call, CallFailure failure, boolean isAnswered) {
            observed.add(checker -> checker.onFailed(call, failure, isAnswered));
        }

        /** @param after the state that the original outcome has left */
        void check(CallChecker checker, State after) {
            if (observed.isEmpty() && failure != null && failure.thrown() != null) {
                throw new ViolationException(
                        MonitoredMachine.ANSWERS,
                        "THREW",
                        "a timer's call of " + failure.method() + " cannot be read: " + failure.description(),
                        failure.thrown());
            }
            CallOutcome logged = CallOutcome.decode(original.outcome());
            String difference = differenceFrom(logged);
            if (difference.isEmpty() || execution == null && !observed.isEmpty()) {
                observed.forEach(it -> it.accept(checker));
            } else if (original.byPreviousCode() && isPostponed) {
                // Waiting for the upgrade is always safe, so the answer of the earlier code is the one to check.
                checker.onAnswered(execution, logged.asResult(execution.state().position(), after));
            } else if (original.byPreviousCode() && execution != null) {
                checker.onCorrected(execution, after);
            } else if (!original.byPreviousCode()) {
                throw Mistake.NONDETERMINISTIC.exception(
                        (execution == null ? logged.method() : CallFormatter.format(execution.invocation()))
                                + ", repeated on the same state," + difference);
            }
        }

        /** Continues a sentence about the repeated call; empty if it has done the same. */
        private String differenceFrom(CallOutcome logged) {
            if (!Arrays.equals(outcome.reply(), logged.reply())) {
                return insteadOf(" answered ", answerOf(outcome), answerOf(logged));
            } else if (!outcome.effects().equals(logged.effects())) {
                return insteadOf(" had the effects ", outcome.effects(), logged.effects());
            }
            return rowsOf(outcome).equals(rowsOf(logged))
                    ? ""
                    : insteadOf(" wrote ", valuesOf(outcome), valuesOf(logged));
        }

        private static String insteadOf(String verb, Object actual, Object expected) {
            int differsAt = Math.max(
                    0,
                    Arrays.mismatch(
                            actual.toString().toCharArray(), expected.toString().toCharArray()));
            return verb + CallFormatter.around(actual.toString(), differsAt) + " instead of "
                    + CallFormatter.around(expected.toString(), differsAt);
        }

        private static String answerOf(CallOutcome outcome) {
            return new String(outcome.reply(), 1, outcome.reply().length - 2, StandardCharsets.UTF_8);
        }

        private static List<ByteBuffer> rowsOf(CallOutcome outcome) {
            return outcome.changesOfCall().stream()
                    .flatMap(it -> Stream.of(ByteBuffer.wrap(it.key()), ByteBuffer.wrap(it.value())))
                    .toList();
        }

        private static List<String> valuesOf(CallOutcome outcome) {
            return outcome.changesOfCall().stream()
                    .map(it -> new String(it.key(), StandardCharsets.UTF_8)
                                    .replaceAll("\\p{Cntrl}", " ")
                                    .strip() + "=" + new String(it.value(), StandardCharsets.UTF_8))
                    .toList();
        }
    }
}
