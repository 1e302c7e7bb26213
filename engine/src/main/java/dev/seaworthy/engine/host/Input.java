package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import java.nio.ByteBuffer;
import java.util.List;

/** An input in a replica's inbox. */
sealed interface Input {

    record Frame(ByteBuffer bytes) implements Input {}

    record Proposal(byte[] command, ProposalOutcome.Listener listener) implements Input {}

    record Read(PendingReads.Read read) implements Input {}

    record ReadAt(PendingReads.Read read, long minIndex) implements Input {}

    record Change(MembershipChange change, ProposalOutcome.Listener listener) implements Input {}

    record Transfer(long nodeId, TransferOutcome.Listener listener) implements Input {}

    /** Work of the host in which the core has no part. */
    record Task(Runnable work) implements Input {}

    record EntriesRead(List<LogEntry> entries) implements Input {}

    record ChunkRead(byte[] content) implements Input {}

    record SnapshotSaved(SnapshotMeta snapshot) implements Input {}

    record SnapshotReceived(SnapshotMeta snapshot, boolean sound) implements Input {}

    record Persisted(long ioSeq) implements Input {}

    record Disk(DiskCondition condition) implements Input {}

    record Failed(HaltCode code, String evidence) implements Input {}
}
