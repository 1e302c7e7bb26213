package dev.seaworthy.engine.evaluation;

import dev.seaworthy.engine.host.ExtensionHost;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Evaluates some calls in order, on a worker. It ends early when its outcomes take too much memory, when it has run for
 * a heartbeat interval, or when a call times out.
 *
 * <p>The replica can take the outcomes at any moment, also while the worker is stuck in a call. Whatever the worker
 * does afterwards is discarded. Used on the replica's thread.
 */
public final class EvaluationJob {
    /**
     * What a job has achieved.
     *
     * @param outcomes of the first calls; null where there is none. Their bytes are taken from the budget
     * @param timedOut whether the next call has timed out
     * @param failure null unless the state could not be read
     */
    public record Result(List<byte[]> outcomes, boolean timedOut, Throwable failure) {}

    private final ExtensionHost host;
    private final EvaluationPorts ports;
    private final Evaluator.Batch batch;
    private final CallWatchdog watchdog;
    private final Consumer<Result> listener;

    // Shared with the worker, and guarded by this object's lock.
    private final List<byte[]> outcomes = new ArrayList<>();
    private long bytes;
    private int currentCall = CallWatchdog.NO_CALL;
    private boolean yields;
    private boolean ended;
    private Throwable failure;

    /** @param listener is called at most once, while the replica handles its inputs */
    public EvaluationJob(
            ExtensionHost host,
            EvaluationPorts ports,
            Evaluator evaluator,
            Evaluator.Basis basis,
            Consumer<Result> listener) {
        this.host = host;
        this.ports = ports;
        this.listener = listener;
        batch = evaluator.begin(basis, ports.listener());
        watchdog = new CallWatchdog(host, evaluator.timeoutNanos());
    }

    /** @param calls null for a proposal that only keeps its place among the others */
    public void start(List<Evaluator.Pending> pending, List<Evaluator.Call> calls) {
        ports.workers().submit(() -> work(pending, calls), () -> host.execute(this::finish));
    }

    private void work(List<Evaluator.Pending> pending, List<Evaluator.Call> calls) {
        try {
            batch.open(pending);
            for (Evaluator.Call call : calls) {
                if (!beginCall()) {
                    break;
                }
                endCall(call == null ? null : batch.evaluate(call));
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        } finally {
            batch.close();
        }
    }

    private synchronized boolean beginCall() {
        boolean isFull = bytes >= ports.limits().batchBytesMax() || yields && !outcomes.isEmpty();
        if (ended || isFull || !ports.memory().tryTake(ports.groupId(), 0)) {
            return false;
        }
        currentCall = outcomes.size();
        return true;
    }

    private synchronized void endCall(byte[] outcome) {
        currentCall = CallWatchdog.NO_CALL;
        if (!ended) {
            int size = outcome == null ? 0 : outcome.length;
            outcomes.add(outcome);
            bytes += size;
            ports.memory().take(ports.groupId(), size);
        }
    }

    private synchronized void fail(Throwable cause) {
        failure = cause;
    }

    /** See {@link Evaluator.Batch#awaitsUpgrade}. */
    public boolean awaitsUpgrade() {
        return batch.awaitsUpgrade();
    }

    /** When {@link #check} is due. */
    public long nextDeadlineNanos() {
        return watchdog.nextDeadlineNanos();
    }

    /** Ends the job if its current call has timed out. To be called while the replica handles its inputs. */
    public void check() {
        synchronized (this) {
            yields = true;
            if (ended || !watchdog.sample(host.now(), currentCall, batch.progress())) {
                return;
            }
            // The worker must not begin another call, which would be blamed instead.
            ended = true;
        }
        host.probe(EvaluationProbe.CALL_TIMED_OUT);
        var _ = batch.timeOut();
        listener.accept(new Result(outcomes, true, null));
    }

    private void finish() {
        if (end()) {
            listener.accept(new Result(outcomes, false, failure));
        }
    }

    /** Discards the job without calling its listener. */
    public void cancel() {
        if (end()) {
            batch.cancel();
            ports.memory().release(ports.groupId(), bytes);
        }
    }

    /** Returns whether it was still running. */
    private synchronized boolean end() {
        boolean wasRunning = !ended;
        ended = true;
        return wasRunning;
    }
}
