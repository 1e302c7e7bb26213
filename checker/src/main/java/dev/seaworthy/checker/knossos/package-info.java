/**
 * Runs Knossos, Jepsen's checker, as a second opinion: {@link dev.seaworthy.checker.knossos.KnossosChecker} passes it a
 * history through {@code clojure.java.api} and returns its verdict.
 *
 * <p>Knossos and Clojure are not part of Seaworthy; they must be on the class path. Knossos runs in a JVM of its own,
 * which is killed at its time limit. A limit within the JVM would not suffice: the search can be stopped, but the
 * analysis that explains a failure goes through all orders of the pending operations and cannot be interrupted.
 *
 * <h2>How histories are converted</h2>
 *
 * <ul>
 *   <li>Each partition becomes a history of its own, because Knossos does not partition by key.
 *   <li>"Nothing there" becomes {@code :absent}, because Knossos lets a read of nil match any value.
 *   <li>Operations without effect and reads of unknown outcome are omitted, because they prove nothing.
 *   <li>Processes are renumbered, because a Knossos process cannot continue after an unknown outcome.
 *   <li>{@code register}, {@code cas-register} and {@code kv} become {@code knossos.model/cas-register}. If an
 *       operation needs more (an append, or a refused compare-and-set that does not report the actual value), they
 *       become a model of our own that implements {@code knossos.model.Model}. {@code mutex}, {@code set},
 *       {@code fifo-queue} and {@code multi-register} become the Knossos models of these names.
 *   <li>If these models cannot express an operation (a dequeue of unknown outcome or from an empty queue, an add that
 *       reports whether the value was new, any operation on a counter), the verdict is UNKNOWN.
 * </ul>
 *
 * <p>This package is exempt from the rule that every run must give the same result: a verdict may become UNKNOWN on a
 * slow machine.
 */
@ApiStatus.Internal
package dev.seaworthy.checker.knossos;

import org.jetbrains.annotations.ApiStatus;
