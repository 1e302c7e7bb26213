package dev.seaworthy.junit.typed;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.sim.testing.Workload;
import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.runtime.Contract;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.Reply;
import dev.seaworthy.typed.runtime.Request;
import dev.seaworthy.typed.runtime.ServiceMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns scripts into single calls. A script runs with the answers that it has got so far, and is stopped at its first
 * call without one. Its progress travels with that call.
 *
 * @param callers the names of the clients, in turn; none if they are anonymous
 * @param outboxes those of the service. Clients also deliver their messages between their scripts
 */
record ScriptedWorkload<S>(
        Class<S> type, List<ServiceSimulation.Script<S>> scripts, List<String> callers, List<Declaration> outboxes)
        implements Workload {
    /** How many scripts in a row may end without a call. */
    private static final int EMPTY_SCRIPTS_MAX = 1_000;

    /** An error, so that a script's handlers let it pass. */
    private static final class SuspendedError extends Error {
        private static final long serialVersionUID = 1;

        SuspendedError() {
            super(null, null, false, false);
        }
    }

    /** Decodes the answer of a call, and keeps it for the rest of its script. */
    private static final class Step implements Function<byte[], Object> {
        private final Turn start;
        private final List<Step> earlier;
        private final Invocation invocation;
        private byte[] answer;

        Step(Turn start, List<Step> earlier, Invocation invocation) {
            this.start = start;
            this.earlier = earlier;
            this.invocation = invocation;
        }

        @Override
        public Object apply(byte[] bytes) {
            answer = bytes;
            return CallFormatter.format(Reply.decode(invocation.method(), bytes));
        }
    }

    /** Null for a call that no script has made, such as a closing one. */
    static Invocation invocationOf(Call call) {
        return call.answer() instanceof Step step ? step.invocation : null;
    }

    /** Whether an answered call of a script has returned normally. */
    static boolean hasSucceeded(Call call) {
        Step step = (Step) call.answer();
        return Reply.decode(step.invocation.method(), step.answer).failure() == null;
    }

    @Override
    public Call next(Turn turn) {
        if (turn.lastCall() != null
                && turn.lastCall().answer() instanceof Step last
                && turn.number() == last.start.number() + last.earlier.size() + 1) {
            Call next = new Replay(
                            last.start.fromStart(),
                            Stream.concat(last.earlier.stream(), Stream.of(last))
                                    .toList())
                    .run();
            if (next != null) {
                return next;
            }
        }
        Call ofRelay = outboxes.isEmpty() ? null : RelayCalls.next(turn, outboxes);
        return ofRelay != null
                ? ofRelay
                : Objects.requireNonNull(new Replay(turn.fromStart(), List.of()).run(), "the scripts make no call");
    }

    private final class Replay {
        private final Turn turn;
        private final List<Step> answered;
        private final List<Exception> failures = new ArrayList<>();
        private int calls;
        private Call next;

        Replay(Turn turn, List<Step> answered) {
            this.turn = turn;
            this.answered = answered;
        }

        /** Returns the first call without an answer; null if the script ends. */
        Call run() {
            S service = type.cast(Contract.of(type).proxy(this::answer));
            try {
                for (int i = 0; i < EMPTY_SCRIPTS_MAX && calls == 0 && next == null; i++) {
                    turn.oneOf(scripts).run(service, turn);
                }
            } catch (SuspendedError expected) {
                return next;
            } catch (Exception e) {
                if (!failures.contains(e)) {
                    throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
                }
            }
            return next;
        }

        private Object answer(Invocation call) throws Exception {
            if (calls == answered.size()) {
                // A finally block may make another call.
                next = next == null ? encode(call) : next;
                throw new SuspendedError();
            }
            Reply reply = Reply.decode(call.method(), answered.get(calls++).answer);
            if (reply.failure() != null) {
                failures.add(reply.failure());
                throw reply.failure();
            }
            return reply.result();
        }

        private Call encode(Invocation call) {
            Request.Encoded request = new Request(call).encode(Contract.of(type));
            return new Call(
                    call.method().kind() == ServiceMethod.Kind.COMMAND,
                    CallFormatter.format(call),
                    null,
                    null,
                    new AuthenticatedRequest(
                                    callers.isEmpty() ? "" : callers.get(turn.client() % callers.size()),
                                    request.bytes())
                            .encode(),
                    new Step(turn, answered, call),
                    request.version());
        }
    }
}
