/**
 * The wire format: every {@link dev.seaworthy.engine.core.Message} is one frame of bytes.
 *
 * <p>All numbers are big-endian. A frame consists of a head of 52 bytes and a body that depends on the type. An
 * AppendEntries ends with the payloads of its entries, an InstallSnapshot with a chunk of the snapshot.
 *
 * <pre>
 *  offset  bytes  field
 *       0      4  length: number of bytes after this field
 *       4      4  CRC32C of all bytes after this field
 *       8      1  version: 1
 *       9      1  type: 1 PreVote, 2 PreVoteReply, 3 RequestVote, 4 RequestVoteReply,
 *                 5 AppendEntries, 6 AppendEntriesReply, 7 InstallSnapshot, 8 InstallSnapshotReply,
 *                 9 TimeoutNow, 10 ReadIndex, 11 ReadIndexReply, 12 Service
 *      10      2  capability bits of the sender; receivers accept and pass on unknown bits
 *      12     16  from: node id 8, disk id 8
 *      28     16  to: node id 8, disk id 8
 *      44      8  term
 *      52         body
 *
 *  PreVote               last.term 8, last.index 8
 *  PreVoteReply          granted 1
 *  RequestVote           last.term 8, last.index 8, transfer 1
 *  RequestVoteReply      granted 1
 *  AppendEntries         prev.term 8, prev.index 8, leaderCommit 8, readSequence 8, recovered 8 (-1: none), count 4,
 *                        count times (term 8, timeNanos 8, kind 1, payload size 4),
 *                        the payloads in the same order, to the end of the frame
 *  AppendEntriesReply    success 1, index 8, hint.term 8, hint.index 8, readSequence 8, incarnation 8
 *  InstallSnapshot       last.term 8, last.index 8, timeNanos 8, configurationIndex 8, bytes 8, digest 16,
 *                        offset 8, configuration size 4, chunk size 4, the configuration, the chunk to the end of
 *                        the frame
 *  InstallSnapshotReply  last.term 8, last.index 8, offset 8, installed 1, incarnation 8
 *  TimeoutNow            last.term 8, last.index 8
 *  ReadIndex             boot 8, sequence 8
 *  ReadIndexReply        boot 8, sequence 8, readIndex 8
 *  Service               at least one byte that the engine does not read; see ServiceFrame
 *  Extension             a type as one byte, and what an extension of the replica reads
 * </pre>
 *
 * <p>Flags are 0 or 1. Disk ids, boots and digests are arbitrary 64-bit values. Configurations are encoded by
 * {@link dev.seaworthy.engine.entry.ConfigurationCodec}. The bytes of version 1 never change; a test compares one frame
 * of each type with committed bytes.
 *
 * <p>The decoder refuses as malformed: another version or type, a wrong checksum, missing or trailing bytes, node ids
 * below 1, other numbers below 0 or above {@value dev.seaworthy.engine.wire.FrameCodec#NUMBER_MAX}, log positions in
 * which only one of term and index is 0, entry terms below 1, entry terms or times that decrease from one entry to the
 * next, a no-op with a payload, a configuration entry or snapshot without a valid configuration or with one that has no
 * voters, a snapshot that covers no entry or whose configuration is newer than its last entry, and a chunk that extends
 * beyond the snapshot's size. It checks every size against the bytes available before it allocates memory.
 *
 * <p>The decoder does not check whether a message makes sense to its receiver: the term may be stale, the index out of
 * range, the sender not a member, the disk replaced. The core decides that and has a
 * {@link dev.seaworthy.engine.core.Reason} for each case. The checksum detects damage, not malice: frames are not
 * authenticated.
 *
 * <p>Start reading at {@link dev.seaworthy.engine.wire.FrameCodec}.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.wire;

import org.jetbrains.annotations.ApiStatus;
