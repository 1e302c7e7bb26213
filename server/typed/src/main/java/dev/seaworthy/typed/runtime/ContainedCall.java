package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.typed.codec.Decoder;
import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.LimitExceededException;
import dev.seaworthy.typed.store.State;
import java.util.concurrent.Semaphore;

/**
 * One call on a worker, whatever its rules do: every failure but that of the database becomes its result. For a single
 * use.
 */
final class ContainedCall {
    private final Definition definition;
    private final CallControl control;
    private final byte[] request;
    private final RecentCalls recentCalls;
    private final IndexVerifier.Check indexes;
    private final String timerId;
    private Principal sender;
    private boolean hasReadCaller;
    private boolean isRepetition;
    private Route route;

    /** The method that the request names; empty if there is no such one. */
    final String method;

    /** Null unless the rules were called. */
    Execution execution;

    /** What an operator should know; null if nothing has gone wrong. */
    CallFailure failure;

    /** Whether that failure is none of this call, so that a timer or a message must wait until it is corrected. */
    private boolean isBlocked;

    /** Decides whether a call may take effect. */
    interface Admission {
        /** For queries. */
        Admission ALL = new Admission() {};

        /** Returns the reply if the rules must not run; otherwise null. */
        default byte[] refusalOf(Request request) {
            return null;
        }

        /** Whether the call comes from the outbox of a group. */
        default boolean isMessage() {
            return false;
        }

        /** Returns the reason if this result cannot be stored now; otherwise null. */
        default String objectionTo(Execution.Result result) {
            return null;
        }
    }

    /** @param timerId null unless a timer makes the call */
    ContainedCall(ServiceEvaluator.ServiceTask task, AuthenticatedRequest authenticated, String timerId) {
        definition = task.definition;
        recentCalls = task.replica.recentCalls;
        control = task.control;
        indexes = task.indexes;
        request = authenticated.bytes();
        sender = authenticated.sender();
        this.timerId = timerId;
        String name = Decoder.firstStringOf(request);
        method = definition.contractOf(name).methods().containsKey(name) ? name : "";
    }

    /**
     * @param seed null for a query
     * @throws StoreException if the database has failed
     */
    Execution.Result run(State state, StateDigest seed, Admission admission) {
        control.onCallBegun(method, timerId);
        Execution.Result result;
        Semaphore permit = null;
        try {
            // A cancellation before the beginning has interrupted no thread.
            control.requireWanted();
            permit = definition.concurrency.admit(method, definition.stuckCalls, control);
            isBlocked = permit == null;
            result = isBlocked ? fail(state, Failures.stuck(method, timerId)) : decodeAndRun(state, seed, admission);
        } catch (RulesFailedException e) {
            result = fail(state, Failures.thrown(method, timerId, e.getCause()));
        } catch (Throwable e) {
            // Other languages throw checked exceptions anywhere.
            isBlocked = e instanceof IndexVerifier.MismatchException;
            result = fail(state, Failures.thrown(method, timerId, e));
        } finally {
            control.onCallEnded();
            if (permit != null) {
                permit.release();
            }
        }
        control.requireIntactDatabase();
        return result;
    }

    private Execution.Result decodeAndRun(State state, StateDigest seed, Admission admission) {
        ServiceMethod.Kind kind = seed == null
                ? ServiceMethod.Kind.QUERY
                : timerId == null ? ServiceMethod.Kind.COMMAND : ServiceMethod.Kind.TIMER;
        Request decoded;
        try {
            decoded = Request.decode(definition.contractOf(method), kind, request, definition.contract.version());
            route = Route.in(decoded.headers(), admission.isMessage());
        } catch (InvalidValueException | LimitExceededException e) {
            if (timerId != null) {
                throw e;
            }
            // That is the caller's mistake.
            if (definition.retiredCommands.contains(Decoder.firstStringOf(request))) {
                return refusal(state, Reply.OTHER_VERSION, "the service has retired this command: upgrade the client");
            }
            return refusal(
                    state,
                    method.isEmpty() && !Decoder.firstStringOf(request).isEmpty() ? Reply.OTHER_VERSION : Reply.INVALID,
                    e.getMessage() + (e.getCause() == null ? "" : ": " + Failures.describe(e.getCause())));
        }
        Principal client = decoded.onBehalfOf();
        if (client != null) {
            if (!sender.equals(Principal.ROOT) && !sender.name().equals(client.name())) {
                return refusal(
                        state,
                        Reply.DENIED,
                        "only a server may call for a client: give the hosts certificates that name them");
            }
            sender = new Principal(client.name(), client.isRestricted() || sender.isRestricted());
        }
        byte[] refusal = admission.refusalOf(decoded);
        if (refusal == null && timerId == null) {
            refusal = route.refusalIn(
                    new OpenTransaction(definition, state, seed, control), decoded.invocation(), state.position());
        }
        if (refusal != null) {
            return Execution.Result.without(state, refusal, null);
        }
        if (seed == null) {
            return execute(state, null, decoded);
        }
        int needed = versionNeededBy(decoded, state);
        if (needed > state.version()) {
            control.awaitsVersion = true;
            return Execution.Result.postponed(state, Failures.needsVersion("this call", needed, state.version()));
        }
        Execution.Result result =
                decoded.key() == null ? execute(state, seed, decoded) : executeOnce(state, seed, decoded);
        String objection = result.changes().isEmpty() ? null : admission.objectionTo(result);
        return objection == null ? result : Execution.Result.postponed(state, objection);
    }

