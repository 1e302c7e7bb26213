package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.entry;

import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.client.CommandFormatter;
import dev.seaworthy.sim.client.HistoryRecorder;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;

/**
 * Matches writes with the committed log. Commands are compared by content, and equal ones are counted, so that nothing
 * has to be added to a request in order to trace it. Not thread safe.
 */
final class WriteOracle {
    static final String EXACTLY_ONCE = "ExactlyOnce";
    static final String QUOTA = "Quota";

    private final ClusterFacts cluster;
    private final CommittedLog log;
    private final LoginRegistry logins;
    private final TreeMap<ByteBuffer, Tally> tallies = new TreeMap<>();
    /** The entries that have been the outcome of a call. */
    private final BitSet acknowledged = new BitSet();

    /** How often one command was executed, and how often it may be. */
    private static final class Tally {
        /** The calls that were not rejected. */
        private final List<CallRecord<?>> calls = new ArrayList<>();
        /** The operations that their clients do not take for certainly not executed. */
        private int operations;

        private int executions;
        private long lastIndex;
    }

    WriteOracle(ClusterFacts cluster, CommittedLog log, LoginRegistry logins) {
        this.cluster = cluster;
        this.log = log;
        this.logins = logins;
    }

    /** The command that a request asks for; null if it asks for none, or the server chooses its content. */
    private KvCommand command(Request<?> request) {
        return switch (request) {
            case KvRequest.Write write -> write.command();
            case KvRequest.CompactAt compact when compact.revision() > 0 -> new Compact(compact.revision());
            case LeaseRequest.Revoke revoke -> new LeaseCommand.Revoke(revoke.id());
            case LeaseRequest.Grant grant
            when grant.id() != 0 -> {
                long ttlSeconds = Math.max(
                        grant.ttlSeconds(), cluster.spec().limits().leases().ttlSecondsMin());
                yield ttlSeconds > Lease.TTL_SECONDS_MAX ? null : new LeaseCommand.Grant(grant.id(), ttlSeconds);
            }
            case AuthRequest.Change change -> change.command();
            case AuthRequest.AddUser add -> {
                AuthRequest.Password it = add.password();
                yield new AuthCommand.AddUser(
                        add.user(), it == null ? "" : it.hashed() ? it.text() : Passwords.hash(it.text()));
            }
            case AuthRequest.ChangePassword change -> new AuthCommand.ChangePassword(change.user(), "");
            case AuthRequest.Enable _ -> new AuthCommand.Enable(new byte[] {0});
            default -> null;
        };
    }

    /** A command of the log without the parts that the server chooses. */
    private static KvCommand asRequested(KvCommand command) {
        if (command instanceof AuthCommand.ChangePassword change) {
            return new AuthCommand.ChangePassword(change.name(), "");
        }
        return command instanceof AuthCommand.Enable ? new AuthCommand.Enable(new byte[] {0}) : command;
    }

    private Tally tally(KvCommand command) {
        return tallies.computeIfAbsent(ByteBuffer.wrap(KvCodec.encode(command)), absent -> new Tally());
    }

    /** A client begins an operation that it must not execute twice. */
    void operationBegun(KvRequest.Write write) {
        tally(write.command()).operations++;
    }

    /** A client concludes that its operation was not executed and never will be. */
    void operationRejected(KvRequest.Write write) {
        Tally tally = tally(write.command());
        tally.operations--;
        checkCounts(tally, write.command());
    }

    void arrived(CallRecord<?> call) {
        KvCommand command = command(call.request());
        if (command != null) {
            tally(command).calls.add(call);
        }
    }

    void executed(State state) {
        if (!state.tookEffect() || isServersOwn(state.command())) {
            return;
        }
        Tally tally = tally(asRequested(state.command()));
        tally.executions++;
        tally.lastIndex = state.index();
        checkCounts(tally, state.command());
        if (tally.calls.stream().noneMatch(call -> logins.identities(call).contains(state.by()))) {
            cluster.report(
                    AuthorizationOracle.AUTHORIZATION,
                    "WRONG_IDENTITY",
                    entry(state.index()),
                    " (" + CommandFormatter.of(state.command()) + ") was executed for " + state.by(),
                    ", who has not asked for it");
        }
    }

    private static boolean isServersOwn(KvCommand command) {
        if (command instanceof LeaseCommand.Grant grant) {
            return !ServerOracles.isChosenByClient(grant.id());
        }
        return command instanceof LeaseCommand
                ? !(command instanceof LeaseCommand.Revoke)
                : LockOracle.isQueueing(command);
    }

