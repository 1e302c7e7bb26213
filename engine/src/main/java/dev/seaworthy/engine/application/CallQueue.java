package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.EvaluationLimits;
import java.util.Comparator;
import java.util.PriorityQueue;

/** The proposals that wait for their evaluation, in the order of their arrival. Used on the replica's thread. */
final class CallQueue {
    private final EvaluationLimits limits;
    private final PriorityQueue<QueuedCall> calls = new PriorityQueue<>(Comparator.comparingLong(it -> it.number));
    private long arrivals;
    private long bytes;

    CallQueue(EvaluationLimits limits) {
        this.limits = limits;
    }

    boolean isEmpty() {
        return calls.isEmpty();
    }

    int size() {
        return calls.size();
    }

    boolean isFull() {
        return calls.size() >= limits.waitingCallsMax() || bytes >= limits.waitingBytesMax();
    }

    void add(QueuedCall call) {
        call.number = ++arrivals;
        putBack(call);
    }

    /** Returns a call to its place. */
    void putBack(QueuedCall call) {
        calls.add(call);
        bytes += call.proposed.length;
    }

    QueuedCall remove() {
        bytes -= calls.element().proposed.length;
        return calls.remove();
    }
}
