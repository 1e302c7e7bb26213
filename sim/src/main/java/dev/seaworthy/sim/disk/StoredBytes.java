package dev.seaworthy.sim.disk;

/** Copies and damages the values of simulated disks. */
final class StoredBytes {
    private StoredBytes() {}

    /** Null stays null. */
    static byte[] copy(byte[] bytes) {
        return bytes == null ? null : bytes.clone();
    }

    /** @param bit counted from the first bit of the first byte */
    static void flipBit(byte[] bytes, long bit) {
        bytes[(int) (bit / Byte.SIZE)] ^= (byte) (0x80 >> bit % Byte.SIZE);
    }
}
