package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.index;

import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Role;
import dev.seaworthy.kv.User;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.client.HistoryRecorder;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Checks that every read is answered as the specification does, from a state that is new enough. Stateless. */
record ReadOracle(CommittedLog log, LoginRegistry logins) {
    static final String READ_YOUR_WRITES = "ReadYourWrites";

    static boolean isRefusalOfStore(Cause cause) {
        return Arrays.stream(KvReply.Reason.values()).anyMatch(reason -> Cause.of(reason) == cause);
    }

    void ended(CallRecord<?> call) {
        if (call.request() instanceof KvRequest.Read<?> read) {
            if (call.done() != null) {
                checkAnswer(call, read);
            } else if (isRefusalOfStore(call.rejection())) {
                checkRefusal(call, read);
            }
        } else if (call.done() != null && !agreesWithSomeState(call)) {
            call.report(
                    HistoryRecorder.LINEARIZABILITY,
                    "STALE_READ",
                    "got an answer that is wrong in every state from ",
                    index(call.committedIndex),
                    " on");
        }
    }

    private void checkAnswer(CallRecord<?> call, KvRequest.Read<?> read) {
        Outcome.Done<?> done = call.done();
        State state = log.at(done.index());
        long required = read.serializable() ? call.localIndex : call.committedIndex;
        if (state.index() < log.at(required).index()) {
            call.report(
                    read.serializable() ? READ_YOUR_WRITES : HistoryRecorder.LINEARIZABILITY,
                    "STALE_READ",
                    "was answered from ",
                    index(done.index()),
                    ", but had to reflect ",
                    index(required));
        }
        List<KvReply> expected = logins.identities(call).stream()
                .map(by -> log.query(state, by, read.query()))
                .toList();
        if (!expected.contains((KvReply) done.value())
                || done.revision() != state.store().revision()) {
            call.report(
                    Specification.AS_SPECIFIED,
                    "WRONG_ANSWER",
                    "was answered with " + done.value() + " from ",
                    index(done.index()),
                    ", but the specification requires one of " + expected);
            return;
        }
        KvReply reply = (KvReply) done.value();
        checkBound(call, state.store(), logins.identities(call).get(expected.indexOf(reply)), read.query(), reply);
        if (read.query() instanceof Range range && reply instanceof KvReply.RangeReply pairs) {
            checkLargeRead(call, state.store(), range, pairs);
        }
    }

    /** The gRPC adapter lets the store refuse a reply exactly if it would exceed a size. */
    private void checkBound(CallRecord<?> call, StoreView store, Identity by, KvQuery query, KvReply reply) {
        long bytes = reply.footprint();
        boolean fits = bytes == 0 || call.arrivedNanos % 2 == 0;
        KvReply bounded = store.answer(by, query, fits ? bytes : bytes - 1);
        if (fits ? !bounded.equals(reply) : CommittedLog.causeOf(bounded) != Cause.REPLY_TOO_LARGE) {
            call.report(
                    Specification.AS_SPECIFIED,
                    "WRONG_BOUND",
                    "has a reply of " + bytes + " bytes, but a bound " + (fits ? "of" : "below") + " that gives ",
                    bounded);
        }
    }

    /** The gRPC adapter builds a reply only up to a size, and streams the pairs of a larger one. */
    private void checkLargeRead(CallRecord<?> call, StoreView store, Range range, KvReply.RangeReply reply) {
        List<KeyValue> streamed = new ArrayList<>();
        store.pairs(range).forEachRemaining(streamed::add);
        if (!streamed.equals(reply.pairs())) {
            call.report(
                    Specification.AS_SPECIFIED,
                    "WRONG_STREAM",
                    "would be streamed as " + streamed + ", but the specification requires " + reply.pairs());
        }
    }

    private void checkRefusal(CallRecord<?> call, KvRequest.Read<?> read) {
        Cause cause = call.rejection();
        boolean aboutAccess = AuthorizationOracle.isAboutAccess(cause);
        if (aboutAccess && !logins.areValid(call)) {
            return;
        }
        List<Identity> identities = logins.identities(call);
        for (State state : log.since(read.serializable() || aboutAccess ? call.appliedIndex : call.committedIndex)) {
            if (identities.stream().anyMatch(by -> CommittedLog.causeOf(log.query(state, by, read.query())) == cause)) {
                return;
            }
        }
        call.report(Specification.AS_SPECIFIED, "WRONG_REFUSAL", "was rejected with ", cause, " without reason");
    }

    /** Judges the linearizable reads of leases and users. True for all other requests. */
    private boolean agreesWithSomeState(CallRecord<?> call) {
        return log.since(call.committedIndex).stream()
                .anyMatch(state ->
                        agrees(state.store(), call.request(), call.done().value()));
    }

    private static boolean agrees(StoreView store, Request<?> request, Object value) {
        AuthState auth = store.auth();
        return switch (request) {
            case LeaseRequest.TimeToLive ask -> agrees(store, ask, (LeaseRequest.Remaining) value);
            case LeaseRequest.ListLeases _ -> {
                // The leases of tokens have negative ids, and are not listed.
                List<Long> ids = store.leases().stream()
                        .map(Lease::id)
                        .filter(id -> id > 0)
                        .toList();
                yield value instanceof List<?> listed && listed.size() == ids.size() && listed.containsAll(ids);
            }
            case AuthRequest.GetAuthStatus _ ->
                value.equals(new AuthRequest.AuthStatus(auth.enabled(), auth.revision()));
            case AuthRequest.GetUser get ->
                auth.user(get.user()) != null
                        && value.equals(auth.user(get.user()).roles());
            case AuthRequest.GetRole get
            when !get.role().equals(User.ROOT) ->
                auth.role(get.role()) != null
                        && value.equals(auth.role(get.role()).permissions());
            case AuthRequest.ListUsers _ ->
                value.equals(auth.users().stream().map(User::name).toList());
            case AuthRequest.ListRoles _ ->
                value.equals(auth.roles().stream().map(Role::name).toList());
            default -> true;
        };
    }

    private static boolean agrees(StoreView store, LeaseRequest.TimeToLive ask, LeaseRequest.Remaining remaining) {
        Lease lease = store.lease(ask.id());
        if (lease == null || remaining == null) {
            return lease == null && remaining == null;
        }
        List<byte[]> keys = ask.withKeys() ? store.keysOf(ask.id()) : List.of();
        return remaining.ttlSeconds() == lease.ttlSeconds()
                && remaining.seconds() <= lease.ttlSeconds()
                && Arrays.deepEquals(keys.toArray(), remaining.keys().toArray());
    }
}
