/**
 * Compares what the state machines of a group have computed. Not part of the supported API.
 *
 * <p>Every replica divides its log into windows. A window ends at each multiple of 1,024 and wherever the cluster time
 * enters another interval, so all replicas choose the same ends without writing anything to the log. For each window a
 * replica keeps a digest of the results, timers and events, and that of the state after it. The unfinished window is
 * compared too, because an idle group never finishes it. No digest is stored, so a restart or a snapshot only shortens
 * one window, whose results are then not compared.
 *
 * <p>Members report new windows to their leader once per interval. The leader is the only judge in its term, also of
 * itself. A member that it has told to halt no longer counts towards a majority, so a majority of the voters never
 * halts. The safety of consensus does not depend on any of these messages, but the promotion of a learner waits for
 * them. A learner that differs is first sent a snapshot, and halts only if it differs after that too.
 *
 * <p>Start with {@link dev.seaworthy.engine.digest.DigestChecker}.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.digest;

import org.jetbrains.annotations.ApiStatus;
