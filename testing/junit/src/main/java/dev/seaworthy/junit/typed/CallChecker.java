package dev.seaworthy.junit.typed;

import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.sim.application.MonitoredMachine;
import dev.seaworthy.sim.application.ViolationException;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.runtime.CallObserver;
import dev.seaworthy.typed.runtime.Effect;
import dev.seaworthy.typed.runtime.Execution;
import dev.seaworthy.typed.runtime.Invocation;
import dev.seaworthy.typed.runtime.Reply;
import dev.seaworthy.typed.runtime.RulesFailedException;
import dev.seaworthy.typed.runtime.ServiceMethod;
import dev.seaworthy.typed.store.State;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Checks the calls of one replica, from its first command on. Not thread safe. */
final class CallChecker implements CallObserver {
    private final Checks checks;
    private final Consumer<String> onSuccess;

    private final Consumer<String> warnings;

    /** Null if there is none, or if it no longer applies. */
    private Object specification;

    /** That of the specification's current call. */
    private Transaction transaction;

    /** @param onSuccess gets the name of each method that returns */
    CallChecker(Checks checks, Consumer<String> onSuccess, Consumer<String> warnings) {
        this.warnings = warnings;
        this.checks = checks;
        this.onSuccess = onSuccess;
        specification = checks.specification() == null
                ? null
                : checks.specification().apply((Transaction) Proxy.newProxyInstance(
                        Transaction.class.getClassLoader(),
                        new Class<?>[] {Transaction.class},
                        (proxy, method, arguments) -> callTransaction(method, arguments)));
    }

