/**
 * The durable state of a replica: its log, its hard state and its snapshots.
 *
 * <p>There are two layers. The lower one describes what a disk guarantees: {@link dev.seaworthy.storage.OrderedStore},
 * an ordered map with exactly the guarantees of LevelDB; {@link dev.seaworthy.storage.BlobStore}, named byte strings
 * with exactly those of a directory; and {@link dev.seaworthy.storage.SlotStore}, small records with exactly those of
 * preallocated files. Production implements them with {@link dev.seaworthy.storage.LevelDbStore} or
 * {@link dev.seaworthy.storage.segment.SegmentStore}, {@link dev.seaworthy.storage.files.FileBlobStore} and
 * {@link dev.seaworthy.storage.files.FileSlotStore}, a simulation with hostile disks. The upper layer provides what
 * Raft needs from a disk, with the same code in both cases: {@link dev.seaworthy.storage.DurableLogStore} and
 * {@link dev.seaworthy.storage.SnapshotArchive}.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>One flush of a replica is one atomic, synced write.
 *   <li>Every record carries its version and a CRC32C that covers its key. No record is returned before its checksum is
 *       verified.
 *   <li>The stored log begins right after its base and has no gaps. Its terms never decrease.
 *   <li>Entries are missing from the beginning of a log only if a snapshot, durable before, covers them.
 *   <li>A snapshot is present completely or not at all.
 *   <li>A loss of acknowledged entries is never hidden: the replica starts as one that has to recover. An empty store
 *       is never mistaken for a new one.
 * </ul>
 *
 * <p>The package has no threads and no clock; {@code dev.seaworthy.storage.thread} adds them. It holds only the
 * released types. Their parts are in subpackages, from {@code files} and {@code records} over the stores to
 * {@code directory} and {@code repair}.
 *
 * <p>{@link dev.seaworthy.storage.DataDirectory} creates and opens a member's data,
 * {@link dev.seaworthy.storage.directory.Inspector} examines it, and {@link dev.seaworthy.storage.LogMigration} moves
 * its log to the other store.
 *
 * <p>Start reading at {@link dev.seaworthy.storage.DurableLogStore}, then
 * {@link dev.seaworthy.storage.records.KeyLayout} and {@link dev.seaworthy.storage.records.EntryRecord} for the
 * formats; for snapshots at {@link dev.seaworthy.storage.SnapshotArchive}.
 */
package dev.seaworthy.storage;
