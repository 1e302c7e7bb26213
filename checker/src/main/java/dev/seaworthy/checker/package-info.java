/**
 * Decides whether a history is linearizable, and explains why if it is not.
 *
 * <p>A {@link dev.seaworthy.checker.History} records what the clients of a concurrent object saw: operations, each with
 * an invocation and a completion. It is linearizable if each operation can be assigned a moment between the two at
 * which it took effect, such that the object, used sequentially in the order of these moments, would have given the
 * same answers. A {@link dev.seaworthy.checker.Model} defines the answers that the object may give.
 * {@link dev.seaworthy.checker.model} has models of registers, key-value maps and other objects;
 * {@link dev.seaworthy.checker.edn} reads and writes history files.
 *
 * <p>Start at {@link dev.seaworthy.checker.Checker}. It divides the history into partitions, such as keys, and tries
 * the cheapest proof first:
 *
 * <ol>
 *   <li>{@link dev.seaworthy.checker.WitnessChecker} replays an order proposed by the system under test, such as the
 *       order of its log. A successful replay is a proof, regardless of the source of the order.
 *   <li>{@link dev.seaworthy.checker.zones} decides registers and keys in nearly linear time, including deletes,
 *       compare-and-set and unknown outcomes, where the written values identify the writes. Its documentation lists the
 *       cases that it leaves undecided.
 *   <li>Queues in which no value is enqueued twice are decided by the order in which the values must have passed
 *       through them; see {@link dev.seaworthy.checker.QueueLike}.
 *   <li>{@link dev.seaworthy.checker.anomaly} decides sets and transactions by the dependencies between their
 *       operations, and checks necessary conditions for counters and banks.
 *   <li>{@link dev.seaworthy.checker.search} decides everything else, for any model, within a budget.
 * </ol>
 *
 * <p>To check an object of your own, implement {@link dev.seaworthy.checker.Model}. If the object holds one value that
 * is read, written, and compared and set, implement {@link dev.seaworthy.checker.RegisterLike}; if it is a
 * first-in-first-out queue, {@link dev.seaworthy.checker.QueueLike}.
 *
 * <h2>Distinctions that always hold</h2>
 *
 * <ul>
 *   <li>An operation that <em>failed</em> certainly had no effect. An operation of <em>unknown</em> outcome may take
 *       effect at any time after its invocation, or never: it stays open forever.
 *   <li>A search that spends its budget answers {@link dev.seaworthy.checker.Verdict#UNKNOWN}, which is not a pass.
 *   <li>Every positive verdict carries the order found, which {@code WitnessChecker} accepts as a proof. Every negative
 *       verdict carries the {@linkplain dev.seaworthy.checker.Refutation broken rule}, the operations that contradict
 *       each other, and a sentence.
 *   <li>A completed read of nil saw that nothing was there. It does not match every state.
 * </ul>
 *
 * <h2>Limitations</h2>
 *
 * <p>All keys that transactions can combine are one partition. {@code consistency} judges weaker conditions. Deciding
 * linearizability is NP-complete: histories with many concurrent operations on one key that write the same few values
 * again and again, or with many unknown outcomes, can exhaust any budget.
 *
 * <h2>Memory</h2>
 *
 * <p>An operation takes about 70 bytes, not counting its values, and deciding it by zones takes about 200 more. A
 * budget bounds the memory of each partition being decided; if a partition would need more, the verdict is UNKNOWN and
 * gives the reason.
 *
 * <h2>Determinism</h2>
 *
 * <p>This package uses no clocks, threads or random numbers, and budgets are counts.
 * {@linkplain dev.seaworthy.checker.Workers Workers} lent by the caller do not affect the result. Hash tables are used
 * for look-ups only, never iterated over, and hold only values whose hash depends on their content alone. A history
 * therefore gets the same result, to the last word of the explanation, on every machine.
 */
package dev.seaworthy.checker;
