/**
 * The clients of a simulated cluster, and the judgment of the history they observe.
 *
 * <p>A {@link dev.seaworthy.sim.client.Client} performs one operation at a time: it asks a node, tries another one if
 * it is refused or gets no reply, and in the end has an answer, knows that the operation had no effect, or gives up
 * without knowing. Everything a client does is drawn by key, so removing a fault or another client does not change it.
 *
 * <p>The {@link dev.seaworthy.sim.client.Subject} defines the operations and their correct answers: the state machine
 * under test with its {@link dev.seaworthy.sim.client.Script} and its {@link dev.seaworthy.sim.client.Specification}.
 * The subject of this project's own runs is the key-value {@link dev.seaworthy.sim.client.StoreSubject}: every write
 * has a unique value, so every read reveals which write it saw.
 *
 * <p>The {@link dev.seaworthy.sim.client.HistoryRecorder} records when each operation began and ended, and lets the
 * checker decide at the end of the run whether the history is linearizable. The specification follows the committed log
 * and judges every answer at its position in it.
 *
 * <p>Outcomes must be exact: an operation counts as failed only if no attempt at it can have been executed, and stays
 * unknown otherwise. Start reading at {@link dev.seaworthy.sim.client.Client}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.client;

import org.jetbrains.annotations.ApiStatus;
