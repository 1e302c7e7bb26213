package dev.seaworthy.service.ops;

import dev.seaworthy.engine.health.Health;
import dev.seaworthy.engine.health.HealthCheckResult;
import dev.seaworthy.engine.health.HealthReport;
import dev.seaworthy.engine.health.ProcessHealth;
import dev.seaworthy.engine.host.ReadOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Answers the probes of a member or a host by asking its loop. However many probes arrive, at most one status request
 * and one read are pending at a time. A probe waits a limited time for the status, and {@value #READ_MILLIS} ms for the
 * read. Thread-safe.
 *
 * @param <S> the status
 */
final class HealthProbes<S> {

    /** How long a probe waits for a linearizable read, for which the leader must contact a quorum. */
    private static final long READ_MILLIS = 2_000;

    /**
     * A running member or host.
     *
     * @param status yields null if the request is refused
     * @param statusMillis how long a probe waits for the status
     * @param read makes a linearizable read; empty for a host, whose groups that would wake
     */
    record Subject<S>(
            Supplier<CompletableFuture<S>> status,
            long statusMillis,
            Function<S, HealthReport> judge,
            Optional<Supplier<CompletableFuture<ReadOutcome>>> read) {}

    private volatile Subject<S> subject;
    private volatile boolean stopping;
    private CompletableFuture<S> asked;
    private long askedNanos;
    private CompletableFuture<ReadOutcome> reading;

    /** Called when the member has read its log and started. */
    void onStarted(Subject<S> running) {
        subject = running;
    }

    /** Called when the member begins to stop: clients should no longer be sent to it. */
    void stopping() {
        stopping = true;
    }

    /** The status; null if it has not started, has stopped, or does not respond in time. */
    CompletableFuture<S> status() {
        Subject<S> running = subject;
        if (running == null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<S> answer;
        synchronized (this) {
            if (asked == null || asked.isDone()) {
                askedNanos = System.nanoTime();
                asked = running.status().get();
            }
            answer = asked.copy();
        }
        return answer.completeOnTimeout(null, running.statusMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized long unansweredNanos() {
        return asked == null || asked.isDone() ? 0 : System.nanoTime() - askedNanos;
    }

    private CompletableFuture<ReadOutcome> read(Subject<S> running) {
        CompletableFuture<ReadOutcome> answer;
        synchronized (this) {
            if (reading == null || reading.isDone()) {
                reading = running.read().orElseThrow().get();
            }
            answer = reading.copy();
        }
        return answer.completeOnTimeout(null, READ_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Whether the process should keep running. */
    CompletableFuture<OpsResponse> live(boolean verbose) {
        return liveness().thenApply(checks -> OpsResponse.of("livez", checks, verbose));
    }

    CompletableFuture<List<HealthCheckResult>> liveness() {
        return ask().thenApply(now -> List.of(now.liveness()));
    }

    private CompletableFuture<ProcessHealth> ask() {
        return status().thenApply(this::judge);
    }

    private ProcessHealth judge(S status) {
        ProcessHealth.Phase phase = subject == null ? ProcessHealth.Phase.STARTING : ProcessHealth.Phase.RUNNING;
        return new ProcessHealth(
                stopping ? ProcessHealth.Phase.STOPPING : phase,
                status == null ? null : subject.judge().apply(status),
                unansweredNanos());
    }

    /**
     * Whether clients should be sent to this member.
     *
     * @param names the checks to make; regardless of them, a member that is starting or stopping is not ready
     */
    CompletableFuture<OpsResponse> ready(Set<String> names, boolean verbose) {
        return checks(names).thenApply(checks -> OpsResponse.of("readyz", checks, verbose));
    }

    CompletableFuture<List<HealthCheckResult>> checks(Set<String> names) {
        Subject<S> running = subject;
        if (running == null || stopping) {
            return CompletableFuture.completedFuture(judge(null).readiness(names));
        }
        return ask().thenCompose(now -> {
            List<HealthCheckResult> checks = new ArrayList<>(now.readiness(names));
            if (!names.contains(Health.LINEARIZABLE_READ)
                    || running.read().isEmpty()
                    || checks.stream().anyMatch(check -> !check.isPassed())) {
                return CompletableFuture.completedFuture(checks);
            }
            return read(running).thenApply(outcome -> {
                checks.add(Health.read(outcome));
                return checks;
            });
        });
    }

    /**
     * Answers as etcd does at {@code /health}.
     *
     * @param excluded alarms to ignore: {@code NOSPACE}
     * @param serializable whether to judge only this process, without a leader or a read
     */
    CompletableFuture<OpsResponse> health(Set<String> excluded, boolean serializable) {
        return ask().thenCompose(now -> {
                    boolean ignoresSpace = excluded.contains("NOSPACE");
                    if (serializable) {
                        return CompletableFuture.completedFuture(now.localTrouble(ignoresSpace));
                    }
                    String trouble = now.trouble(ignoresSpace);
                    if (trouble.isEmpty() && subject.read().isEmpty()) {
                        return CompletableFuture.completedFuture(now.report().troubleWithoutRead());
                    }
                    return trouble.isEmpty()
                            ? read(subject).thenApply(Health::troubleOf)
                            : CompletableFuture.completedFuture(trouble);
                })
                .thenApply(OpsResponse::health);
    }
}
