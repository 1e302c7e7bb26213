package dev.seaworthy.service.application;

import dev.seaworthy.client.concurrent.ElasticPool;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.EvaluationLimits;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.JobRunner;
import dev.seaworthy.engine.group.GroupMemory;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.server.group.RunningApplications;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.ops.ServiceMeters;
import io.prometheus.metrics.core.metrics.Counter;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads on which a process runs the rules of its services, and the log and the metrics of their calls.
 * Thread-safe.
 */
public final class EvaluationRuntime implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EvaluationRuntime.class);

    /** The packages whose frames lie between the rules and an exception that they have caused. */
    private static final Pattern LIBRARY = Pattern.compile("(java|jdk|com\\.fasterxml|dev\\.seaworthy\\.typed)\\.");

    private final long nodeId;
    private final ElasticPool pool;
    private final Counter failures;
    private final ServiceMeters calls;

    /** Clients can make calls fail at any rate. */
    private final Complaints errors = new Complaints(System::nanoTime, LOG::error);

    /** Its threads start on demand. */
    public EvaluationRuntime(long nodeId, Meters meters) {
        this.nodeId = nodeId;
        pool = new ElasticPool(
                "seaworthy-rules-" + nodeId, DurableGroups.THREADS, DurableGroups.THREADS_MAX, DurableGroups.BLOCKED);
        calls = new ServiceMeters(meters);
        failures = meters.counter(
                "seaworthy_service_call_failures_total",
                "Calls of a typed service that have failed, and timers that were rejected.",
                "method",
                "caller",
                "cause");
    }

    /** @param replica runs a task on the replica's thread, and the replica after it */
    public EvaluationPorts ofMember(Executor replica) {
        return EvaluationPorts.ofMember(workers(replica), listenerOf("node " + nodeId), EvaluationLimits.DEFAULT);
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
                EvaluationLimits.DEFAULT);
    }

    private EvaluationListener listenerOf(String subject) {
        return new EvaluationListener() {
            @Override
            public void onFailure(CallFailure failure) {
                report(subject, failure);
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
                + oneLine(failure.description())
                + (isTimer ? ". 'seaworthy service timers' lists it, and 'seaworthy service retry' runs it again" : "")
                + (failure.cause() == CallFailure.Cause.REJECTED ? ", unless too many timers are parked" : "");
        String kind = failure.thrown() == null ? cause : kindOf(failure.thrown());
        errors.say(failure.method() + isTimer + kind, line, text -> log(text, failure.thrown()));
    }

    /** Its class and its place in the user's code, so that a frequent bug does not keep another out of the log. */
    private static String kindOf(Throwable thrown) {
        try {
            return thrown.getClass().getName()
                    + Stream.of(thrown.getStackTrace())
                            .filter(it -> !LIBRARY.matcher(it.getClassName()).lookingAt())
                            .findFirst();
        } catch (Throwable inItsMethods) {
            return thrown.getClass().getName();
        }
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
