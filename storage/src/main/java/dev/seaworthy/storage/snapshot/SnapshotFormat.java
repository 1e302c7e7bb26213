package dev.seaworthy.storage.snapshot;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.records.BigEndian;
import dev.seaworthy.storage.records.RecordChecksum;
import dev.seaworthy.storage.records.SnapshotMetaCodec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The format of a snapshot, which is stored as one blob: the content in chunks of {@value #CHUNK_BYTES} bytes, the last
 * of which may be shorter, each followed by its checksum; then a manifest. Big-endian:
 *
 * <pre>
 *   per chunk   content, CRC32C over term and index of the snapshot's last entry, number of the chunk, content
 *   manifest    version, 1
 *               the snapshot, {@link SnapshotMetaCodec}
 *               CRC32C over the blob's name and all of the manifest above
 *   last 4      size of the manifest
 * </pre>
 *
 * <p>The manifest comes last because size and digest are known only then. The name contains index, term and digest, so
 * equal names mean equal snapshots. The position of a chunk follows from its number alone, so a piece can be read and
 * verified without reading anything else.
 */
public final class SnapshotFormat {
    static final byte VERSION = 1;
    /** The content of one chunk, in bytes; part of version 1. */
    public static final int CHUNK_BYTES = 64 << 10;

    private static final int SEALED_CHUNK_BYTES = CHUNK_BYTES + RecordChecksum.BYTES;
    private static final int MANIFEST_BYTES_MIN = 1 + SnapshotMetaCodec.BYTES_MIN + RecordChecksum.BYTES;
    private static final int MANIFEST_BYTES_MAX = 8 << 20;
    private static final int NUMBER_DIGITS = 19;
    private static final Pattern NAME = Pattern.compile("[0-9]{19}-[0-9]{19}-[0-9a-f]{32}");

    private SnapshotFormat() {}

    /** The name of a snapshot's blob; ascending with its index. */
    public static String nameOf(SnapshotMeta snapshot) {
        StringBuilder name = new StringBuilder(BlobStore.NAME_MAX);
        appendPadded(name, snapshot.last().index()).append('-');
        appendPadded(name, snapshot.last().term()).append('-');
        HexFormat hex = HexFormat.of();
        return name.append(hex.toHexDigits(snapshot.digestHigh()))
                .append(hex.toHexDigits(snapshot.digestLow()))
                .toString();
    }

    /** The last entry of the snapshot with this name. */
    public static EntryId lastEntryOf(String name) {
        String[] parts = name.split("-", -1);
        return new EntryId(Long.parseLong(parts[1]), Long.parseLong(parts[0]));
    }

    /** Whether the snapshot with this name has had this content. */
    public static boolean hasContent(String name, SnapshotView content) throws IOException {
        ContentDigest digest = new ContentDigest();
        content.writeTo(new OutputStream() {
            @Override
            public void write(int next) {
                write(new byte[] {(byte) next}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) {
                digest.add(bytes, from, count);
            }
        });
        Digest found = digest.finish();
        return name.endsWith(
                HexFormat.of().toHexDigits(found.high()) + HexFormat.of().toHexDigits(found.low()));
    }

    private static StringBuilder appendPadded(StringBuilder name, long number) {
        String digits = Long.toString(number);
        return name.append("0".repeat(Math.max(0, NUMBER_DIGITS - digits.length())))
                .append(digits);
    }

    /** Whether a blob of this name is a snapshot. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Where in the blob a chunk begins, in bytes. */
    public static long chunkAt(long number) {
        return number * SEALED_CHUNK_BYTES;
    }

    /** The size of this much content including its checksums, in bytes. */
    static long sealedBytes(long contentBytes) {
        long chunks = (contentBytes + CHUNK_BYTES - 1) / CHUNK_BYTES;
        return contentBytes + chunks * RecordChecksum.BYTES;
    }

    /** The checksum of a chunk. */
    static int checksum(EntryId last, long number, byte[] bytes, int from, int count) {
        byte[] place = new byte[3 * Long.BYTES];
        BigEndian.putLong(place, 0, last.term());
        BigEndian.putLong(place, 8, last.index());
        BigEndian.putLong(place, 16, number);
        CRC32C crc = new CRC32C();
        crc.update(place, 0, place.length);
        crc.update(bytes, from, count);
        return (int) crc.getValue();
    }

    /** Encodes what follows the chunks. */
    static byte[] manifest(SnapshotMeta snapshot) {
        byte[] meta = SnapshotMetaCodec.encode(snapshot);
        byte[] manifest = new byte[1 + meta.length + RecordChecksum.BYTES];
        manifest[0] = VERSION;
        System.arraycopy(meta, 0, manifest, 1, meta.length);
        RecordChecksum.close(bytesOf(nameOf(snapshot)), manifest);
        byte[] end = Arrays.copyOf(manifest, manifest.length + Integer.BYTES);
        BigEndian.putInt(end, manifest.length, manifest.length);
        return end;
    }

    /**
     * Reads a blob's manifest and verifies that it matches the blob's name and size.
     *
     * @throws StoreException if there is no such blob, or its manifest is damaged or of an unknown version
     */
    public static SnapshotMeta read(BlobStore blobs, String name) {
        long size = blobs.size(name);
        long sizeAt = size - Integer.BYTES;
        int bytes = sizeAt < MANIFEST_BYTES_MIN ? 0 : BigEndian.getInt(blobs.read(name, sizeAt, Integer.BYTES), 0);
        if (bytes < MANIFEST_BYTES_MIN || bytes > MANIFEST_BYTES_MAX || bytes > sizeAt) {
            throw damaged(name, "it has no manifest at its end");
        }
        byte[] manifest = blobs.read(name, sizeAt - bytes, bytes);
        if (!RecordChecksum.matches(bytesOf(name), manifest)) {
            throw damaged(name, "its manifest has a wrong checksum");
        }
        if (manifest[0] != VERSION) {
            throw new StoreException("snapshot " + name + " has format version " + (manifest[0] & 0xFF)
                    + " while this release knows only " + VERSION
                    + ": it was written by a newer release, run that one");
        }
        SnapshotMeta snapshot = decode(name, manifest);
        long expected = sealedBytes(snapshot.bytes()) + bytes + Integer.BYTES;
        if (!nameOf(snapshot).equals(name) || size != expected) {
            throw damaged(name, "its manifest describes another snapshot: " + snapshot);
        }
        return snapshot;
    }

    /** The exception for a snapshot that cannot be trusted. */
    public static StoreException damaged(String name, String whatIsWrong) {
        return new DamagedSnapshotException("snapshot " + name + " is damaged: " + whatIsWrong);
    }

    private static SnapshotMeta decode(String name, byte[] manifest) {
        try {
            return SnapshotMetaCodec.decode(manifest, 1, manifest.length - RecordChecksum.BYTES);
        } catch (IllegalArgumentException e) {
            throw damaged(name, "its manifest has a sound checksum over impossible contents: " + e.getMessage());
        }
    }

    private static byte[] bytesOf(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }
}
