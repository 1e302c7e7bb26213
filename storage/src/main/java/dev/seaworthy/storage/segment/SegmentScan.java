package dev.seaworthy.storage.segment;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.log.FileLossVerdicts;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads the segment files that are needed, builds their index, and finds out what the disk did to them. Changes
 * nothing.
 *
 * <p>Every batch is synced before the next one is begun. So batches that are missing before a sound one, a
 * <em>hole</em>, were complete once. And all that an interrupted write leaves in the <em>tail</em>, after the last
 * sound batch, is some, but not all, sectors of the next batch. Anything else there is damage.
 */
public final class SegmentScan {
    private final SegmentFiles files;
    private final SegmentIndex index;
    private final TreeSet<Long> damagedFiles = new TreeSet<>();
    private byte[] buffer = {};
    private SegmentBatch last;
    private byte[] lastPages;
    private String hole;
    private String tornTail;
    private String damagedTail;
    private int tailEnd;

    /**
     * @throws AmnesiaException if a whole file is missing, or no batch can be read
     * @throws StoreException if the files cannot be read or are of an unknown version
     */
    public SegmentScan(SegmentFiles files, boolean isShared) {
        index = new SegmentIndex(isShared);
        this.files = files;
        NavigableSet<Long> numbers = new TreeSet<>(files.numbers());
        SegmentBatch newest = newest(numbers);
        long first = Math.min(newest.firstSegment(), newest.segment());
        for (long segment = first; segment <= numbers.last(); segment++) {
            if (!numbers.contains(segment)) {
                // Not a loss to recover from: there is none if the operator restores the file.
                throw new AmnesiaException(
                        "the log cannot be opened, its file " + SegmentDirectory.nameOf(segment) + " is missing");
            }
            Sectors sectors = read(segment);
            for (SegmentBatch batch = sectors.batchFrom(0); batch != null; batch = sectors.batchFrom(batch.end())) {
                addBatch(batch, first);
            }
            if (last != null && last.segment() == segment) {
                lastPages = Arrays.copyOfRange(buffer, Sectors.pageStart(last.offset()), last.end());
            }
            if (segment >= newest.segment()) {
                judgeTail(segment, sectors);
            }
        }
    }

    /** A whole file, and perhaps zeros after it. Valid until the next call. */
    private Sectors read(long segment) {
        int bytes = Sectors.pageEnd(files.size(segment));
        if (buffer.length < bytes) {
            // A small heap cannot hold both buffers.
            buffer = null;
            buffer = new byte[bytes];
        }
        return new Sectors(segment, 0, files.read(segment, 0, buffer));
    }

    private SegmentBatch newest(NavigableSet<Long> numbers) {
        for (long segment : numbers.descendingSet()) {
            Sectors sectors = read(segment);
            for (int at = sectors.end(); at >= 0; at -= SegmentFiles.SECTOR_BYTES) {
                SegmentBatch batch = sectors.batchAt(at);
                if (batch != null) {
                    return batch;
                }
            }
        }
        throw new AmnesiaException("the log cannot be opened, it has no segment file with a sound batch");
    }

    private void addBatch(SegmentBatch batch, long firstSegment) {
        boolean follows = last == null
                ? batch.segment() == firstSegment && batch.offset() == 0
                : batch.sequence() == last.sequence() + 1;
        if (!follows) {
            hole = hole == null ? "what was written before " + batch.location() + " is missing or unsound" : hole;
            for (long segment = last == null ? firstSegment : last.segment(); segment <= batch.segment(); segment++) {
                damagedFiles.add(segment);
            }
        }
        index.apply(batch);
        last = batch;
        tailEnd = batch.end();
    }

    private void judgeTail(long segment, Sectors sectors) {
        int next = segment == last.segment() ? last.end() : 0;
        int end = next;
        // A file is begun only after a complete batch in the one before.
        boolean damaged =
                segment > last.segment() + 1 || tornTail != null || !SegmentBatch.isIncomplete(sectors.contentAt(next));
        for (int at = next; at < sectors.end(); at += SegmentFiles.SECTOR_BYTES) {
            int owner = sectors.ownerOf(at);
            if (owner != Sectors.UNWRITTEN) {
                damaged |= owner != next;
                end = at + SegmentFiles.SECTOR_BYTES;
            }
        }
        if (segment == last.segment()) {
            tailEnd = end;
        }
        if (damaged) {
            damagedFiles.add(segment);
            damagedTail = "unsound data from byte " + next + " of " + SegmentDirectory.nameOf(segment);
        } else if (end > next) {
            tornTail = "an unfinished write of " + (end - next) + " bytes at byte " + next + " of "
                    + SegmentDirectory.nameOf(segment);
        }
    }

    /** The verdict on the files. If it is {@link Verdict.Damaged}, the loss has been recorded in the hard state. */
    public Verdict verify(SlotStore slots) {
        if (hole != null) {
            return FileLossVerdicts.recordLoss(hole, slots);
        }
        if (damagedTail != null) {
            return FileLossVerdicts.atTheEnd(damagedTail, slots);
        }
        return requireIntact();
    }

    /**
     * The verdict on files without damage: clean or torn.
     *
     * @throws StoreException if there is damage
     */
    public Verdict requireIntact() {
        if (!damagedFiles.isEmpty()) {
            throw new StoreException("the store in " + files.directory() + " is damaged ("
                    + (hole == null ? damagedTail : hole) + "): look at the disk");
        }
        return tornTail == null ? new Verdict.Clean() : new Verdict.Torn(tornTail);
    }

    /** The effect of all sound batches, also of those after a hole. */
    public SegmentIndex index() {
        return index;
    }

    /** The last sound batch. */
    public SegmentBatch last() {
        return last;
    }

    /** The last sound batch as it was verified, behind what precedes it in its first page. */
    byte[] lastPages() {
        return lastPages;
    }

    /** The offset after the last sector that was written to the file of the last sound batch. */
    int tailEnd() {
        return tailEnd;
    }

    public boolean hasHole() {
        return hole != null;
    }

    /** The numbers of the files that may be damaged. */
    public Set<Long> damagedFiles() {
        return damagedFiles;
    }
}