    /** A typed client states the same version with its command, but other clients and timers do not. */
    private int versionNeededBy(Request decoded, State state) {
        Contract contract = definition.contract;
        return state.version() >= contract.version()
                        || !definition.declares(decoded.invocation().method())
                ? 1
                : Math.max(decoded.encode(contract.version()).version(), contract.minimumVersion());
    }

    private Execution.Result executeOnce(State state, StateDigest seed, Request decoded) {
        // Before the rules run, because they may change an array among their arguments.
        byte[] ofCall = IdempotencyKeys.digestOf(decoded);
        byte[] digestWithCaller = IdempotencyKeys.withCaller(ofCall, sender.name());
        // Administrators may read everything, so their processes may repeat each other's calls.
        byte[] digest = sender.isRestricted() ? digestWithCaller : ofCall;
        OpenTransaction before = new OpenTransaction(definition, state, seed, control);
        IdempotencyKeys keys = new IdempotencyKeys(definition.options.keyRetention(), before);
        byte[] known = keys.replyTo(decoded.key(), digest, digestWithCaller, state.position());
        if (known != null) {
            isRepetition = !Reply.statusOf(Reply.withoutPosition(known)).equals(Reply.KEY_IN_USE);
            return Execution.Result.without(state, known, null);
        }
        Execution.Result result = keys.objectionToNewKey()
                .map(reason -> Execution.Result.postponed(state, reason))
                .orElseGet(() -> execute(state, seed, decoded));
        if (failure != null || result.isPostponed()) {
            // A repetition may succeed later, or when the rules are corrected.
            return result;
        }
        OpenTransaction after = new OpenTransaction(definition, result.state(), seed, control);
        IdempotencyKeys stored = new IdempotencyKeys(definition.options.keyRetention(), after);
        stored.store(decoded.key(), hasReadCaller ? digestWithCaller : digest, result.reply());
        stored.route(decoded.key(), route.shard() == null ? null : KeyGuard.keyOf(decoded.invocation(), route));
        after.changes.putAll(result.changes());
        return new Execution.Result(
                result.state().with(after.rows()),
                result.reply(),
                result.effects(),
                after.changes,
                result.bytes() + after.bytes(),
                result.thrown(),
                null);
    }

    private Execution.Result execute(State state, StateDigest seed, Request decoded) {
        Origin origin = new Origin(this::readCaller, sender.isRestricted(), recentCalls, indexes, route);
        execution = new Execution(definition, state, seed, decoded.invocation(), origin, false);
        Execution.Result result = execution.runTraced(decoded.headers(), control);
        Exception thrown = result.thrown();
        if (thrown instanceof LimitExceededException
                || thrown != null && decoded.invocation().method().isUnforeseen(thrown)) {
            failure = Failures.thrown(method, timerId, thrown);
            return hidesMessage() ? fail(state, failure) : result;
        } else if (thrown != null && timerId != null) {
            failure = Failures.rejected(method, timerId, result.reply());
        }
        return result;
    }

    private String readCaller() {
        hasReadCaller = true;
        return sender.name();
    }

    private boolean hidesMessage() {
        return sender.isRestricted() && failure.cause() == CallFailure.Cause.EXCEPTION;
    }

    /** Whether a timer or a message with this result of {@link #run} must be repeated, and not given up. */
    boolean mustBeRepeated(Execution.Result result) {
        return result.isPostponed() || isBlocked;
    }

    /** How the call has ended, with this result of {@link #run}. */
    EvaluationListener.Ending endingOf(Execution.Result result) {
        if (result.isPostponed()) {
            return EvaluationListener.Ending.POSTPONED;
        } else if (failure != null && failure.cause() != CallFailure.Cause.REJECTED) {
            return EvaluationListener.Ending.FAILED;
        } else if (execution == null) {
            return isRepetition ? EvaluationListener.Ending.OK : EvaluationListener.Ending.REFUSED;
        }
        return result.thrown() == null ? EvaluationListener.Ending.OK : EvaluationListener.Ending.REJECTED;
    }

    /** The result of a call that does not run, or not to its end. */
    Execution.Result fail(State state, CallFailure cause) {
        failure = cause;
        return refusal(state, Reply.REFUSED, hidesMessage() ? Failures.withoutMessage(cause) : cause.description());
    }

    private static Execution.Result refusal(State state, String status, String reason) {
        return Execution.Result.without(state, Reply.ofRefusal(state.position(), status, reason), null);
    }
}
