package dev.seaworthy.service.application;

import dev.seaworthy.client.concurrent.ElasticPool;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.EvaluationLimits;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.JobRunner;
import dev.seaworthy.engine.group.GroupMemory;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.server.group.RunningApplications;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.ops.ServiceMeters;
import dev.seaworthy.service.ops.SharedHeap;
import dev.seaworthy.storage.thread.SpaceBudget;
import io.prometheus.metrics.core.metrics.Counter;
import java.security.SecureRandom;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads on which a process runs the rules of its services, and the log and the metrics of their calls.
 * Thread-safe.
 */
public final class EvaluationRuntime implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EvaluationRuntime.class);

    private final long nodeId;
    private final ElasticPool pool;
    private final Counter failures;
    private final ServiceMeters calls;
    private final LowDiskGauge disk;
    private final EvaluationPorts.Shared process;

    /** Clients can make calls fail at any rate. */
    private final Complaints errors = new Complaints(System::nanoTime, LOG::error);

    private final Complaints warnings = new Complaints(System::nanoTime, LOG::warn);

    /** Its threads start on demand. */
    public EvaluationRuntime(long nodeId, Meters meters) {
        this.nodeId = nodeId;
        pool = new ElasticPool(
                "seaworthy-rules-" + nodeId, DurableGroups.THREADS, DurableGroups.THREADS_MAX, DurableGroups.BLOCKED);
        calls = new ServiceMeters(meters);
        disk = new LowDiskGauge(pool::executeUnlessShutDown);
        SecureRandom random = new SecureRandom();
        process = new EvaluationPorts.Shared(
                SharedHeap.STATE, disk::isLow, new StateDigest(random.nextLong(), random.nextLong()));
        failures = meters.counter(
                "seaworthy_service_call_failures_total",
                "Calls of a typed service that have failed, and timers that were rejected.",
                "method",
                "caller",
                "cause");
    }

    /** Lets the state of services grow only while the disk of the log has room. */
    public void useBudget(SpaceBudget ofLog) {
        disk.use(ofLog);
    }

    /** @param replica runs a task on the replica's thread, and the replica after it */
    public EvaluationPorts ofMember(Executor replica) {
        return EvaluationPorts.ofMember(
                workers(replica), listenerOf("node " + nodeId), EvaluationLimits.DEFAULT, process);
    }

    /**
     * @param thread runs a task on the host's thread
     * @param memoryBytes the budget of all groups
     */
    public RunningApplications.Evaluation ofHost(Executor thread, long memoryBytes) {
        GroupMemory memory = new GroupMemory(memoryBytes);
        return (groupId, tasks) -> new EvaluationPorts(
                workers(done -> thread.execute(() -> tasks.accept(done))),
                listenerOf("group " + groupId + " on host " + nodeId),
                memory,
                groupId,
                EvaluationLimits.DEFAULT,
                process);
    }

    private EvaluationListener listenerOf(String subject) {
        return new EvaluationListener() {
            @Override
            public void onFailure(CallFailure failure) {
                report(subject, failure);
            }

            @Override
            public void onPostponed(String method, String reason) {
                warnings.say(
                        method, subject + ": a call of " + method + " has to be repeated later: " + oneLine(reason));
            }

            @Override
            public Consumer<Ending> onCall(String method) {
                return calls.onCall(method);
            }
        };
    }

    private JobRunner workers(Executor replica) {
        return (work, done) -> pool.executeUnlessShutDown(() -> {
            try {
                work.run();
            } finally {
                replica.execute(done);
            }
        });
    }

    private void report(String subject, CallFailure failure) {
        boolean isTimer = failure.timerId() != null;
        String cause = failure.cause().name().toLowerCase(Locale.ROOT);
        failures.labelValues(failure.method(), isTimer ? "timer" : "client", cause)
                .inc();
        String line = subject + ": " + (isTimer ? "the timer \"" + oneLine(failure.timerId()) + "\", a" : "a")
                + " call of " + failure.method() + (isTimer ? "," : "") + " had no effect: "
                + oneLine(failure.description()) + " (failure " + failure.id() + ")"
                + (isTimer ? ". 'seaworthy service timers' lists it, and 'seaworthy service retry' runs it again" : "");
        errors.say(failure.id() + isTimer, line, text -> log(text, failure.thrown()));
    }

    private static void log(String text, Throwable thrown) {
        try {
            LOG.error(text, thrown);
        } catch (Throwable inItsMethods) {
            // The exception is the user's code, too.
            LOG.error(text);
        }
    }

    /** Ids and messages can hold a client's text, which must not pass for further lines of the log. */
    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cntrl}", " ");
    }

    /** Does not wait for calls, whose replicas have cancelled them. */
    @Override
    public void close() {
        pool.shutdown();
    }
}