    private void checkCounts(Tally tally, KvCommand command) {
        boolean byServer = tally.executions > tally.calls.size();
        if (byServer || command instanceof KvOperation && tally.executions > tally.operations) {
            int allowed = byServer ? tally.calls.size() : tally.operations;
            cluster.report(
                    EXACTLY_ONCE,
                    (byServer ? "CALL_" : "OPERATION_") + (allowed == 0 ? "REJECTED_BUT_EXECUTED" : "EXECUTED_TWICE"),
                    entry(tally.lastIndex),
                    " is execution " + tally.executions + " of (" + CommandFormatter.of(command) + "), which ",
                    allowed + (byServer ? " calls" : " operations") + " have asked for without being rejected");
        }
    }

    /** Returns the entry that has executed the call; null if there is none, or the call has not succeeded. */
    State ended(CallRecord<?> call) {
        KvCommand command = command(call.request());
        checkQuota(call, command);
        if (command == null || call.outcome instanceof Outcome.Unknown) {
            return null;
        } else if (call.done() != null) {
            if (call.cancelled
                    && call.done().index() != 0
                    && cluster.committedEntry(call.done().index()).term() > call.cancelledTerm) {
                call.report(
                        EXACTLY_ONCE,
                        "CANCELLED_BUT_RETRIED",
                        "was sent to a new leader after its client had cancelled it");
            }
            return findExecution(call, command);
        }
        Tally tally = tally(command);
        tally.calls.remove(call);
        checkCounts(tally, command);
        Cause cause = call.rejection();
        boolean onlyFromLog = call.request() instanceof KvRequest.Write
                && ReadOracle.isRefusalOfStore(cause)
                && cause != Cause.DUPLICATE_KEY
                && (!AuthorizationOracle.isAboutAccess(cause) || logins.areValid(call));
        if (onlyFromLog
                && log.after(call.committedIndex).stream()
                        .noneMatch(state -> state.refusal() == cause && command.equals(state.command()))) {
            call.report(Specification.AS_SPECIFIED, "WRONG_REFUSAL", "was rejected with ", cause, ", but no entry was");
        }
        return null;
    }

    private State findExecution(CallRecord<?> call, KvCommand command) {
        Outcome.Done<?> done = call.done();
        for (State state : log.after(call.committedIndex)) {
            if (state.tookEffect()
                    && (done.index() == 0 || done.index() == state.index())
                    && command.equals(asRequested(state.command()))
                    && state.reply().revision() == done.revision()
                    && (!(done.value() instanceof KvReply) || state.reply().equals(done.value()))
                    && (done.index() == 0 || !acknowledged.get((int) state.index()))) {
                // Without an index, an equal command of another call may have been found.
                acknowledged.set((int) done.index());
                // For writes of keys, the reads that follow show this.
                if (!(command instanceof KvOperation) && cluster.appliedIndex(call.node) < state.index()) {
                    call.report(ReadOracle.READ_YOUR_WRITES, "NOT_APPLIED", "was acknowledged unapplied");
                }
                return state;
            }
        }
        call.report(
                HistoryRecorder.LINEARIZABILITY,
                "WRITE_WITHOUT_ENTRY",
                "was " + CallFormatter.of(done) + ", but no entry of its own after ",
                Sentence.index(call.committedIndex),
                " has this result");
        return null;
    }

    private void checkQuota(CallRecord<?> call, KvCommand command) {
        if (call.rejection() != null && call.rejection() != Cause.NO_SPACE) {
            return;
        }
        long quota = cluster.spec().limits().storeBytesMax();
        List<State> states = log.since(call.appliedIndex);
        boolean addsData = ProposalOracle.mayPut(command) || call.request() instanceof LeaseRequest.Grant;
        if (call.rejection() != null) {
            // Another member may have acknowledged a compaction that has made space.
            if (addsData
                    && states.get(0).store().footprint() > quota
                    && cluster.appliedIndex(call.node)
                            < log.at(call.committedIndex).index()) {
                call.report(QUOTA, "STALE_REJECTION", "was rejected for lack of space by a member that lags");
            }
            // The full disks of a minority are no reason.
            if (call.excuse() == null
                    && log.since(call.committedIndex).stream()
                            .allMatch(state -> state.store().footprint() <= quota)) {
                call.report(QUOTA, "SPACE_DENIED", "was rejected for lack of space, but the store is not full");
            }
        } else if (addsData
                && log.latest().store().footprint() > quota
                && cluster.judges(Check.QUOTA_ENFORCED, null)
                && states.stream().allMatch(state -> state.store().footprint() > quota)) {
            call.report(QUOTA, "QUOTA_EXCEEDED", "was not rejected, although the store was full");
        }
    }
}
