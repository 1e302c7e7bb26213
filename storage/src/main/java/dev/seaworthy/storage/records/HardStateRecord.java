package dev.seaworthy.storage.records;

import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.StoreException;
import java.util.Arrays;
import java.util.List;

/**
 * One copy of the hard state. Big-endian:
 *
 * <pre>
 *   0       version, 1
 *   1..8    save counter
 *   9..16   term
 *   17..24  the node voted for in that term, {@link HardState#NOBODY} for none
 *   25..32  the disk of that node, 0 for none
 *   33..40  incarnation
 *   41      flags: 1 while recovering, plus 2 after a divergence or 4 after a split brain
 *   42..45  CRC32C over the letter H and all of the above
 * </pre>
 *
 * @param sequence save counter; of two copies, the one with the greater value is the newer
 * @param state the saved hard state
 */
public record HardStateRecord(long sequence, HardState state) {
    /** The size of the record, in bytes. It is at the beginning of its slot; the rest of the slot is ignored. */
    public static final int BYTES = 42 + RecordChecksum.BYTES;

    static final byte VERSION = 1;
    private static final byte[] KEY = {'H'};
    private static final int TERM_AT = 9;
    private static final int NODE_AT = 17;
    private static final int DISK_AT = 25;
    private static final int INCARNATION_AT = 33;
    private static final int FLAGS_AT = 41;
    private static final int RECOVERING = 1;
    /** The values of {@link HardState#halt}, by the bits above {@link #RECOVERING}. */
    private static final List<HaltCode> HALTS = Arrays.asList(null, HaltCode.DIVERGED, HaltCode.SPLIT_BRAIN);

    /** Encodes this record as the content of a slot. */
    public byte[] encode() {
        byte[] value = new byte[BYTES];
        value[0] = VERSION;
        BigEndian.putLong(value, 1, sequence);
        BigEndian.putLong(value, TERM_AT, state.term());
        Member votedFor = state.votedFor();
        if (votedFor != null) {
            BigEndian.putLong(value, NODE_AT, votedFor.nodeId());
            BigEndian.putLong(value, DISK_AT, votedFor.diskId());
        }
        BigEndian.putLong(value, INCARNATION_AT, state.incarnation());
        value[FLAGS_AT] = (byte) ((state.recovering() ? RECOVERING : 0) | HALTS.indexOf(state.halt()) << 1);
        RecordChecksum.close(KEY, value);
        return value;
    }

    /**
     * Decodes the copy in a slot; null if it is missing or damaged.
     *
     * @throws StoreException if a newer release wrote it
     */
    public static HardStateRecord decodeOrNull(byte[] slot) {
        byte[] value = SlotRecord.readIfValid(KEY, slot, VERSION, BYTES);
        boolean possible = value != null
                && BigEndian.getLong(value, 1) > 0
                && BigEndian.getLong(value, TERM_AT) >= 0
                && BigEndian.getLong(value, NODE_AT) >= 0
                && BigEndian.getLong(value, INCARNATION_AT) >= 0
                && Byte.toUnsignedInt(value[FLAGS_AT]) >> 1 < HALTS.size();
        if (!possible) {
            return null;
        }
        return new HardStateRecord(
                BigEndian.getLong(value, 1),
                new HardState(
                        BigEndian.getLong(value, TERM_AT),
                        votedFor(value),
                        BigEndian.getLong(value, INCARNATION_AT),
                        (value[FLAGS_AT] & RECOVERING) != 0,
                        HALTS.get(value[FLAGS_AT] >> 1)));
    }

    private static Member votedFor(byte[] value) {
        long nodeId = BigEndian.getLong(value, NODE_AT);
        return nodeId == HardState.NOBODY ? null : new Member(nodeId, BigEndian.getLong(value, DISK_AT));
    }
}
