package dev.seaworthy.storage.records;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.storage.snapshot.ContentDigest;
import java.util.Arrays;

/**
 * The encoding of a {@link SnapshotMeta} in records. Big-endian:
 *
 * <pre>
 *   0..7    term of the last entry it covers
 *   8..15   index of that entry
 *   16..23  cluster time of that entry, in nanoseconds
 *   24..31  index of the entry that holds the configuration
 *   32..39  size of its content, in bytes
 *   40..55  digest of its content, {@link ContentDigest}
 *   56..    the configuration as {@link ConfigurationCodec} writes it
 * </pre>
 */
public final class SnapshotMetaCodec {
    /** The minimum size of the encoding, in bytes. */
    public static final int BYTES_MIN = 56;

    private SnapshotMetaCodec() {}

    /** The canonical encoding: equal snapshots have equal bytes. */
    public static byte[] encode(SnapshotMeta snapshot) {
        byte[] configuration = ConfigurationCodec.encode(snapshot.configuration());
        byte[] bytes = new byte[BYTES_MIN + configuration.length];
        BigEndian.putLong(bytes, 0, snapshot.last().term());
        BigEndian.putLong(bytes, 8, snapshot.last().index());
        BigEndian.putLong(bytes, 16, snapshot.timeNanos());
        BigEndian.putLong(bytes, 24, snapshot.configurationIndex());
        BigEndian.putLong(bytes, 32, snapshot.bytes());
        BigEndian.putLong(bytes, 40, snapshot.digestHigh());
        BigEndian.putLong(bytes, 48, snapshot.digestLow());
        System.arraycopy(configuration, 0, bytes, BYTES_MIN, configuration.length);
        return bytes;
    }

    /**
     * Decodes {@code bytes} from {@code from}, inclusive, to {@code to}, exclusive.
     *
     * @throws IllegalArgumentException if this is not a valid encoding
     */
    public static SnapshotMeta decode(byte[] bytes, int from, int to) {
        if (to - from < BYTES_MIN) {
            throw new IllegalArgumentException("a snapshot's identity takes more than " + (to - from) + " bytes");
        }
        EntryId last = new EntryId(BigEndian.getLong(bytes, from), BigEndian.getLong(bytes, from + 8));
        Configuration configuration = ConfigurationCodec.decode(Arrays.copyOfRange(bytes, from + BYTES_MIN, to));
        return new SnapshotMeta(
                last,
                BigEndian.getLong(bytes, from + 16),
                BigEndian.getLong(bytes, from + 24),
                configuration,
                BigEndian.getLong(bytes, from + 32),
                BigEndian.getLong(bytes, from + 40),
                BigEndian.getLong(bytes, from + 48));
    }
}