    private Object callTransaction(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(transaction, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** The violation for rules that have thrown something unforeseen. */
    static ViolationException bug(Invocation call, Throwable thrown) {
        return new ViolationException(
                MonitoredMachine.ANSWERS,
                "THREW",
                CallFormatter.format(call) + " threw " + Stacks.describe(thrown)
                        + (thrown instanceof UnsupportedOperationException
                                ? ". A collection that was read is unmodifiable: change a copy, and put that"
                                : ". If that is a business error, declare it in the interface,"
                                        + " or throw RejectedException"),
                thrown);
    }

    @Override
    public void onIndexChanged(String name, boolean isReady) {}

    /** Production contains these failures, but the test must still find them. */
    @Override
    public void onFailed(Invocation call, CallFailure failure, boolean isAnswered) {
        if (failure.cause() == CallFailure.Cause.REJECTED) {
            warnings.accept("a timer's call of " + failure.method() + " has thrown a business error, so the timer is"
                    + " logged and parked: if there is nothing to do, return instead");
        } else if (failure.thrown() != null && !isAnswered) {
            throw bug(call, failure.thrown());
        } else if (failure.timerId() != null && failure.cause() == CallFailure.Cause.EXCEPTION) {
            warnings.accept("a timer's call of " + failure.method() + " threw " + Stacks.describe(failure.thrown())
                    + ", which only its wide throws clause allows, so the timer is logged and parked");
        }
    }

    /**
     * The earlier code has done something else than the newest would have. That is a correction, after which the
     * specification no longer knows the state.
     */
    void onCorrected(Execution execution, State actual) {
        abandonSpecification(execution.invocation().method().name() + " behaves differently in the earlier code, at the"
                + " same version");
        checks.invariants().forEach(it -> check(it, execution, actual));
    }

    private void abandonSpecification(String reason) {
        specification = null;
        warnings.accept(reason + ". The specification is not compared after such a call");
    }

    @Override
    public void onAnswered(Execution execution, Execution.Result result) {
        ServiceMethod method = execution.invocation().method();
        Reply actual = Reply.decode(method, result.reply());
        if (actual.failure() instanceof CallFailedException refusal) {
            if (method.kind() == ServiceMethod.Kind.TIMER && !result.isPostponed()) {
                throw new ViolationException(
                        MonitoredMachine.ANSWERS, "TIMER_REFUSED", "the timer " + refusal.getMessage(), null);
            }
            return;
        } else if (actual.failure() == null) {
            onSuccess.accept(method.name());
        }
        if (specification != null) {
            compare(execution, result, actual);
        }
        if (actual.failure() == null && method.kind() != ServiceMethod.Kind.QUERY) {
            checks.invariants().forEach(it -> check(it, execution, result.state()));
        }
    }

    private static void check(Checks.Invariant invariant, Execution execution, State state) {
        Throwable cause = null;
        try {
            if (execution.read(state, invariant.holds()::test)) {
                return;
            }
        } catch (RuntimeException | AssertionError e) {
            cause = e;
        }
        throw new ViolationException(
                "Invariant",
                invariant.name(),
                "'" + invariant.name() + "' does not hold after " + CallFormatter.format(execution.invocation())
                        + (cause == null ? "" : ": " + Stacks.describe(cause)) + ". The state is: "
                        + CallFormatter.abbreviate(execution.definition().dump(state.rows())),
                cause);
    }

    private void compare(Execution execution, Execution.Result result, Reply actual) {
        Execution.Result expected = runSpecification(execution, actual);
        if (expected.isPostponed()) {
            abandonSpecification(
                    "the specification of " + execution.invocation().method().name()
                            + " uses a part of a later version: let it ask tx.version()");
            return;
        }
        Reply reply = Reply.decode(execution.invocation().method(), expected.reply());
        if (reply.failure() == null
                ? !Arrays.equals(expected.reply(), result.reply())
                : !reply.status().equals(actual.status())) {
            throw wrongAnswer(execution, actual, CallFormatter.format(reply), null);
        }
        List<String> unmatched = new ArrayList<>(result.messages());
        for (String message : expected.messages()) {
            if (!unmatched.remove(message)) {
                throw missingEffect(execution, "of sending " + message + ", and has sent " + result.messages());
            }
        }
        for (Effect effect : expected.effects()) {
            if (!result.effects().contains(effect)) {
                throw missingEffect(execution, effect + ", and has " + result.effects());
            } else if (effect instanceof Effect.Schedule timer
                    && expected.timer(timer.timerId()).isPresent()
                    && !expected.timer(timer.timerId()).equals(result.timer(timer.timerId()))) {
                throw missingEffect(
                        execution,
                        effect + " with " + expected.timer(timer.timerId()).orElseThrow() + ", and has it with "
                                + result.timer(timer.timerId()).orElse("a cancellation"));
            }
        }
    }

    private static ViolationException missingEffect(Execution execution, String what) {
        String story = CallFormatter.format(execution.invocation()) + " lacks the effect " + what;
        return new ViolationException(Specification.AS_SPECIFIED, "MISSING_EFFECT", story, null);
    }

    private Execution.Result runSpecification(Execution execution, Reply actual) {
        try {
            return execution.run(opened -> {
                transaction = opened;
                return execution.definition().contract().proxy(call -> {
                    Object result = call.on(specification);
                    if (result == null && actual.failure() != null) {
                        throw wrongAnswer(execution, actual, "success", null);
                    }
                    return result == null ? actual.result() : result;
                });
            });
        } catch (RuntimeException | AssertionError e) {
            Throwable thrown = e instanceof RulesFailedException ? e.getCause() : e;
            throw thrown instanceof ViolationException found
                    ? found
                    : wrongAnswer(execution, actual, Stacks.describe(thrown), thrown);
        }
    }

    /** The first sentence is the headline, so it has only the parts of long answers that differ. */
    private static ViolationException wrongAnswer(Execution execution, Reply actual, String expected, Throwable cause) {
        String answer = CallFormatter.format(actual);
        int differsAt = Arrays.mismatch(answer.toCharArray(), expected.toCharArray());
        String story = CallFormatter.format(execution.invocation()) + " was answered with "
                + CallFormatter.around(answer, differsAt) + ", but by the specification with "
                + CallFormatter.around(expected, differsAt);
        String whole = story.contains("…") ? ". In full: " + answer + " instead of " + expected : "";
        return new ViolationException(Specification.AS_SPECIFIED, "WRONG_ANSWER", story + whole, cause);
    }
}
