package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.server.ServerUsage;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.server.port.ServerLimits;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that a process holds no more calls than its limits allow, counts none that has ended, and reports overload
 * only if it is overloaded. Immutable.
 */
final class AdmissionOracle {
    static final String ADMISSION = "Admission";

    private final ClusterFacts cluster;
    private final int node;

    /** What was committed when the process started. It has not caught up before it has applied that. */
    private final long startupIndex;

    AdmissionOracle(ClusterFacts cluster, int node) {
        this.cluster = cluster;
        this.node = node;
        startupIndex = cluster.committedIndex();
    }

    /** @param open the calls that the core has seen and has not ended */
    void check(ServerUsage usage, List<CallRecord<?>> open) {
        ServerLimits limits = cluster.spec().limits();
        long counted = open.stream().filter(call -> isCounted(call.request())).count();
        if (usage.admittedCalls() > counted) {
            report("ENDED_CALL_COUNTED", "counts " + usage.admittedCalls() + " calls, but only " + counted + " wait");
        }
        if (usage.backups() > limits.responses().backupsMax()) {
            report("LIMIT_EXCEEDED", "sends " + usage.backups() + " backups at once");
        }
        checkQueue(open, KvRequest.Write.class, limits.calls().waitingMax());
        checkQueue(open, KvRequest.Read.class, limits.calls().waitingMax());
        checkQueue(open, AuthRequest.Authenticate.class, limits.users().hashingWaitingMax());
    }

    /** Whether these calls and their responses may have exhausted a queue or a budget. */
    boolean mayBeAtLimit(List<CallRecord<?>> open, List<CallRecord<?>> arrived) {
        ServerLimits limits = cluster.spec().limits();
        if (cluster.spec().hasAmpleCapacity()) {
            return false;
        }
        LongSummaryStatistics calls = new LongSummaryStatistics();
        int logins = 0;
        int backups = 0;
        for (List<CallRecord<?>> some : List.of(open, arrived)) {
            for (CallRecord<?> call : some) {
                if (isCounted(call.request())) {
                    calls.accept(call.call.bytes());
                }
                logins += call.request() instanceof AuthRequest.Authenticate ? 1 : 0;
                backups += call.request() instanceof MaintenanceRequest.Capture ? 1 : 0;
            }
        }
        ServerUsage usage = cluster.usage(node);
        return calls.getCount() > limits.calls().waitingMax()
                || calls.getCount() > 1 && calls.getSum() > limits.calls().waitingBytesMax()
                || logins > limits.users().hashingWaitingMax()
                || backups > 0 && backups + usage.backups() > limits.responses().backupsMax()
                || usage.responseBytes() > 0
                || calls.getCount() > 1 && cluster.spec().hasDurableApplication();
    }

    /** A read that has waited for a worker or for budget until it was rejected must have had something to wait for. */
    void ended(CallRecord<?> call) {
        if (call.request() instanceof KvRequest.Read
                && call.rejection() == Cause.TOO_MANY_REQUESTS
                && cluster.now() - call.arrivedNanos > cluster.scenario().progressUnitNanos()
                && call.excuse() == null) {
            ServerUsage usage = cluster.usage(node);
            if (usage.responseBytes() == 0 && usage.jobs() == 0) {
                call.report(ADMISSION, "NOT_WOKEN", "has waited in vain at a member that is idle");
            }
        }
    }

    /**
     * Until a member has caught up, its calls for keys and leases wait in their queue and use nothing else. So only a
     * full queue is a reason to report overload.
     *
     * @param known the calls that have arrived, which include all that the core holds
     */
    void checkOverloadAtStartup(CallRecord<?> call, Supplier<Stream<CallRecord<?>>> known) {
        boolean waitsForStartup = call.request() instanceof KvRequest || call.request() instanceof LeaseRequest;
        if (call.rejection() != Cause.TOO_MANY_REQUESTS
                || !waitsForStartup
                || cluster.appliedIndex(node) >= startupIndex) {
            return;
        }
        LongSummaryStatistics others = known.get()
                .filter(it -> it.outcome == null && isCounted(it.request()))
                .mapToLong(it -> it.call.bytes())
                .summaryStatistics();
        ServerLimits.Calls limits = cluster.spec().limits().calls();
        if (others.getCount() < limits.waitingMax()
                && (others.getCount() == 0 || others.getSum() + call.call.bytes() <= limits.waitingBytesMax())) {
            call.report(
                    ADMISSION,
                    "NOT_OVERLOADED",
                    "was rejected for overload by a starting member with only " + others.getCount() + " other calls");
        }
    }

    private static boolean isCounted(Request<?> request) {
        return !(request instanceof OpenStream
                || request instanceof LeaseRequest.KeepAlive
                || request instanceof LockRequest.AwaitLeader
                || request instanceof ApplicationRequest.AwaitEvents);
    }

    private void checkQueue(List<CallRecord<?>> open, Class<?> kind, int countMax) {
        int count = 0;
        long bytes = 0;
        for (CallRecord<?> call : open) {
            if (kind.isInstance(call.request())) {
                count++;
                bytes += call.call.bytes();
            }
        }
        if (count > countMax
                || count > 1 && bytes > cluster.spec().limits().calls().waitingBytesMax()) {
            report("LIMIT_EXCEEDED", "holds " + count + " " + kind.getSimpleName() + " calls of " + bytes + " bytes");
        }
    }

    private void report(String code, String what) {
        cluster.report(ADMISSION, code, node(node), " " + what);
    }
}
