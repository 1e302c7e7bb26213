package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * What the engine stores in a transaction of the database. The encoding is version 1 as a byte, the slot as 32 bits,
 * {@code previousIndex} as 64 bits, the body, and a CRC-32C of all that.
 *
 * <p>Slot 0 holds a snapshot of an {@link ApplicationStateMachine}. Each further slot holds one later batch. When a new
 * snapshot is stored, the slots are used again; those left over are recognized by their older index.
 *
 * @param previousIndex the index of the last command before the transaction
 */
record CommitRecord(int slot, long previousIndex, byte[] body) {
    static final int SLOT_MAX = 65_535;

    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = 1 + Integer.BYTES + Long.BYTES;

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + body.length + Integer.BYTES);
        out.put(VERSION).putInt(slot).putLong(previousIndex).put(body);
        return out.putInt(checksum(out.array(), out.position())).array();
    }

    /** Reads the record of a slot; null if there is none. */
    static CommitRecord read(DurableStateMachine database, int slot) throws Exception {
        byte[] bytes = database.readRecord(slot);
        if (bytes == null) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int end = bytes.length - Integer.BYTES;
        if (end < HEADER_BYTES || in.getInt(end) != checksum(bytes, end) || in.getInt(1) != slot) {
            throw new IllegalStateException("readRecord(" + slot + ") returned " + bytes.length
                    + " bytes that were not committed in that slot: it must return the last record"
                    + " of the slot unchanged, or null. If it does, the database is damaged");
        }
        if (bytes[0] != VERSION) {
            throw new IncompatibleStateException(
                    "the database has records of version " + bytes[0] + ", which a newer release has written");
        }
        return new CommitRecord(slot, in.getLong(1 + Integer.BYTES), Arrays.copyOfRange(bytes, HEADER_BYTES, end));
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }
}
