package dev.seaworthy.sim.server.oracle;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.client.HistoryRecorder;
import dev.seaworthy.sim.client.Specification;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks the state machine beside the store, which counts its commands and answers with the count. Every command is
 * different. Not thread safe.
 */
final class ApplicationOracle {
    private final ClusterFacts cluster;
    /** By command, the count after it. */
    private final TreeMap<ByteBuffer, Long> counts = new TreeMap<>();
    /** By index, the count after it. */
    private final TreeMap<Long, Long> countAt = new TreeMap<>();

    private final TreeSet<ByteBuffer> notExecuted = new TreeSet<>();

    ApplicationOracle(ClusterFacts cluster) {
        this.cluster = cluster;
        countAt.put(0L, 0L);
    }

    void executed(long index, byte[] sessionCommand, byte[] result) {
        if (SessionReply.decode(result).status() == SessionReply.Status.APPLIED
                && SessionCommand.decode(sessionCommand) instanceof SessionCommand.Execute execute) {
            ByteBuffer command = ByteBuffer.wrap(execute.command());
            countAt.put(index, counts.size() + 1L);
            if (counts.put(command, counts.size() + 1L) != null) {
                report("OPERATION_EXECUTED_TWICE", command, "was executed twice");
            }
            checkNotExecuted(command);
        }
    }

    /** A client concludes that a command was not executed and never will be. */
    void operationRejected(byte[] command) {
        notExecuted.add(ByteBuffer.wrap(command));
        checkNotExecuted(ByteBuffer.wrap(command));
    }

    private void checkNotExecuted(ByteBuffer command) {
        if (notExecuted.contains(command) && counts.containsKey(command)) {
            report("OPERATION_REJECTED_BUT_EXECUTED", command, "was executed, although its client was told otherwise");
        }
    }

    private void report(String code, ByteBuffer command, String what) {
        cluster.report(
                WriteOracle.EXACTLY_ONCE, code, "the command ", new String(command.array(), US_ASCII), " ", what);
    }

    void ended(CallRecord<?> call) {
        Outcome.Done<?> done = call.done();
        if (done != null && call.request() instanceof ApplicationRequest.Query query) {
            long count = ByteBuffer.wrap((byte[]) done.value()).getLong();
            long least = countAt.floorEntry(
                            query.serializable() ? Math.max(call.localIndex, query.minIndex()) : call.committedIndex)
                    .getValue();
            // A database has a committed command before any replica has applied it.
            long most = Math.max(counts.size(), cluster.countInDatabases());
            if (count < least || count > most) {
                String range = ", not " + least + " to " + most;
                call.report(HistoryRecorder.LINEARIZABILITY, "STALE_READ", "counted ", count, range);
            } else if (count
                    > countAt.floorEntry(cluster.appliedIndex(call.node)).getValue()) {
                call.report(
                        AuthorizationOracle.AUTHORIZATION,
                        "AHEAD_OF_ROLES",
                        "was answered from a later state than the one whose roles have permitted it");
            }
        } else if (done != null
                && call.request() instanceof ApplicationRequest.Submit submit
                && submit.command() instanceof SessionCommand.Execute execute) {
            SessionReply reply = ((ApplicationRequest.Submitted) done.value()).reply();
            Long count = counts.get(ByteBuffer.wrap(execute.command()));
            if (reply != null
                    && reply.isAnswered()
                    && !Objects.equals(count, ByteBuffer.wrap(reply.result()).getLong())) {
                call.report(Specification.AS_SPECIFIED, "WRONG_ANSWER", "did not get the count ", count);
            }
        }
    }
}
